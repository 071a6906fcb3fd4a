package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import io.github.multipaxos.spi.DurableLog.SyncListener;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.proxy.Decorator;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Draws the sync times and the faults of a {@link MemoryDisk} from a seed. A sync makes everything
 * durable that was appended before it began. After a loss of power, a random number of the other
 * records survive, oldest first.
 */
final class ModelStorage implements Storage {

  private static final long MICROS = 1_000;
  private static final long MILLIS = 1_000_000;
  private static final double SPIKE = 0.001;

  /** A sync that takes no longer may run on the thread that appends. */
  private static final long QUICK_NANOS = 100 * MICROS;

  /** Half of all damage begins among these newest records, which peers may be unable to replace. */
  private static final int RECENT_RECORDS = 12;

  private final Timeline timeline;
  private final RandomSource random;
  private final MemoryDisk disk;
  private long meanSyncNanos;
  private boolean hasSpikes;
  private long stalledUntilNanos;
  private boolean failsNext;
  private int rots;
  private @Nullable TimedLog open;

  ModelStorage(Timeline timeline, RandomSource random, Faults faults) {
    this.timeline = timeline;
    this.random = random;
    this.disk = new MemoryDisk(random.nextLong());
    double degree = faults.degree(Fault.SLOW_DISK) * random.fraction(); // each disk has its own
    this.meanSyncNanos = 100 * MICROS + (long) (degree * 300 * MILLIS);
    this.hasSpikes = degree > 0;
  }

  @Override
  public DurableLog log() {
    disk.cutPower(); // detaches a log that was not closed
    TimedLog log = new TimedLog(MemoryLog.stepped(disk));
    open = log;
    return log.proxy();
  }

  @Override
  public void crash(boolean isPowerLost) {
    TimedLog log = open;
    open = null;
    failsNext = false;
    if (isPowerLost && random.chance(0.5)) {
      disk.snapshots().discardIncompleteDownload();
    }
    if (log != null) {
      disk.cutPower(isPowerLost ? log.drawSurvivors() : disk.unsyncedRecords());
    }
  }

  @Override
  public void stall(long untilNanos) {
    stalledUntilNanos = Math.max(stalledUntilNanos, untilNanos);
  }

  @Override
  public void failNext() {
    failsNext = true;
  }

  @Override
  public boolean rotSnapshot() {
    return disk.snapshots().corrupt(random.below(Integer.MAX_VALUE));
  }

  /**
   * Loses a range of records. The record that follows bounds what the lost records can have
   * contained.
   */
  @Override
  public boolean rotLog() {
    List<LogRecord> records = disk.durableRecords();
    if (records.isEmpty()) {
      return false;
    }
    int among = random.chance(0.5) ? records.size() : Math.min(records.size(), RECENT_RECORDS);
    int first = records.size() - 1 - random.below(among);
    int most = random.chance(0.2) ? records.size() : 8;
    int end = first + 1 + random.below(Math.min(most, records.size() - first));
    while (end < records.size() && records.get(end) instanceof LogRecord.Reached) {
      end++; // it bounds an earlier loss, and also this one if it includes the earlier one
    }
    int last = end - 1;
    disk.damage(index -> index >= first && index <= last, "rot " + ++rots);
    return true;
  }

  @Override
  public boolean repairLog() {
    return false; // this log never refuses to open
  }

  @Override
  public void tolerateRot() {
    // corruption is never repaired here
  }

  @Override
  public boolean isPowerLost() {
    return false;
  }

  @Override
  public long growingBytes() {
    return 0;
  }

  @Override
  public void disableFaults() {
    meanSyncNanos = 100 * MICROS;
    hasSpikes = false;
    stalledUntilNanos = 0;
    failsNext = false;
    if (open != null) {
      open.restartSync();
    }
  }

