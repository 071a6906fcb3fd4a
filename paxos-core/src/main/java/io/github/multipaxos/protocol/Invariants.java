package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.proposer.Leadership;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.protocol.step.StorageTask;
import java.util.Optional;

/**
 * Checks this node's safety invariants after every step. They must hold regardless of what the
 * peers send. The checks also run in production, because each costs only a few comparisons. A node
 * that violates an invariant stops before it sends any message of that step.
 */
final class Invariants {

  private final NodeId self;
  private Ballot promised = Ballot.NONE;
  private Ballot lastLed = Ballot.NONE;
  private long chosenThrough;
  private long nextSlot;
  private boolean hasChecked;

  Invariants(NodeId self) {
    this.self = self;
  }

  /**
   * Checks all invariants, some of which compare the current state with that of the previous step.
   */
  void check(ProtocolCore core, Effects effects) {
    promiseNeverDecreases(core);
    votesAreWithinThePromise(core);
    if (!effects.vows().isEmpty()) {
      vowsAreWithinThePromise(core, effects);
    }
    prefixGrowsWithoutGaps(core, effects);
    Optional<Leadership> leadership = core.leadership();
    if (leadership.isPresent()) {
      leaderIsAllowedToLead(core, leadership.get());
    }
    hasChecked = true;
  }

  /** Checks that the promised ballot never decreases (rule A1). */
  private void promiseNeverDecreases(ProtocolCore core) {
    require(!core.promised().isBelow(promised), "the promised ballot decreased from %s", promised);
    promised = core.promised();
  }

  /**
   * Checks that no vote has a higher ballot than the promised one (rule A2). Only the vote in the
   * highest slot is inspected, so that the check stays cheap.
   */
  private void votesAreWithinThePromise(ProtocolCore core) {
    long last = core.votes().last();
    Ballot ballot = core.votes().ballot(last);
    boolean isWithin = ballot == null || !ballot.isAbove(promised);
    require(isWithin, "the vote in slot %s is above the promise", last);
  }

  /**
   * Checks that no outgoing {@code Promise} or {@code Accepted} has a ballot above the promised one
   * (rules A1 and A2).
   */
  private void vowsAreWithinThePromise(ProtocolCore core, Effects effects) {
    for (Envelope<Vow> vow : effects.vows()) {
      if (vow.message() instanceof Promise promise) {
        require(
            !promise.ballot().isAbove(promised),
            "sends a Promise for ballot %s, above the promised one",
            promise.ballot());
      } else if (vow.message() instanceof Accepted accepted) {
        require(
            !accepted.ballot().isAbove(promised),
            "sends an Accepted for ballot %s, above the promised one",
            accepted.ballot());
      }
    }
  }

  /** Checks that committed decrees are delivered in slot order, without gaps (rule L2). */
  private void prefixGrowsWithoutGaps(ProtocolCore core, Effects effects) {
    if (hasChecked && !(effects.chosen().isEmpty() && effects.storageTasks().isEmpty())) {
      boolean hasResumed = false;
      for (StorageTask task : effects.storageTasks()) {
        hasResumed |= task instanceof StorageTask.Resume;
        if (task instanceof StorageTask.Install install) { // replaces the decrees up to its slot
          require(!hasResumed, "resumes from the log before it installs %s", install.snapshot());
          chosenThrough = Math.max(chosenThrough, install.snapshot().slot());
        }
      }
      for (Effects.ChosenDecree chosen : effects.chosen()) {
        resume(effects);
        chosenThrough++;
        require(chosen.slot() == chosenThrough, "slot %s is delivered out of order", chosen.slot());
      }
      resume(effects);
    }
    require(
        !hasChecked || core.chosenThrough() == chosenThrough,
        "the chosen prefix is %s, which does not match the delivered decrees",
        core.chosenThrough());
    chosenThrough = core.chosenThrough();
  }

  /**
   * Exempts slots that are applied directly from the log from the check for gaps, because they do
   * not appear in {@link Effects#chosen} (rule L11).
   */
  private void resume(Effects effects) {
    for (StorageTask task : effects.storageTasks()) {
      if (task instanceof StorageTask.Resume held && held.firstSlot() == chosenThrough + 1) {
        chosenThrough = held.throughSlot();
      }
    }
  }

  /**
   * Checks that a leader leads in a ballot of its own, that it has promised no higher ballot, and
   * that it uses no slot twice (rules P1, P6 and P10).
   */
  private void leaderIsAllowedToLead(ProtocolCore core, Leadership leadership) {
    Ballot ballot = leadership.ballot();
    require(ballot.node().equals(self), "leads in %s of another node", ballot);
    require(ballot.equals(promised), "leads in %s after promising another", ballot);
    require(!ballot.isBelow(lastLed), "leads in %s after a higher ballot", ballot);
    if (ballot.equals(lastLed)) {
      require(
          leadership.nextSlot() >= nextSlot,
          "the next slot decreased to %s",
          leadership.nextSlot());
    }
    require(
        leadership.nextSlot() > core.chosenThrough(),
        "the next slot %s is already chosen",
        leadership.nextSlot());
    lastLed = ballot;
    nextSlot = leadership.nextSlot();
  }

  /** Boxes the slot only if the check fails. */
  private void require(boolean holds, String detail, long slot) {
    if (!holds) {
      require(false, detail, Long.valueOf(slot));
    }
  }

  private void require(boolean holds, String detail, Object value) {
    if (!holds) {
      throw new SafetyViolation(
          "node " + self + ": " + String.format(detail, value) + "; promised " + promised);
    }
  }
}
