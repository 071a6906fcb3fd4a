package io.github.multipaxos.log.engine;

import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.segment.SegmentAllocator;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;

/**
 * Compacts the log by removing old segments that are covered by a snapshot (rule L8). Only one
 * thread at a time may compact; any thread may call {@link #mayLack}.
 */
final class LogCompactor {

  private static final Logger LOG = AsyncLogger.of(LogCompactor.class);

  private final StorageDirectory directory;
  private final IdentityFile identity;
  private final SlotIndex index;
  private final SegmentAllocator allocator;
  private volatile long compactedThrough;

  LogCompactor(
      StorageDirectory directory,
      IdentityFile identity,
      SlotIndex index,
      SegmentAllocator allocator) {
    this.directory = directory;
    this.identity = identity;
    this.index = index;
    this.allocator = allocator;
  }

  /**
   * Deletes the segments before {@code firstSegment}, which remain if a log compaction was
   * interrupted.
   */
  static void deleteLeftovers(long firstSegment, StorageDirectory directory) throws IOException {
    List<Long> removed = before(firstSegment, directory);
    for (long number : removed) {
      directory.delete(LogFormat.segmentName(number));
    }
    if (!removed.isEmpty()) {
      directory.force();
    }
  }

  /**
   * Removes the segments that are not needed for slots above {@code throughSlot} (rule L8).
   *
   * <p>Before any segment is removed, the number of the first retained segment is written to the
   * identity file. If the process crashes after the identity file is written, the remaining
   * obsolete segments are deleted when the log is next opened. Removed segments are kept for reuse,
   * or deleted; see {@link SegmentAllocator#reserveLimit}.
   *
   * @throws ShortageException if some files could not be deleted; the next compaction that removes
   *     a segment retries them
   */
  void compact(long throughSlot, long expectedBytes) throws IOException {
    long first = index.firstNeeded(throughSlot);
    if (first > identity.firstSegment()) {
      compactedThrough = Math.max(compactedThrough, throughSlot);
      identity.setFirstSegment(first);
      index.removeBefore(first);
      retireBefore(first, expectedBytes);
      LOG.info("compacts log through_slot={} first_segment={}", throughSlot, first);
    }
  }

  private void retireBefore(long firstSegment, long expectedBytes) throws ShortageException {
    try {
      List<Long> removed = before(firstSegment, directory);
      int limit = allocator.reserveLimit(removed.size(), expectedBytes);
      for (long number : removed) {
        allocator.recycle(number, limit);
      }
      directory.force();
    } catch (IOException e) {
      throw new ShortageException(
          "cannot remove the segments before "
              + directory.pathOf(LogFormat.segmentName(firstSegment))
              + ": "
              + FileErrors.reason(e),
          e);
    }
  }

  /**
   * Returns the numbers of the segments before {@code firstSegment}, oldest first. Removing the
   * oldest segment first leaves no gap in the segment numbers if the process crashes midway.
   */
  private static List<Long> before(long firstSegment, StorageDirectory directory)
      throws IOException {
    return DataDirectoryFiles.segmentsIn(directory.list()).stream()
        .filter(it -> it < firstSegment)
        .toList();
  }

  /**
   * Returns whether a compaction may have removed the records of {@code slot} since the log was
   * opened.
   */
  boolean mayLack(long slot) {
    return slot <= compactedThrough;
  }
}
