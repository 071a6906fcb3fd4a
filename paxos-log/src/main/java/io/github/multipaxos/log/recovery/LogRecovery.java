package io.github.multipaxos.log.recovery;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.Advice;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.frame.FaultTolerantReader;
import io.github.multipaxos.log.frame.LogFrameReader.ScannedFrame;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.recovery.TornTailDetector.Diagnosis;
import io.github.multipaxos.log.segment.Segment;
import io.github.multipaxos.log.segment.SegmentAllocator;
import io.github.multipaxos.log.segment.SegmentHeader;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Recovers the log when it is opened. Reads every segment, replays its records, reports where
 * records are lost (rule D5), drops a torn write at the end, and syncs the end of the log again
 * before the node relies on it (rule D3).
 */
public final class LogRecovery {

  private static final Logger LOG = AsyncLogger.of(LogRecovery.class);

  private static final int WINDOW_BYTES = 1 << 20;

  private final StorageDirectory directory;
  private final FileLogOptions options;
  private final IdentityFile identity;
  private final SegmentAllocator allocator;
  private final SlotIndex index = new SlotIndex();
  private final RecordReplay replay;
  private final Set<String> names = new TreeSet<>();

  /**
   * Prepares the recovery of a log.
   *
   * @param identity the identity of the log, which lists the segments that must exist
   * @param allocator allocates a new segment if the log cannot continue in its last one
   * @param records receives the records, in order
   */
  public LogRecovery(
      StorageDirectory directory,
      FileLogOptions options,
      IdentityFile identity,
      SegmentAllocator allocator,
      Consumer<LogRecord> records) {
    this.directory = directory;
    this.options = options;
    this.identity = identity;
    this.allocator = allocator;
    this.replay = new RecordReplay(records, index);
  }

  /**
   * Recovers the log. Called once.
   *
   * @param firstBytes the length of the first segment, if the log is new
   * @throws DamagedLogException if records are lost and no later intact frame gives an upper bound
   *     on their ballots and slots
   * @throws IOException if the last segment is missing
   */
  public RecoveredLog recover(long firstBytes) throws IOException {
    names.addAll(directory.list());
    long last = lastSegment();
    if (last < identity.firstSegment()) {
      requireRoomBeyond(firstBytes);
      return beginSegment(1, firstBytes, 0, 1);
    }
    for (long number = identity.firstSegment(); number < last; number++) {
      replaySealed(number, headerOf(number + 1));
    }
    Segment segment = open(last);
    try {
      return replayLast(segment);
    } catch (IOException | RuntimeException e) {
      segment.close();
      throw e;
    }
  }

  /** A short first segment must not hide a volume on which the log would stall at once. */
  private void requireRoomBeyond(long firstBytes) throws IOException {
    long needed = firstBytes + options.segmentBytes();
    long usable = directory.usableBytes();
    if (firstBytes < options.segmentBytes() && usable < needed) {
      throw new IOException(
          "cannot create the log in %s: No space for its first two segments, which take %s bytes, while %s are free; enlarge the volume, or lower segment-bytes"
              .formatted(directory, needed, usable));
    }
  }

  /**
   * Returns the number of the last segment; 0 if there is none.
   *
   * @throws IOException if the last segment that the identity file names is missing
   */
  private long lastSegment() throws IOException {
    List<Long> found = DataDirectoryFiles.segmentsIn(List.copyOf(names));
    long last = found.isEmpty() ? 0 : found.get(found.size() - 1);
    long known = identity.lastSegment();
    if (last < known) {
      long first = Math.max(last + 1, identity.firstSegment());
      throw new IOException(
          "the identity file lists segments of the log that are missing: "
              + directory.pathOf(LogFormat.segmentName(first))
              + (first < known ? " to " + LogFormat.segmentName(known) : "")
              + ". Restore them, because they contain promises and votes that other nodes rely on. "
              + Advice.IF_NOT_RESTORABLE);
    }
    return last;
  }

  /**
   * Returns the header of a segment; null if the header is damaged. The header records where the
   * previous segment ends.
   */
  private @Nullable SegmentHeader headerOf(long number) throws IOException {
    try (Segment segment = open(number)) {
      return segment.header();
    } catch (DamagedLogException e) {
      return null; // reported when that segment is replayed
    }
  }

  private RecoveredLog beginSegment(long number, long bytes, long previousEnd, long sequence)
      throws IOException {
    SegmentHeader header =
        new SegmentHeader(
            identity.owner(), number, bytes, options.blockBytes(), previousEnd, sequence);
    return result(allocator.allocate(header), header.firstFrame().offset(), sequence);
  }

  private RecoveredLog result(Segment segment, long end, long nextSequence) {
    return new RecoveredLog(segment, end, nextSequence, index, replay.maxima());
  }

