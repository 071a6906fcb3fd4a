package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.records.RecordDisk;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the disk of one node, to which a {@link MemoryLog} writes. The disk survives the log.
 * Only one log can have it open at a time; after that log was closed or has crashed, another one
 * can open it.
 *
 * <p>Records are first <em>written</em>, to a simulated page cache, and become <em>durable</em>
 * with the next sync. A {@linkplain #kill() kill} of the process keeps all written records, because
 * the operating system keeps running. A {@linkplain #cutPower() power cut} keeps the durable
 * records and, if the test requests it, some of the others. Both detach the log that is open: it
 * runs no further callback and reports nothing, like a process that has died.
 *
 * <p>Thread-safe.
 */
public final class MemoryDisk {

  private final long incarnation;
  private final RecordDisk records;
  private final MemorySnapshots snapshots;
  private final MemoryDiskFaults faults = new MemoryDiskFaults();
  private final AtomicLong
      bootIds; // shared with all copies, so that each opening gets another number
  private MemoryPeers peers = new MemoryPeers();
  private Map<String, byte[]> facts = new HashMap<>();
  private Map<String, byte[]> durableFacts = Map.of();
  private Boots boots = Boots.NONE;
  private @Nullable ClusterId cluster;
  private @Nullable NodeId node;
  private @Nullable Epoch epoch;
  private @Nullable MemoryLog owner;

  /** Creates an empty disk with a random incarnation. */
  public MemoryDisk() {
    this(new SecureRandom().nextLong());
  }

  /** Creates an empty disk with the given incarnation, so that a run can be repeated exactly. */
  public MemoryDisk(long incarnation) {
    this(incarnation, new RecordDisk(), new MemorySnapshots(), new AtomicLong());
  }

  private MemoryDisk(
      long incarnation, RecordDisk records, MemorySnapshots snapshots, AtomicLong bootIds) {
    this.incarnation = incarnation;
    this.records = records;
    this.snapshots = snapshots;
    this.bootIds = bootIds;
  }

  /**
   * Returns a copy of this disk with all its records, durable or only written. No log has the copy
   * open, and it has no faults. The copy can serve as an old backup: once this disk has been opened
   * again, the copy has a lower boot count, or other boot ids.
   */
  public synchronized MemoryDisk copy() {
    MemoryDisk copy = new MemoryDisk(incarnation, records.copy(), snapshots.copy(), bootIds);
    copy.cluster = cluster;
    copy.node = node;
    copy.epoch = epoch;
    copy.boots = boots;
    copy.peers = peers.copy();
    copy.facts = new HashMap<>(facts);
    copy.durableFacts = durableFacts;
    return copy;
  }

  /**
   * Kills the process that has the disk open. Records that were written but not synced are kept,
   * and are still not durable.
   */
  public synchronized void kill() {
    if (owner != null) {
      owner.cutOff();
      owner = null;
      notifyAll();
    }
  }

  /** Cuts the power: kills the process, and discards all records that are not durable. */
  public synchronized void cutPower() {
    cutPower(0);
  }

  /**
   * Cuts the power, but keeps some of the records that were not synced, because a disk may have
   * written them on its own. They are durable from then on.
   *
   * @param keptRecords how many of the oldest records that are not durable are kept
   */
  public synchronized void cutPower(int keptRecords) {
    int kept = unsyncedRecords();
    if (keptRecords < 0 || keptRecords > kept) {
      throw new IllegalArgumentException(
          "cannot keep " + keptRecords + " of " + kept + " records that are not durable");
    }
    kill();
    records.cutPower(keptRecords);
    facts = new HashMap<>(durableFacts);
  }

  /**
   * Damages durable records. The next log that opens the disk reports them as lost.
   *
   * @param isDamaged selects records by their index in {@link #durableRecords}
   * @param description the text with which the loss is reported
   */
  public synchronized void damage(IntPredicate isDamaged, String description) {
    records.damage(isDamaged, description);
  }

  /**
   * Blocks every sync of the open log, until {@link #resumeSyncs}. A stepped log leaves it pending.
   */
  public synchronized void stallSyncs() {
    faults.stallSyncs(true);
  }

  /** Continues the blocked syncs. */
  public synchronized void resumeSyncs() {
    faults.stallSyncs(false);
    notifyAll();
  }

  /** Makes the next sync fail. Its records stay written, and do not become durable. */
  public synchronized void failNextSync(String reason) {
    faults.failNextSync(reason);
  }

  /** Makes the next write fail, as on a full disk. None of its records is written. */
  public synchronized void failNextWrite(String reason) {
    faults.failNextWrite(reason);
  }

  /**
   * Makes the open log report a resource shortage, as on a disk that is almost full. The log still
   * accepts records.
   */
  public void beginShortage(String reason) {
    MemoryLog log = owner();
    if (log != null) {
      log.report(listener -> listener.shortage(reason));
    }
  }

  /** Makes the open log report the end of the shortage. */
  public void endShortage() {
    MemoryLog log = owner();
    if (log != null) {
      log.report(DurableLog.FailureListener::shortageEnded);
    }
  }

  private synchronized @Nullable MemoryLog owner() {
    return owner;
  }

  /** Returns all durable records, oldest first. */
  public synchronized List<LogRecord> durableRecords() {
    return records.durable();
  }

  /** Returns how many records are written but not durable. */
  public synchronized int unsyncedRecords() {
    return records.unsynced().size();
  }

  /** Returns the snapshots on this disk. */
  public MemorySnapshots snapshots() {
    return snapshots;
  }

  /** Returns what the node has durably stored about its peers. */
  public synchronized MemoryPeers peers() {
    return peers;
  }

  /** Returns how often the disk has been opened. */
  public synchronized long boot() {
    return boots.boot();
  }

  /** Opens the disk for {@code log}, and makes all written records durable (rule D3). */
  synchronized Identity attach(MemoryLog log, ClusterId cluster, NodeId node, Set<NodeId> voters)
      throws IOException {
    if (owner != null) {
      throw new IOException("the memory disk is in use by another log; close that log first");
    }
    checkBelongsTo(cluster, node);
    checkVoters(voters);
    faults.throwOnSync();
    records.sync(unsyncedRecords());
    this.cluster = cluster;
    this.node = node;
    epoch = epoch == null ? Epoch.first(voters) : epoch;
    owner = log;
    durableFacts = Map.copyOf(facts);
    boots = boots.opened(bootIds.incrementAndGet());
    return new Identity(cluster, node, incarnation, boots);
  }

  private void checkBelongsTo(ClusterId cluster, NodeId node) throws IOException {
    if (this.cluster != null && !(cluster.equals(this.cluster) && node.equals(this.node))) {
      throw new IOException(
          "the memory disk belongs to node "
              + this.node
              + " of cluster "
              + this.cluster
              + ", not to node "
              + node
              + " of cluster "
              + cluster
              + "; give each node its own disk");
    }
  }

  synchronized Optional<Epoch> peekFirstEpoch() {
    return Optional.ofNullable(epoch);
  }

  synchronized Epoch firstEpoch() {
    return Objects.requireNonNull(epoch, "the log is not open");
  }

  /** Refuses voters other than the recorded ones, unless the members have changed (rule N6). */
  private void checkVoters(Set<NodeId> voters) throws IOException {
    LogRecord.Reached reached = LogRecord.Reached.NOTHING;
    for (LogRecord record : records.written()) {
      reached = reached.with(record);
    }
    boolean isFirstEpoch = epoch != null && reached.promised().epoch() == 0;
    Optional<String> objection = isFirstEpoch ? epoch.mismatchWith(voters) : Optional.empty();
    if (objection.isPresent()) {
      throw new IOException("the memory disk of node " + node + " " + objection.get());
    }
  }

  synchronized void detach(MemoryLog log) {
    if (owner == log) {
      owner = null;
      durableFacts = Map.copyOf(facts);
    }
  }

  synchronized Optional<byte[]> fact(String name) {
    return Optional.ofNullable(facts.get(name)).map(byte[]::clone);
  }

  synchronized void putFact(MemoryLog log, String name, byte[] value) {
    if (owner == log) {
      facts.put(name, value.clone());
    }
  }

  /** Writes records, and returns the number of the last record written. */
  synchronized int write(MemoryLog log, List<LogRecord> written) throws IOException {
    checkOwner(log);
    if (!written.isEmpty()) {
      faults.throwOnWrite();
      records.write(written);
    }
    return records.writtenThrough();
  }

  synchronized boolean isDurable(MemoryLog log, int throughRecord) throws IOException {
    checkOwner(log);
    return throughRecord <= records.durableThrough();
  }

  synchronized boolean wouldBlock(int throughRecord) {
    return faults.isStalled() && throughRecord > records.durableThrough();
  }

  synchronized int writtenThrough() {
    return records.writtenThrough();
  }

  /** Makes all records up to {@code throughRecord} durable. Blocks while syncs are stalled. */
  synchronized void sync(MemoryLog log, int throughRecord) throws IOException {
    checkOwner(log);
    awaitResumedSyncs(log);
    faults.throwOnSync();
    records.sync(Math.max(0, throughRecord - records.durableThrough()));
  }

  synchronized List<Decree> read(MemoryLog log, long firstSlot, long throughSlot, long maxBytes)
      throws IOException {
    checkOwner(log);
    return records.read(firstSlot, throughSlot, maxBytes);
  }

  synchronized List<Vote> readVotes(MemoryLog log, long firstSlot, long throughSlot, long maxBytes)
      throws IOException {
    checkOwner(log);
    return records.readVotes(firstSlot, throughSlot, maxBytes);
  }

  /** Deletes the oldest records that concern no slot above {@code throughSlot}. */
  synchronized void compact(MemoryLog log, long throughSlot) throws IOException {
    checkOwner(log);
    records.compact(throughSlot);
  }

  private void awaitResumedSyncs(MemoryLog log) throws IOException {
    boolean interrupted = false;
    try {
      while (faults.isStalled()) {
        try {
          wait();
        } catch (InterruptedException e) {
          interrupted = true; // a sync cannot be cancelled
        }
        checkOwner(log);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void checkOwner(MemoryLog log) throws IOException {
    if (owner != log) {
      throw new DetachedException();
    }
  }
}
