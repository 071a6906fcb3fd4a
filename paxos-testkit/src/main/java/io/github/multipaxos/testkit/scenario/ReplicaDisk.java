package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.protocol.Effects;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.records.DurableRecords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one replica in memory: its snapshots, and its log, of which some records are durable
 * and the others wait for a sync. The caller decides when writes become durable.
 */
public final class ReplicaDisk {

  private final DurableRecords durable = new DurableRecords();
  private final Deque<LogWrite> writes = new ArrayDeque<>();
  private final ScriptedSnapshots snapshots = new ScriptedSnapshots();
  private long readableThrough;
  private boolean isStalled;

  ScriptedSnapshots snapshots() {
    return snapshots;
  }

  /** Adds a write, which waits until {@link #sync} makes it durable. */
  public void append(LogWrite write) {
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
    write.records().forEach(durable::add);
    readableThrough = write.chosenThrough();
  }

  /** Removes the matching durable records, as if they had never been written. */
  void forget(Predicate<LogRecord> isForgotten) {
    durable.forget(isForgotten);
  }

  /** Rule L8. */
  void compact(long throughSlot) {
    durable.compact(throughSlot);
  }

  /**
   * Simulates a power failure that only the given number of unsynced records survives. Returns the
   * lost records.
   */
  public List<LogRecord> crash(long kept) {
    List<LogRecord> unsynced = unsynced();
    int survivors = (int) Math.min(kept, unsynced.size());
    unsynced.subList(0, survivors).forEach(durable::add);
    writes.clear();
    return unsynced.subList(survivors, unsynced.size());
  }

  /** Damages the matching durable records and returns their number. */
  public int rot(Predicate<LogRecord> isDamaged) {
    List<LogRecord> records = durable.list();
    return durable.damage(index -> isDamaged.test(records.get(index)), "a damaged disk");
  }

  /** Returns the appended records that are not durable. */
  public List<LogRecord> unsynced() {
    List<LogRecord> unsynced = new ArrayList<>();
    writes.forEach(write -> unsynced.addAll(write.records()));
    return unsynced;
  }

  /** Returns the durable records. */
  public List<LogRecord> durable() {
    return durable.list();
  }

  /** Returns the state that a starting node finds. All of it is durable by then (rule D3). */
  public RecoveredState recover() {
    return recover(record -> true);
  }

  /** As {@link #recover()}, but the node finds only the matching records: a fault. */
  public RecoveredState recover(Predicate<LogRecord> isFound) {
    RecoveredState recovered = remember(durable.list().stream().filter(isFound));
    readableThrough = recovered.chosenThrough();
    return recovered;
  }

  /** Returns the state that a node would find if it restarted now. */
  RecoveredState rememberDurable() {
    return remember(durable.list().stream());
  }

  /** Returns the state that a node would find if all appended records became durable. */
  RecoveredState rememberAll() {
    return remember(Stream.concat(durable.list().stream(), unsynced().stream()));
  }

  private RecoveredState remember(Stream<LogRecord> records) {
    RecoveredState recovered = new RecoveredState();
    records.forEach(recovered::add);
    recovered.restored(snapshots.newestSlot());
    return recovered;
  }

  /**
   * Answers a peer's request with at most {@code maxDecrees} of the decrees that can be read (rule
   * D4).
   */
  public Decrees read(Effects.ReadBack request, int maxDecrees) {
    List<Decree> decrees = new ArrayList<>();
    long slot = request.firstSlot();
    Decree next = readable(slot, request);
    while (next != null && decrees.size() < maxDecrees) {
      decrees.add(next);
      slot++;
      next = readable(slot, request);
    }
    return new Decrees(
        request.firstSlot(), decrees, request.chosenThrough(), request.firstRetained());
  }

  private @Nullable Decree readable(long slot, Effects.ReadBack request) {
    return slot <= Math.min(request.throughSlot(), readableThrough) ? durableDecree(slot) : null;
  }

  /** Returns the decree of the latest durable record of the slot, or null. */
  public @Nullable Decree durableDecree(long slot) {
    return latest(durable.list(), slot);
  }

  /** Returns the decree of the latest record of the slot, durable or not, or null. */
  @Nullable Decree decree(long slot) {
    Decree unsynced = latest(unsynced(), slot);
    return unsynced != null ? unsynced : durableDecree(slot);
  }

  /** Returns the decree of the latest of the records that contains one for the slot, or null. */
  private static @Nullable Decree latest(List<LogRecord> records, long slot) {
    Decree latest = null;
    for (LogRecord record : records) {
      if (record instanceof LogRecord.Voted voted && voted.slot() == slot) {
        latest = voted.vote().decree();
      } else if (record instanceof LogRecord.Learnt learnt && learnt.slot() == slot) {
        latest = learnt.decree();
      }
    }
    return latest;
  }

  /** Returns the last slot whose chosen decree can be read back (rule D4). */
  public long readableThrough() {
    return readableThrough;
  }
}