  private Segment open(long number) throws IOException {
    String name = LogFormat.segmentName(number);
    String path = directory.pathOf(name);
    if (!names.contains(name)) {
      throw new DamagedLogException(path, 0, "the file is missing, but is still needed");
    }
    StorageFile file = directory.openFile(name);
    try {
      return new Segment(SegmentHeader.read(file, path, identity.owner(), number), file, path);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /**
   * Replays a segment other than the last. The header of the next segment records the end offset of
   * this segment. Every frame before that end was durable, so a frame that is not intact is
   * reported as data loss, not as a torn write (rule D5).
   *
   * @param next the header of the next segment; null if it is damaged. Without the next header, the
   *     end of this segment is unknown, and recovery assumes that records were lost after its last
   *     intact frame
   */
  private void replaySealed(long number, @Nullable SegmentHeader next) throws IOException {
    Segment sealed;
    try {
      sealed = open(number);
    } catch (DamagedLogException e) {
      allocator.markDamaged(number);
      replay.reportLoss(number, e);
      return;
    }
    try (sealed) {
      FaultTolerantReader reader = new FaultTolerantReader(sealed);
      SegmentScan scan = new SegmentScan(sealed, reader, index, replay);
      TornTailDetector detector = new TornTailDetector(sealed, reader, next);
      replay(sealed, scan, detector);
      if (next != null) {
        checkEnd(scan, detector, damaged(sealed, scan, next.previousEndStatement()));
      }
      excludeIfDamaged(scan, number);
    }
  }

  private void excludeIfDamaged(SegmentScan scan, long number) {
    if (scan.isDamaged()) {
      allocator.markDamaged(number);
    }
  }

  /** Checks that the frames end at the offset recorded in the next segment's header. */
  private static void checkEnd(
      SegmentScan scan, TornTailDetector detector, DamagedLogException damage)
      throws DamagedLogException {
    TornTailDetector.EndCheck end = detector.checkEnd(scan.end(), scan.nextSequence());
    if (end == TornTailDetector.EndCheck.CONTRADICTED) {
      throw damage;
    }
    if (end == TornTailDetector.EndCheck.FRAMES_MISSING && !scan.isAfterLoss()) {
      scan.reportLoss(damage);
    }
  }

  private static DamagedLogException damaged(Segment segment, SegmentScan scan, String evidence) {
    return new DamagedLogException(
        segment.path(), scan.end(), "no intact frame is there, although " + evidence);
  }

  private RecoveredLog replayLast(Segment last) throws IOException {
    FaultTolerantReader reader = new FaultTolerantReader(last);
    SegmentScan scan = new SegmentScan(last, reader, index, replay);
    long tornBytes = replay(last, scan, new TornTailDetector(last, reader, null));
    excludeIfDamaged(scan, last.number());
    replay.finish();
    rewrite(last, scan);
    if (tornBytes == 0 && !scan.isDamaged() && last.header().blockBytes() == options.blockBytes()) {
      return result(last, scan.end(), scan.nextSequence());
    }
    if (tornBytes > 0) {
      LOG.warn(
          "drops a torn write at the end of the log, which was never acknowledged file={} offset={}"
              + " bytes={}",
          last.path(),
          scan.end(),
          tornBytes);
    }
    RecoveredLog continued =
        beginSegment(last.number() + 1, options.segmentBytes(), scan.end(), scan.nextSequence());
    last.close();
    return continued;
  }

  /**
   * Replays a segment, and reports each frame that is lost.
   *
   * @return the length of a torn write at the end; 0 if there is none
   */
  private static long replay(Segment segment, SegmentScan scan, TornTailDetector detector)
      throws IOException {
    long limit = detector.limit();
    ScannedFrame bad = scan.replayBefore(limit);
    while (bad != null) {
      Diagnosis verdict = detector.classify(bad);
      if (verdict == Diagnosis.END_OF_LOG || verdict == Diagnosis.TORN_WRITE) {
        return detector.writtenEnd(bad.at()) - scan.end();
      }
      DamagedLogException damage = damaged(segment, scan, detector.evidence(bad));
      if (verdict == Diagnosis.DAMAGED_FENCE) {
        scan.ignoreDamagedFence(damage);
        return 0;
      }
      scan.reportLoss(damage);
      scan.skip(bad, detector.resumeAfter(bad));
      bad = scan.replayBefore(limit);
    }
    return 0;
  }

  /**
   * Rewrites and syncs the frames that may never have been synced, without changing their bytes. A
   * sync alone is not enough: after a failed sync, the operating system may mark pages as clean
   * although they never reached the disk. Unreadable sectors are skipped; the replay has already
   * reported their records as lost.
   */
  private static void rewrite(Segment last, SegmentScan scan) throws IOException {
    long end = scan.end();
    int step = WINDOW_BYTES;
    for (long at = scan.durableEnd(); at < end; at += step) {
      ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(step, end - at));
      try {
        last.file().read(buffer, at);
      } catch (IOException e) {
        if (!scan.isDamaged()) {
          throw e;
        }
        at -= step == WINDOW_BYTES ? LogFormat.SECTOR_BYTES : 0; // retry sector by sector
        step = LogFormat.SECTOR_BYTES;
        continue;
      }
      last.file().write(buffer.flip(), at);
    }
    last.file().force(false);
  }
}
