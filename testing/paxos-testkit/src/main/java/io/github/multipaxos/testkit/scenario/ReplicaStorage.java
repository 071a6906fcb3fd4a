package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.records.RecordDisk;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects a protocol core, which has no {@code DurableLog}, to a {@link RecordDisk}. The caller
 * decides when each write becomes durable.
 */
public final class ReplicaStorage {

  private final RecordDisk disk = new RecordDisk();
  private final Deque<LogWrite> writes = new ArrayDeque<>();
  private final ScriptedSnapshots snapshots;
  private long readableThrough;
  private boolean isStalled;

  /** Creates an empty disk whose snapshots contain no configuration. */
  public ReplicaStorage() {
    this(slot -> ClusterConfiguration.UNKNOWN);
  }

  /** Creates an empty disk. The function returns the configuration in the snapshot of a slot. */
  ReplicaStorage(LongFunction<ClusterConfiguration> configurations) {
    this.snapshots = new ScriptedSnapshots(configurations);
  }

  ScriptedSnapshots snapshots() {
    return snapshots;
  }

  /** Adds a write, which waits until {@link #sync} makes it durable. */
  public void append(LogWrite write) {
    disk.write(write.records());
    writes.add(write);
  }

  boolean isStalled() {
    return isStalled;
  }

  void stall(boolean isStalled) {
    this.isStalled = isStalled;
  }

  /** Returns whether a write waits for a sync. */
  public boolean hasUnsynced() {
    return !writes.isEmpty();
  }

  /** Returns the writes that wait for a sync, the oldest first. */
  public List<LogWrite> writes() {
    return List.copyOf(writes);
  }

  /** Makes the oldest write durable, and has the effects carried out that waited for it. */
  public void sync() {
    writes.remove().run();
  }

  /** Keeps the records of a write that has become durable. */
  public void onDurable(LogWrite write) {
    disk.sync(write.records().size());
    readableThrough = write.chosenThrough();
  }

  /** Removes the matching durable records, as if they had never been written. */
  void forget(Predicate<LogRecord> isForgotten) {
    disk.forget(isForgotten);
  }

  /** Rule L8. */
  void compact(long throughSlot) {
    disk.compact(throughSlot);
  }

  /**
   * Simulates a power failure that only the given number of unsynced records survives. Returns the
   * lost records.
   */
  public List<LogRecord> crash(long kept) {
    writes.clear();
    return disk.cutPower((int) Math.min(kept, unsynced().size()));
  }

  /** Damages the matching durable records and returns their number. */
  public int rot(Predicate<LogRecord> isDamaged) {
    List<LogRecord> records = disk.durable();
    return disk.damage(index -> isDamaged.test(records.get(index)), "a damaged disk");
  }

  /** Returns the appended records that are not durable. */
  public List<LogRecord> unsynced() {
    return disk.unsynced();
  }

  /** Returns the durable records. */
  public List<LogRecord> durable() {
    return disk.durable();
  }

  /** Returns the state that a starting node finds. All of it is durable by then (rule D3). */
  public RecoveredState recover() {
    return recover(record -> true);
  }

  /** As {@link #recover()}, but the node finds only the matching records: a fault. */
  public RecoveredState recover(Predicate<LogRecord> isFound) {
    RecoveredState recovered = remember(disk.durable().stream().filter(isFound));
    readableThrough = recovered.chosenThrough();
    return recovered;
  }

  /** Returns the state that a node would find if it restarted now. */
  RecoveredState rememberDurable() {
    return remember(disk.durable().stream());
  }

  /** Returns the state that a node would find if all appended records became durable. */
  RecoveredState rememberAll() {
    return remember(disk.written().stream());
  }

  private RecoveredState remember(Stream<LogRecord> records) {
    RecoveredState recovered = new RecoveredState();
    records.forEach(recovered::add);
    recovered.restored(snapshots.newestSlot(), snapshots.newestConfiguration());
    return recovered;
  }

  /**
   * Answers a peer's request with at most {@code maxDecrees} of the decrees that can be read (rule
   * D4).
   */
  public Decrees read(Effects.ReadBack request, int maxDecrees) {
    long through = Math.min(request.throughSlot(), readableThrough);
    long last = Math.min(through, request.firstSlot() + maxDecrees - 1);
    List<Decree> decrees = disk.read(request.firstSlot(), last, Long.MAX_VALUE);
    return new Decrees(
        request.firstSlot(), decrees, request.chosenThrough(), request.firstRetained());
  }

  /** Returns the decree of the latest durable record of the slot, or null. */
  public @Nullable Decree durableDecree(long slot) {
    return disk.durableDecree(slot);
  }

  /** Returns the decree of the latest record of the slot, durable or not, or null. */
  @Nullable Decree decree(long slot) {
    return disk.writtenDecree(slot);
  }

  /** Returns the last slot whose chosen decree can be read back (rule D4). */
  public long readableThrough() {
    return readableThrough;
  }
}
