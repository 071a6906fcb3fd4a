package io.github.multipaxos.replica.run;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.codec.cbor.StateExaminer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what the checks of the state have found, each until a later check of the same kind finds
 * nothing. Thread-safe.
 */
public final class StateWarnings {

  private static final String WAY_OUT =
      ". The way out is a TableMachine, whose tables a restart does not change"
          + " (docs/use/record-machine.md#move-to-tables)";

  /** What the objects of the live state have that no snapshot keeps; empty if nothing. */
  private String hazard = "";

  /** What they had when the snapshot was taken from which this replica is restored. */
  private String hazardBeforeRestore = "";

  private @Nullable NodeWarning readBack;
  private final Consumer<String> log;

  /** Creates an instance that logs each warning when it begins. */
  public StateWarnings(Consumer<String> log) {
    this.log = log;
  }

  /** Describes a part of the state that a restored replica is known to have in another way. */
  public static <S> Optional<String> hazardIn(CborState<S> type, S state) {
    return type.unordered(state, Long.MAX_VALUE)
        .map(
            path ->
                path
                    + " has an order that a restarted replica does not share, so replicas differ if"
                    + " apply() iterates over it. Create it as a plain LinkedHashMap or"
                    + " LinkedHashSet, or declare it as sorted. A restart also makes a cache, or a"
                    + " queue that is bounded or LIFO, a plain collection: do their work in apply()")
        .or(
            () ->
                type.shared(state, Long.MAX_VALUE)
                    .map(
                        path ->
                            path
                                + " is the same object as another part of the state, but a restarted"
                                + " replica has two, so replicas differ if apply() changes it. Store"
                                + " it once and refer to it by a key, or store copies"));
  }

  /** Looks for what only the live objects can show: their order, eviction and sharing. */
  public <S> void checkLive(CborState<S> type, S state) {
    onHazard(
        hazardIn(type, state)
            .or(
                () ->
                    type.view(state, Long.MAX_VALUE)
                        .map(
                            path ->
                                path
                                    + " is a view of another collection, but a restarted replica has"
                                    + " a copy, so replicas differ if apply() changes one of the two."
                                    + " Store a copy"))
            .or(
                () ->
                    StateExaminer.sharedArrayIn(type, state)
                        .map(
                            path ->
                                path
                                    + " is the same object as another part of the state, but a restarted replica has two,"
                                    + " so replicas differ if apply() changes it. Store it once, store copies, or use an"
                                    + " immutable type such as Bytes"))
            .orElse(""));
  }

  private synchronized void onHazard(String found) {
    if (!found.isEmpty() && !found.equals(hazard)) {
      log.accept(found + WAY_OUT);
    }
    hazard = found;
  }

  /** Notes that the state was read back, and what that has found. */
  public void onReadBack(Optional<String> found) {
    setReadBack(
        found.map(it -> NodeWarning.of(NodeWarning.UNSAFE_STATE, it + WAY_OUT)).orElse(null));
  }

  public void onUnrestorable(Throwable cause) {
    boolean isOfCodec = cause instanceof IllegalArgumentException;
    setReadBack(
        NodeWarning.of(
            NodeWarning.SNAPSHOT_FAILED,
            "no snapshot or backup can be taken, so the log grows: "
                + (isOfCodec ? cause.getMessage() : cause.toString())
                + WAY_OUT));
  }

  private synchronized void setReadBack(@Nullable NodeWarning found) {
    if (found != null && (readBack == null || !Objects.equals(found.code(), readBack.code()))) {
      log.accept(found.message());
    }
    readBack = found;
  }

  synchronized String hazard() {
    return hazard;
  }

  /**
   * The new snapshot takes the place of the one that was restored, and of what that has recorded.
   */
  synchronized void onSnapshotWritten() {
    hazardBeforeRestore = "";
    if (readBack != null && readBack.code().equals(NodeWarning.SNAPSHOT_FAILED)) {
      readBack = null;
    }
  }

  /** A restore removes the hazard from the objects, but not from the code that has made them. */
  synchronized void onRestored(String recorded) {
    hazardBeforeRestore = recorded;
    if (!recorded.isEmpty()) {
      log.accept(restored());
    }
  }

  private String restored() {
    return "this replica has restored a snapshot, and may now behave differently. When the"
        + " snapshot was taken, "
        + hazardBeforeRestore
        + WAY_OUT
        + ". Once the program and the state are corrected, a new snapshot ends this warning";
  }

  public synchronized List<NodeWarning> all() {
    List<NodeWarning> all = new ArrayList<>();
    if (!hazard.isEmpty() || !hazardBeforeRestore.isEmpty()) {
      all.add(
          NodeWarning.of(
              NodeWarning.UNSAFE_STATE, hazard.isEmpty() ? restored() : hazard + WAY_OUT));
    }
    // One cause, such as a HashSet that a constructor makes, may show in both checks.
    if (readBack != null && (all.isEmpty() || !readBack.code().equals(NodeWarning.UNSAFE_STATE))) {
      all.add(readBack);
    }
    return all;
  }
}
