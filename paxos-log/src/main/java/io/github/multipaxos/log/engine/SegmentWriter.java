package io.github.multipaxos.log.engine;

import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.frame.BatchEncoder;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.recovery.RecoveredLog;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentAllocator;
import io.github.multipaxos.log.segment.SegmentHeader;
import io.github.multipaxos.log.segment.SegmentOffset;
import io.github.multipaxos.spi.ShortageException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes batches to the end of the log, and tracks the position up to which the log is durable.
 * Used by one thread at a time.
 */
final class SegmentWriter implements Closeable {

  private final IdentityFile identity;
  private final SegmentAllocator allocator;
  private final FileWatch files;
  private final FileLogOptions options;
  private final Runnable requestReserve;
  private Segment active;
  private long end;
  private long durableEnd;
  private long nextSequence;
  private boolean isReserveRequested;

  /** The length of the next segment if the current one is sealed; otherwise 0. */
  private long bytesAfterSeal;

  /**
   * Creates a writer that appends to a recovered log.
   *
   * @param found the recovered log; everything in it is durable
   * @param requestReserve starts preallocating the next segment; called when the current segment is
   *     one eighth full (a quarter, if it is a short one), and when an allocation fails for lack of
   *     resources
   */
  SegmentWriter(
      IdentityFile identity,
      SegmentAllocator allocator,
      FileWatch files,
      FileLogOptions options,
      RecoveredLog found,
      Runnable requestReserve) {
    this.identity = identity;
    this.allocator = allocator;
    this.files = files;
    this.options = options;
    this.requestReserve = requestReserve;
    this.active = found.segment();
    this.end = found.end();
    this.durableEnd = found.end();
    this.nextSequence = found.nextSequence();
  }

  /**
   * Writes a batch like {@link #write}, and makes it durable together with everything before it.
   */
  SegmentOffset persist(BatchEncoder batch) throws IOException {
    if (durableEnd != end) {
      SegmentOffset at = write(batch);
      sync();
      return at;
    }
    SegmentOffset at = write(batch, StorageFile::writeDurably);
    durableEnd = end;
    return at;
  }

  /**
   * Writes a batch to the end of the log, without a sync, and returns its position. A batch is
   * never split between two segments; a batch that exceeds the usual segment length is written to a
   * new segment that is large enough for it.
   *
   * @throws ShortageException if a new segment is needed but cannot be created yet; nothing was
   *     written
   */
  SegmentOffset write(BatchEncoder batch) throws IOException {
    return write(batch, StorageFile::write);
  }

  /** Writes bytes to a file, with or without a sync. */
  private interface WriteOperation {
    void write(StorageFile file, ByteBuffer source, long offset) throws IOException;
  }

  private SegmentOffset write(BatchEncoder batch, WriteOperation operation) throws IOException {
    int batchBytes = batch.finish();
    if (bytesAfterSeal > 0 || end + batchBytes > active.header().segmentBytes()) {
      beginSegment(batchBytes);
    }
    SegmentOffset at = new SegmentOffset(active.number(), end);
    ByteBuffer bytes = batch.seal(at, nextSequence, new SegmentOffset(active.number(), durableEnd));
    try {
      operation.write(active.file(), bytes, end);
    } catch (IOException e) {
      throw failed("write " + batchBytes + " bytes to", e);
    }
    end += batchBytes;
    nextSequence += batch.frames().size();
    requestReserveInTime();
    return at;
  }

  private void requestReserveInTime() {
    long bytes = active.header().segmentBytes();
    // The next segment must be ready when this one is full, however short this one is.
    allocator.setUsedBytes((long) ((double) end / bytes * options.segmentBytes()));
    // The founding of an idle group can fill an eighth of its short first segment.
    if (!isReserveRequested && end > bytes / (bytes < options.segmentBytes() ? 4 : 8)) {
      isReserveRequested = true;
      requestReserve.run();
    }
  }

  private void beginSegment(int batchBytes) throws IOException {
    sync(); // even with UNSAFE_NO_SYNC: the next header states that all of this segment is durable
    checkFiles(); // a busy log may leave a segment before the periodic check
    long number = active.number() + 1;
    Segment allocated = allocate(headerFor(number, batchBytes));
    try {
      files.follow(number);
      identity.setLastSegment(number);
      active.close();
    } catch (IOException e) {
      allocated.close();
      throw e;
    }
    active = allocated;
    bytesAfterSeal = 0;
    isReserveRequested = false;
    end = allocated.header().firstFrame().offset();
    durableEnd = end;
  }

  private Segment allocate(SegmentHeader header) throws IOException {
    try {
      return allocator.allocate(header);
    } catch (ShortageException e) {
      requestReserve.run();
      throw e;
    }
  }

  private SegmentHeader headerFor(long number, int batchBytes) {
    int blockBytes = options.blockBytes();
    long neededBytes = (long) blockBytes + batchBytes;
    long segmentBytes =
        neededBytes <= bytesAfterSeal
            ? bytesAfterSeal
            : Math.max(options.segmentBytes(), neededBytes);
    return new SegmentHeader(identity.owner(), number, segmentBytes, blockBytes, end, nextSequence);
  }

  /** Has the next batch begin a segment of this length, in a file that has no earlier data. */
  void seal(long nextBytes) {
    bytesAfterSeal = nextBytes;
    allocator.sealBefore(active.number() + 1);
  }

  /** Throws if the next start would not find what is written now. */
  void checkFiles() throws FileWatch.GoneException {
    files.check();
  }

  /** Syncs everything written so far. */
  void sync() throws IOException {
    if (durableEnd == end) {
      return;
    }
    try {
      active.file().force(false);
    } catch (IOException e) {
      throw failed("sync", e);
    }
    durableEnd = end;
  }

  private IOException failed(String doing, IOException cause) {
    return new IOException(
        "cannot "
            + doing
            + " "
            + active.path()
            + " at offset "
            + durableEnd
            + ": "
            + FileErrors.reason(cause),
        cause);
  }

  @Override
  public void close() throws IOException {
    active.close();
  }
}
