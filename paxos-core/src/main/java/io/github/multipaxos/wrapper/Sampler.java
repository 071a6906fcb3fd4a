package io.github.multipaxos.wrapper;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.StateStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives the node the digest of a state that may be too large to hash at once (rule L10). Called by
 * the thread that applies commands, between two slots.
 */
public interface Sampler {

  /** The slot of a digest that is no sample, but covers the present state. */
  long PRESENT = -1;

  /** Returns the sampler of the state machine inside a wrapper, if it has one. */
  static Optional<Sampler> inside(StateMachine<?, ?> machine) {
    return Optional.ofNullable(MachineParts.inside(machine).sampler());
  }

  /**
   * What the node says when it is about to hash its state.
   *
   * @param mayTakeTime false on the thread that sends heartbeats
   * @param isWanted whether the state may rest at this slot, so that no later request follows
   * @param isAwaited tells whether the replay of the log is checked against the sample of a slot
   * @param demandedSlot the present slot, if an erasure needs a sample of it (rule L19); otherwise
   *     0
   */
  record Request(
      boolean mayTakeTime, boolean isWanted, LongPredicate isAwaited, long demandedSlot) {}

  /**
   * The hashes of a state. Either is {@link StateMachine#NO_DIGEST} if there is none.
   *
   * @param slot the slot after which the sample was taken, or {@link #PRESENT}
   * @param content does not depend on the order of maps and sets
   * @param order depends on it too
   */
  record Digest(long slot, long content, long order) {}

  /**
   * What the components of the state have added to the digest after a slot.
   *
   * @param commands a hash of the commands that were applied or skipped up to that slot
   */
  record Values(long slot, long commands, List<TableValues> tables) {
    public static final Values NONE = new Values(0, 0, List.of());
  }

  /**
   * Takes the sample that is due, or waits for the hash of the last one.
   *
   * @return false if that would take time that it does not have. It has then done nothing
   */
  boolean prepare(Request request);

  /** Returns the digest after {@link #prepare}. Takes little time. */
  Digest digest();

  /** Returns the keys of all tables that count in the digest; null if the state has no tables. */
  default @Nullable List<TableKeys> keys() {
    return null;
  }

  /** Tells which sums to keep of the rows of each table, before any command (rule RL4). */
  default void keepSums(Function<String, Optional<ComponentSums>> ofTable) {}

  /** Returns what each component of the present state adds to the digest; empty if not known. */
  default List<TableValues> values() {
    return List.of();
  }

  /** Returns the values in the last {@link #digest}, which was that of the given slot. */
  default Values digested(long slot, long commands) {
    return new Values(slot, commands, values());
  }

  /** Returns whether the table with a stored name is an outbox. */
  default boolean isOutbox(String table) {
    return false;
  }

  /**
   * Returns the part of the state that a restore would change unnoticed, for the snapshot that is
   * being taken; an empty text if there is none.
   */
  String hazard();

  /** Called by the thread that has written a snapshot. */
  void onSnapshotWritten();

  /** Receives what {@link #hazard} has returned for the snapshot that was restored. */
  void onRestored(String hazard);

  /** Reports that the state after a slot has been hashed, so that it will be compared. */
  default void onHashed(long slot) {}

  /**
   * Reports a slot at which the state has passed a comparison with the other replicas. Called by
   * the protocol thread at each tick, also with a slot below an earlier one.
   */
  default void onConfirmed(long slot) {}

  /** Returns the counts that are kept anyway, without a walk of the state. Called by any thread. */
  default StateStatistics statistics() {
    return StateStatistics.empty();
  }
}
