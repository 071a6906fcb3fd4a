package io.github.multipaxos.testkit.replay;

import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.apply.ReplayCheck;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.hash.StateHashes;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.epoch.OrderComparison;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares a replay with the last hash on which a majority has agreed. It finds each difference for
 * which a member would stop (rule L10), and says why nothing is compared. If the digests are not
 * comparable, a snapshot that the replay has passed takes their place (rule RL6).
 */
public final class HashCheck {

  /**
   * The result of the comparison.
   *
   * @param isCompared whether the hash proves a match or a difference
   * @param detail says what was compared, or why nothing was
   * @param commands how many of the replayed commands came before the compared state
   */
  public record Verdict(boolean isCompared, boolean differs, String detail, long commands) {

    static Verdict open(String why) {
      return new Verdict(false, false, why, 0);
    }
  }

  private final StoredData data;
  private final ReplicatedState<?, ?> state;
  private final StateHashes hashes;
  private final LongSupplier commands;
  private final StateHash agreed;
  private long sampleSlot = -1;
  private long commandsInSample;
  private @Nullable Verdict verdict;
  private boolean lacksDigests;
  private @Nullable Verdict ofSnapshot;

  HashCheck(
      StoredData data, ReplicatedState<?, ?> state, StateHashes hashes, LongSupplier commands) {
    this.data = data;
    this.state = state;
    this.hashes = hashes;
    this.commands = commands;
    agreed = data.fact("agreed").flatMap(ReplayCheck::decode).orElse(StateHash.NONE);
    state.guards().comparisons().awaitHash(agreed);
  }

  /** Called after the restore, and after each slot. */
  void afterSlot() throws StateMachineFailure {
    long slot = state.slot();
    if (agreed.slot() == 0 || slot > agreed.slot()) {
      return;
    }
    boolean isSample = hashes.namesSample(agreed, slot);
    if (isSample || slot == agreed.slot()) {
      state.prepareHash(/* isWanted= */ true, /* mayTakeTime= */ true);
    }
    if (isSample) {
      sampleSlot = slot;
      commandsInSample = commands.getAsLong();
    }
    if (slot == agreed.slot()) {
      verdict = state.hashed(/* isWanted= */ true).map(this::compare).orElse(null);
    }
  }

  /** Returns the parts for which a member would stop. */
  static Set<HashPart> differing(StateHash own, StateHash other) {
    return HashPart.differing(
        OrderComparison.withoutOrder(own), OrderComparison.withoutOrder(other));
  }

  /** Returns whether members with these two hashes would stop because of their results. */
  public static boolean resultsDiffer(StateHash own, StateHash other) {
    return differing(own, other).contains(HashPart.RESULTS);
  }

  /** Returns what a member would advise, if it would stop because of these two hashes. */
  public static Optional<String> adviceOn(StateHash own, StateHash other) {
    return Optional.of(differing(own, other)).filter(it -> !it.isEmpty()).map(HashPart::adviceOn);
  }

  /** Returns whether members with these two hashes would compare their results. */
  public static boolean comparesResults(StateHash own, StateHash other) {
    return HashPart.RESULTS.isComparable(own, other);
  }

  /** Notes how the present state differs from the snapshot of its slot, if it does. */
  void onSnapshot(Optional<String> difference) {
    String snapshot = " the snapshot of slot " + state.slot();
    ofSnapshot =
        new Verdict(
            true,
            difference.isPresent(),
            difference
                .map(it -> "the state is not that of" + snapshot + ": " + it)
                .orElse("the digests are not comparable, but the state is that of" + snapshot),
            commands.getAsLong());
  }

  private Verdict compare(StateHash own) {
    Set<HashPart> differing = differing(own, agreed);
    if (differing.contains(HashPart.COMMANDS)) {
      return Verdict.open(
          "the cluster has applied or skipped other commands than this member shows");
    } else if (!differing.isEmpty()) { // Each part stops a member (rule RL6).
      return difference(
          differing.equals(Set.of(HashPart.RESULTS))
              ? "the results of commands are"
              : "the state is");
    } else if (!HashPart.DIGEST.isComparable(own, agreed)) {
      lacksDigests = true;
      return Verdict.open(
          whyNoDigests()
              + (HashPart.RESULTS.isComparable(own, agreed)
                  ? ". The results of the last commands before it are the same"
                  : ""));
    }
    boolean isSample = state.guards().comparisons().isDigestSampled();
    StringBuilder detail = new StringBuilder("the state is the same after slot ");
    detail.append(isSample ? sampleSlot : agreed.slot());
    if (OrderComparison.differ(own, agreed)) {
      detail.append(". Its maps or sets have another order. ").append(ReplayCheck.ORDER_ADVICE);
    }
    return new Verdict(
        true, false, detail.toString(), isSample ? commandsInSample : commands.getAsLong());
  }

  private Verdict difference(String what) {
    String detail = what + " not the same at slot " + agreed.slot();
    return new Verdict(true, true, detail, commands.getAsLong());
  }

  private String whyNoDigests() {
    if (!HashPart.DIGEST.isIn(agreed)) {
      return "the hash of slot " + agreed.slot() + " has no digest of the state";
    }
    return "this release computes no digest like that in the hash of slot "
        + agreed.slot()
        + (state.guards().comparisons().isDigestSampled()
            ? ". That is a sample from before the replay, or the release"
            : ". It")
        + " has another digestVersion() or other types in its state";
  }

  Verdict verdict() {
    if (lacksDigests && ofSnapshot != null) {
      return ofSnapshot;
    }
    return verdict != null ? verdict : Verdict.open(whyNotReached());
  }

  private String whyNotReached() {
    if (data.backup().isPresent()) {
      return "a backup has neither a log nor an agreed hash";
    } else if (agreed.slot() > 0) {
      return "the hash is of slot "
          + agreed.slot()
          + (agreed.slot() > state.slot()
              ? ", which the replay has not reached"
              : ", and the replay has begun after it");
    }
    return "the directory has no agreed hash in a file fact-agreed";
  }
}
