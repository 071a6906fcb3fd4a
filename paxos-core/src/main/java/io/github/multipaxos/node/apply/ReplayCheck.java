package io.github.multipaxos.node.apply;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.tables.KeyCensus;
import io.github.multipaxos.node.tables.KeyComparison;
import io.github.multipaxos.node.tables.ValueCensus;
import io.github.multipaxos.node.tables.ValueComparison;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.epoch.OrderComparison;
import io.github.multipaxos.spi.LocalFacts;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Compares the replay of the log with a hash on which a majority agreed before the restart (rule
 * L10). If all members get a new release at once, nothing else shows that it rewrites the past.
 */
public final class ReplayCheck {

  /** Says what follows from states that differ only in their order, and what causes that. */
  public static final String ORDER_ADVICE =
      "The content is the same, but replicas answer differently if apply() or a query iterates over"
          + " them. The order of Map.of, Set.of, Set.copyOf and hash collections can differ in every process: look for"
          + " one that is copied into a LinkedHashMap or LinkedHashSet, also in the initial state or"
          + " in the constructor of a command. Then let a command fill the collection again in sorted order"
          + " (docs/use/record-machine.md#what-a-restart-changes)";

  /**
   * Only the census of an orderly stop is checked beyond the slot that a majority has confirmed.
   */
  private static final String AFTER_A_ROLLBACK =
      " If you have just rolled this member back, and the others have kept this release and work,"
          + " then its last run was the wrong one: delete the file fact-agreed on this member only.";

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final String FACT = "agreed";
  private static final byte FORMAT = 1;
  private static final int BYTES = 1 + 3 * Long.BYTES;

  private final @Nullable LocalFacts facts;
  private final StateHash expected;
  private final KeyComparison keys;
  private final StoredKeys storedKeys;
  private boolean isDevelopment; // set before the replay begins
  private StateHash stored; // used by the protocol thread only

  /** This process may be the wrong application, so its hashes must not replace the stored one. */
  private volatile @Nullable String contradiction;

  private volatile @Nullable String otherOrder;
  private volatile boolean isChecking;

  ReplayCheck(@Nullable LocalFacts facts, KeyComparison keys) {
    this.keys = keys;
    this.facts = facts;
    expected =
        facts == null
            ? StateHash.NONE
            : facts.get(FACT).flatMap(ReplayCheck::decode).orElse(StateHash.NONE);
    stored = expected;
    storedKeys = new StoredKeys(facts, expected.slot());
  }

  /** Makes a differing replay cause only a warning if the cluster is in development (rule RL12). */
  void relaxFor(ClusterId cluster) {
    isDevelopment = Development.isOf(cluster);
  }

  public static byte[] encode(StateHash hash) {
    ByteBuffer to = ByteBuffer.allocate(BYTES).put(FORMAT);
    return to.putLong(hash.slot()).putLong(hash.basis()).putLong(hash.hash()).array();
  }

  /** Returns empty if the bytes have another format. */
  public static Optional<StateHash> decode(byte[] bytes) {
    ByteBuffer from = ByteBuffer.wrap(bytes);
    return bytes.length == BYTES && from.get() == FORMAT
        ? Optional.of(new StateHash(from.getLong(), from.getLong(), from.getLong()))
        : Optional.empty();
  }

  /** Stores the hash of the majority for the next start, and returns whether it was new. */
  public boolean remember(StateHash agreed) {
    boolean isNew = agreed.slot() >= stored.slot() && !agreed.equals(stored);
    boolean showsState =
        Stream.of(HashPart.DIGEST, HashPart.RESULTS, HashPart.KEYS).anyMatch(it -> it.isIn(agreed));
    if (facts == null || !isNew || !showsState || contradiction != null) {
      return false;
    }
    stored = agreed;
    facts.put(FACT, encode(agreed));
    return true;
  }

  /** Stores this node's keys at the slot of the stored hash, once that hash has confirmed them. */
  public void rememberKeys() {
    keys.confirmedBy(stored).ifPresent(storedKeys::rememberAgreed);
  }

  /** Stores this node's values in the same way. */
  public void rememberValues(ValueComparison values) {
    values.confirmedBy(stored).ifPresent(storedKeys::rememberAgreed);
  }

  /** Stores the census at an orderly stop, unless this run has yet to pass its own check. */
  void rememberStop(KeyCensus last, ValueCensus values) {
    if (contradiction == null && last.slot() >= lastSlot()) {
      storedKeys.rememberStop(last, values);
    }
  }

  /** Returns the last slot at which anything is to be checked. */
  long lastSlot() {
    return Math.max(expected.slot(), storedKeys.lastSlot());
  }

  /** Called before a slot is applied. Other threads see that slot before it has been checked. */
  void beforeSlot(long slot) {
    if (slot == lastSlot()) {
      isChecking = true;
    }
  }

