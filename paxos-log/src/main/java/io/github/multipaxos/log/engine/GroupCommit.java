package io.github.multipaxos.log.engine;

import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.engine.AppendQueue.QueuedAppend;
import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.log.frame.BatchEncoder;
import io.github.multipaxos.log.segment.SegmentOffset;
import io.github.multipaxos.log.segment.SlotIndex;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import io.github.multipaxos.spi.DurableLog.SyncListener;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/**
 * Makes appends durable by group commit: takes all waiting appends, writes them together, syncs
 * once, and then runs their callbacks in order (rule D1).
 *
 * <p>After a failed write or sync this class permanently stops writing (rule D2). If the next
 * segment cannot be created, for instance because the disk is full, it keeps the appends that it
 * has taken from the queue, and writes them later.
 */
final class GroupCommit implements LogScheduler.Work {

  private static final Logger LOG = AsyncLogger.of(GroupCommit.class);

  private static final long MAX_GROUP_BYTES = 4L << 20;

  /** The advice appended to the message of an I/O error. */
  private static final String UNCERTAIN =
      "; it is now uncertain which records are on the disk: check the disk, then restart the node";

  /** The advice appended to the message of an error that is unrelated to the disk. */
  private static final String DEFECT =
      "; restart the node, and report this with the stack trace in the log";

  private final AppendQueue queue;
  private final BatchEncoder encoder;
  private final SegmentWriter writer;
  private final SlotIndex index;
  private final FailureListener listener;
  private final boolean syncs;
  private final long groupBytes;
  private volatile SyncListener syncListener = new SyncListener() {};
  private boolean isFenced = true;
  private boolean isWriting;
  private volatile List<QueuedAppend> stalled = List.of();
  private boolean hasFailed;

  GroupCommit(
      AppendQueue queue,
      BatchEncoder encoder,
      SegmentWriter writer,
      SlotIndex index,
      FileLogOptions options,
      FailureListener listener) {
    this.queue = queue;
    this.encoder = encoder;
    this.writer = writer;
    this.index = index;
    this.listener = listener;
    this.syncs = options.durability() == Durability.FSYNC;
    this.groupBytes = Math.min(MAX_GROUP_BYTES, options.segmentBytes() / 4);
  }

  /** Writes and syncs one group of appends, and runs their callbacks. */
  @Override
  public boolean writePending() {
    if (hasFailed || isWriting) {
      return false; // isWriting: a callback is closing the log
    }
    List<QueuedAppend> group = stalled.isEmpty() ? queue.take(groupBytes) : stalled;
    if (group.isEmpty()) {
      return false;
    }
    isWriting = true;
    try {
      commit(group);
    } finally {
      isWriting = false;
      encoder.release();
    }
    return !hasFailed && stalled.isEmpty();
  }

  /**
   * Returns whether records are waiting for a segment that cannot be created yet. Called by any
   * thread.
   */
  boolean isStalled() {
    return !stalled.isEmpty();
  }

  private void commit(List<QueuedAppend> group) {
    int written = 0;
    while (written < group.size() && group.get(written).records().isEmpty()) {
      written++; // everything appended before these is already durable
    }
    List<QueuedAppend> unwritten = group;
    if (written > 0) {
      run(group, 0, written);
      unwritten = new ArrayList<>(group.subList(written, group.size()));
    }
    if (!hasFailed && !unwritten.isEmpty() && persist(unwritten)) {
      queue.release(bytes(unwritten));
      run(unwritten, 0, unwritten.size());
    }
  }

  private static long bytes(List<QueuedAppend> group) {
    long bytes = 0;
    for (QueuedAppend append : group) {
      bytes += append.bytes();
    }
    return bytes;
  }

  private boolean persist(List<QueuedAppend> group) {
    try {
      encoder.clear();
      for (QueuedAppend append : group) {
        for (LogRecord record : append.records()) {
          encoder.add(record);
        }
      }
      write();
      stalled = List.of();
      isFenced = false;
      return true;
    } catch (ShortageException e) {
      stalled = group;
      return false;
    } catch (IOException | RuntimeException | Error e) {
      fail(describe(e), e);
      return false;
    }
  }

  /** Seals the segments so far, and returns their highest slot. Called between two writes. */
  long seal(long nextBytes) {
    writer.seal(nextBytes);
    return index.highestSlot();
  }

  /** Sets the listener that is notified of each sync. Called before the first append. */
  void reportSyncs(SyncListener listener) {
    syncListener = listener;
  }

  private void write() throws IOException {
    long bytes = encoder.finish();
    syncListener.syncBegins();
    SegmentOffset at = syncs ? writer.persist(encoder) : writer.write(encoder);
    syncListener.syncEnds(bytes);
    if (encoder.compacts()) {
      index.keepFrom(at.segment());
    }
    if (encoder.installedSlot() > 0) {
      index.keepInstalled(at.segment(), encoder.installedSlot());
    }
    index(at);
  }

  private void index(SegmentOffset at) {
    for (BatchEncoder.BufferedFrame frame : encoder.frames()) {
      index.add(at.plus(frame.start()), frame.paddedBytes(), frame.slots());
    }
  }

  /**
   * Runs the callbacks of the appends from index {@code from} (inclusive) to index {@code before}
   * (exclusive).
   */
  private void run(List<QueuedAppend> group, int from, int before) {
    for (int i = from; i < before && !hasFailed; i++) {
      try {
        group.get(i).whenDurable().run();
      } catch (UncheckedIOException e) { // thrown by a task that writes the peers file
        fail(describe(e.getCause()), e.getCause());
      } catch (RuntimeException | Error e) {
        fail("a callback for durable records threw " + e + DEFECT, e);
      }
    }
  }

  /**
   * Writes a fence when the log becomes idle. A fence is a pair of empty frames, which record that
   * everything before them is durable. If the last records are damaged later, recovery can
   * therefore distinguish the damage from a torn write.
   */
  @Override
  public void onIdle() {
    if (syncs) {
      fence();
    }
  }

  @Override
  public void checkFiles() {
    try {
      if (!hasFailed) {
        writer.checkFiles();
      }
    } catch (IOException | RuntimeException | Error e) {
      fail(describe(e), e);
    }
  }

  /**
   * Syncs the log and writes a fence (a marker that all earlier data is durable). Does nothing if
   * the log already ends with a fence, is waiting for a new segment file, or has failed.
   */
  void fence() {
    if (hasFailed || isFenced || isStalled()) {
      return;
    }
    try {
      writeFence();
    } catch (ShortageException e) {
      LOG.debug("writes no fence: the segment is full and the next one is not ready");
    } catch (IOException | RuntimeException | Error e) {
      fail(describe(e), e);
    }
  }

  /**
   * Writes a fence (a marker that all earlier data is durable), even if the log already ends with
   * one.
   */
  void writeFence() throws IOException {
    writer.sync(); // before the fence, which states that everything before it is durable
    encoder.clear();
    try {
      encoder.addFence();
      index(writer.persist(encoder)); // otherwise each fence would start a new extent
    } finally {
      encoder.release();
    }
    isFenced = true;
  }

  private void fail(String problem, Throwable cause) {
    hasFailed = true;
    stalled = List.of();
    queue.abandon();
    LOG.error("stops writing to the log cause={}", problem, cause);
    listener.failed(problem, cause);
  }

  private static String describe(Throwable e) {
    if (e instanceof FileWatch.GoneException) {
      return String.valueOf(e.getMessage());
    }
    return e instanceof IOException
        ? "the log " + e.getMessage() + UNCERTAIN
        : "cannot write to the log: " + e + DEFECT;
  }
}