  private long syncNanos() {
    boolean isSpike = hasSpikes && random.chance(SPIKE);
    long sync = random.tailed(30 * MICROS, isSpike ? 20 * meanSyncNanos : meanSyncNanos);
    return Math.max(0, stalledUntilNanos - timeline.nanos()) + sync;
  }

  private record UnsyncedAppend(int records, Runnable whenDurable) {}

  /** Completes the syncs of a stepped log in virtual time. */
  private final class TimedLog extends Decorator<DurableLog> {

    private final MemoryLog stepped;
    private final List<UnsyncedAppend> waiting = new ArrayList<>();
    private final PeerMemory known = disk.peers().openedBy(task -> append(List.of(), task));
    private @Nullable FailureListener listener;
    private boolean isSyncing;
    private int callbacksLeft;
    private boolean hasFailed;
    private long syncs;

    TimedLog(MemoryLog stepped) {
      super(stepped);
      this.stepped = stepped;
    }

    /** Returns how many unsynced records survive a loss of power. An append is not atomic. */
    int drawSurvivors() {
      int whole = random.below(waiting.size() + 1);
      int torn = whole < waiting.size() ? random.below(waiting.get(whole).records + 1) : 0;
      return waiting.stream().limit(whole).mapToInt(UnsyncedAppend::records).sum() + torn;
    }

    public Identity open(
        ClusterId cluster,
        NodeId node,
        Set<NodeId> voters,
        Consumer<LogRecord> replay,
        FailureListener listener)
        throws IOException {
      if (failsNext) {
        failsNext = false;
        throw new IOException("the disk of node " + node + " cannot be read");
      }
      this.listener = listener;
      return stepped.open(cluster, node, voters, replay, listener);
    }

    public void append(List<LogRecord> records, Runnable whenDurable) {
      write(records, whenDurable);
      sync(false);
    }

    public void appendNow(List<LogRecord> records, Runnable whenDurable) {
      write(records, whenDurable);
      sync(true);
    }

    private void write(List<LogRecord> records, Runnable whenDurable) {
      stepped.append(records, () -> {}); // callbacks wait until their whole group is durable
      waiting.add(new UnsyncedAppend(records.size(), whenDurable));
    }

    /**
     * Starts a sync, unless one is in progress.
     *
     * @param mayBlock whether a short sync may run on the calling thread
     */
    private void sync(boolean mayBlock) {
      if (!isSyncing && !hasFailed && !waiting.isEmpty()) {
        isSyncing = true;
        int group = waiting.size();
        boolean isForNothing = waiting.stream().allMatch(append -> append.records == 0);
        long sync = ++syncs;
        long nanos = isForNothing ? 0 : syncNanos();
        if (mayBlock && nanos <= QUICK_NANOS && callbacksLeft == 0) {
          synced(sync, group);
        } else {
          timeline.after(nanos, () -> synced(sync, group));
        }
      }
    }

    /** Restarts the sync in progress with the current latency. */
    private void restartSync() {
      isSyncing = false;
      sync(false);
    }

    private void synced(long sync, int appends) {
      if (open != this || sync != syncs) {
        return; // the process has ended, or a later sync replaces this one
      }
      isSyncing = false;
      if (failsNext) {
        failsNext = false;
        hasFailed = true;
        listener.failed("the disk cannot sync", new IOException("simulated"));
        return;
      }
      List<UnsyncedAppend> group = List.copyOf(waiting.subList(0, appends));
      waiting.subList(0, appends).clear();
      group.forEach(append -> stepped.syncNext());
      callbacksLeft = group.size();
      for (UnsyncedAppend append : group) {
        callbacksLeft--;
        append.whenDurable.run(); // may append more, whose turn comes after this group
      }
      sync(false);
    }

    public void reportSyncs(SyncListener listener) {
      // The syncs of the stepped log take no time, so there is nothing to measure.
    }

    public PeerMemory peers() {
      return known;
    }

    public void close() {
      open = null;
      disk.cutPower(); // a sync cannot complete without virtual time passing
    }
  }
}