  /** Called when the last applied slot has had its checks. */
  void afterChecks() {
    if (isChecking) {
      isChecking = false;
    }
  }

  /** Returns whether a replay that has reached this slot is through all checks. */
  public boolean hasEndedAt(long slot) {
    return slot >= lastSlot() && !isChecking;
  }

  /** Returns whether a replay that has reached this slot has passed all checks. */
  public boolean hasPassedAt(long slot) {
    return hasEndedAt(slot) && contradiction == null;
  }

  StateHash expected() {
    return expected;
  }

  /** Returns the slot whose hash is to be checked. */
  public long slot() {
    return expected.slot();
  }

  /** Returns how the replay has failed the check, if the node goes on. Called by any thread. */
  public Optional<String> contradiction() {
    return Optional.ofNullable(contradiction);
  }

  /** Checks a hash of this node. */
  void check(StateHash own) throws StateMachineFailure {
    Set<HashPart> differing =
        HashPart.differing(
            OrderComparison.withoutOrder(own), OrderComparison.withoutOrder(expected));
    if (OrderComparison.differ(own, expected)) {
      otherOrder =
          "the replay of the log gives a state whose maps or sets have another order than before"
              + " the restart. If a new release has changed that order on purpose, a command and a snapshot end this warning. "
              + ORDER_ADVICE;
      LOG.warn("{}", otherOrder);
    }
    if (HashPart.DIGEST.isComparable(own, expected)) {
      differing.remove(HashPart.RESULTS);
    }
    if (differing.isEmpty() || differing.contains(HashPart.COMMANDS)) { // an accepted skip
      return;
    }
    contradict(
        own.slot(),
        "it differs from what the cluster had in "
            + differing.stream().map(HashPart::text).collect(Collectors.joining(" and ")),
        differing);
  }

  /**
   * Checks the results of a state with tables, even if its digest is equal. The replay has stored
   * them again for the idempotency keys, and no digest covers those.
   */
  void checkResults(StateHash own) throws StateMachineFailure {
    Set<HashPart> results = EnumSet.of(HashPart.RESULTS);
    if (!isDevelopment && HashPart.differing(own, expected).equals(results)) {
      contradict(own.slot(), "it differs from what the cluster had in the results", results);
    }
  }

  /** Returns whether the keys of the tables after a slot are to be checked. */
  boolean expectsKeysOf(long slot) {
    return storedKeys.expects(slot);
  }

  /** Checks the keys of the tables, which can name the table that differs (rule RL4). */
  void check(KeyCensus own) throws StateMachineFailure {
    Optional<String> difference = storedKeys.differenceIn(own, keys.discarded());
    if (difference.isPresent()) {
      contradict(own.slot(), difference.get(), EnumSet.of(HashPart.KEYS));
    }
  }

  /** Checks the values of each table whose form this release has not changed (rule RL4). */
  void checkValues(ValueCensus own) throws StateMachineFailure {
    Optional<String> tables = storedKeys.differenceIn(own);
    if (tables.isPresent() && contradiction == null) {
      contradict(
          own.slot(),
          "it differs from what the cluster had in the digest, with other values in "
              + tables.get(),
          EnumSet.of(HashPart.DIGEST));
    }
  }

  private void contradict(long slot, String difference, Set<HashPart> parts)
      throws StateMachineFailure {
    if (isDevelopment) {
      contradiction = Development.otherReplay(slot, difference);
      LOG.warn("{}", contradiction);
      return;
    }
    String problem =
        "the replay of the log gives another state: at slot "
            + slot
            + " "
            + difference
            + ", so acknowledged commands have another effect now. Go back to the previous"
            + " release, whose data is intact, and repair the new one: "
            + HashPart.adviceOn(parts)
            + ". If the release is the same, apply() or restore() is not deterministic, or digest()"
            + " differs between processes, as the hashCode() of an enum does: correct it, and raise"
            + " digestOnlyVersion()."
            + (slot > expected.slot() ? AFTER_A_ROLLBACK : "")
            + " As a last resort, you can accept the new state. That changes the effect of commands"
            + " whose results clients have already received. To do so, stop all members, copy their"
            + " data directories to a safe place, and delete the file fact-agreed in each; see"
            + " docs/operate/runbook.md#errors-that-stop-a-node";
    contradiction = problem;
    throw new StateMachineFailure(problem, null);
  }

  /**
   * Returns the warning of a node that goes on with another state. Called by any thread.
   *
   * @param snapshotSlot the slot of the newest snapshot, before which nothing is replayed again
   */
  public Optional<NodeWarning> warning(long snapshotSlot) {
    return Optional.ofNullable(contradiction)
        .or(() -> Optional.ofNullable(snapshotSlot > expected.slot() ? null : otherOrder))
        .map(it -> NodeWarning.of(NodeWarning.UNSAFE_STATE, it));
  }
}
