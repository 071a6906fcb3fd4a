package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import io.github.multipaxos.testkit.memory.MemorySnapshots;
import io.github.multipaxos.testkit.records.DurableRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A disk that stores records instead of bytes. A sync makes everything durable that was appended
 * before it began. After a loss of power, a random number of the other records survive, oldest
 * first.
 */
final class ModelDisk implements Storage {

  private static final long MICROS = 1_000;
  private static final long MILLIS = 1_000_000;
  private static final double SPIKE = 0.001;

  /** A sync that takes no longer may run on the thread that appends. */
  private static final long QUICK_NANOS = 100 * MICROS;

  private final Timeline timeline;
  private final RandomSource random;
  private final long incarnation;
  private final DurableRecords durable = new DurableRecords();
  private final MemorySnapshots snapshots = new MemorySnapshots();
  private final MemoryPeers peers = new MemoryPeers();
  private long meanSyncNanos;
  private boolean hasSpikes;
  private long stalledUntilNanos;
  private boolean failsNext;
  private Boots boots = Boots.NONE;
  private int rots;
  private @Nullable Log open;

  ModelDisk(Timeline timeline, RandomSource random, Faults faults) {
    this.timeline = timeline;
    this.random = random;
    this.incarnation = random.nextLong();
    double degree = faults.degree(Fault.SLOW_DISK) * random.fraction(); // each disk has its own
    this.meanSyncNanos = 100 * MICROS + (long) (degree * 300 * MILLIS);
    this.hasSpikes = degree > 0;
  }

  @Override
  public DurableLog log() {
    Log log = new Log();
    open = log;
    return log;
  }

  @Override
  public void crash(boolean isPowerLost) {
    Log log = open;
    open = null;
    failsNext = false;
    if (isPowerLost && random.chance(0.5)) {
      snapshots.discardIncompleteDownload();
    }
    if (log != null) {
      int survivors = isPowerLost ? random.below(log.waiting.size() + 1) : log.waiting.size();
      for (UnsyncedAppend append : log.waiting.subList(0, survivors)) {
        append.records.forEach(durable::add);
      }
      if (survivors < log.waiting.size()) { // an append is not atomic
        List<LogRecord> torn = log.waiting.get(survivors).records;
        torn.subList(0, random.below(torn.size() + 1)).forEach(durable::add);
      }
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
    return snapshots.corrupt(random.below(Integer.MAX_VALUE));
  }

  /**
   * Loses a range of records. The record that follows bounds what the lost records can have
   * contained.
   */
  @Override
  public boolean rotLog() {
    List<LogRecord> records = durable.list();
    if (records.isEmpty()) {
      return false;
    }
    int first = random.below(records.size());
    int most = random.chance(0.2) ? records.size() : 8;
    int end = first + 1 + random.below(Math.min(most, records.size() - first));
    while (end < records.size() && records.get(end) instanceof LogRecord.Reached) {
      end++; // it bounds an earlier loss, and also this one if it includes the earlier one
    }
    int last = end - 1;
    durable.damage(index -> index >= first && index <= last, "rot " + ++rots);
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

  private record UnsyncedAppend(List<LogRecord> records, Runnable whenDurable) {}

  /** The log of one process. */
  private final class Log implements DurableLog {

    private Epoch firstEpoch = Epoch.first(Set.of());
    private final List<UnsyncedAppend> waiting = new ArrayList<>();
    private final PeerMemory known = peers.openedBy(task -> append(List.of(), task));
    private @Nullable FailureListener listener;
    private boolean isSyncing;
    private int callbacksLeft;
    private boolean hasFailed;
    private long syncs;

    @Override
    public Identity open(
        ClusterId cluster,
        NodeId node,
        Set<NodeId> voters,
        Consumer<LogRecord> replay,
        FailureListener listener)
        throws IOException {
      firstEpoch = Epoch.first(voters); // a simulated node is always started with the same ones
      if (failsNext) {
        failsNext = false;
        throw new IOException("the disk of node " + node + " cannot be read");
      }
      this.listener = listener;
      durable.list().forEach(replay);
      boots = boots.opened(boots.boot()); // not sent to any peer, because there are no handshakes
      return new Identity(cluster, node, incarnation, boots);
    }

    @Override
    public void append(List<LogRecord> records, Runnable whenDurable) {
      waiting.add(new UnsyncedAppend(records, whenDurable));
      sync(false);
    }

    @Override
    public void appendNow(List<LogRecord> records, Runnable whenDurable) {
      waiting.add(new UnsyncedAppend(records, whenDurable));
      sync(true);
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
        boolean isForNothing = waiting.stream().allMatch(append -> append.records.isEmpty());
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
      group.forEach(append -> append.records.forEach(durable::add));
      callbacksLeft = group.size();
      for (UnsyncedAppend append : group) {
        callbacksLeft--;
        append.whenDurable.run(); // may append more, whose turn comes after this group
      }
      sync(false);
    }

    @Override
    public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) {
      return durable.read(firstSlot, throughSlot, maxBytes);
    }

    @Override
    public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) {
      return durable.readVotes(firstSlot, throughSlot, maxBytes);
    }

    /** Returns 0, because a disk without bytes needs no padding. */
    @Override
    public long storedBytes(long firstSlot, long throughSlot) {
      return 0;
    }

    /**
     * Drops the oldest records, up to the first one that concerns a slot above {@code throughSlot}.
     */
    @Override
    public void compact(long throughSlot) {
      if (open == this) {
        durable.compact(throughSlot);
      }
    }

    @Override
    public SnapshotStore snapshots() {
      return snapshots;
    }

    @Override
    public Epoch firstEpoch() {
      return firstEpoch;
    }

    @Override
    public PeerMemory peers() {
      return known;
    }

    @Override
    public void close() {
      open = null;
    }
  }
}
