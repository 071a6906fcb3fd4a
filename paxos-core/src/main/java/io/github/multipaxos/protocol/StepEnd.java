package io.github.multipaxos.protocol;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.catchup.RetainedLog;
import io.github.multipaxos.protocol.election.Elections;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.Founding;
import io.github.multipaxos.protocol.proposer.Leadership;
import io.github.multipaxos.protocol.proposer.Proposer;
import io.github.multipaxos.protocol.requests.ClientRequests;
import io.github.multipaxos.protocol.slots.Acceptor;
import io.github.multipaxos.protocol.slots.Learner;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Effects;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Does the work that is due once in a step, after all its events, so that they share batches,
 * heartbeat rounds and writes. Each stage says why it stands where it does. Has no state of its
 * own.
 */
final class StepEnd {

  private final NodeId self;
  private final Clock clock;
  private final CurrentEpoch epoch;
  private final Acceptor acceptor;
  private final Learner learner;
  private final RetainedLog retainedLog;
  private final ClientRequests clients;
  private final Founding founding;
  private final Supplier<EpochRoles> roles; // of the current epoch
  private final Runnable deliverLocal; // handles the messages that this node has sent to itself

  StepEnd(
      NodeId self,
      Clock clock,
      CurrentEpoch epoch,
      Acceptor acceptor,
      Learner learner,
      RetainedLog retainedLog,
      ClientRequests clients,
      Founding founding,
      Supplier<EpochRoles> roles,
      Runnable deliverLocal) {
    this.self = self;
    this.clock = clock;
    this.epoch = epoch;
    this.acceptor = acceptor;
    this.learner = learner;
    this.retainedLog = retainedLog;
    this.clients = clients;
    this.founding = founding;
    this.roles = roles;
    this.deliverLocal = deliverLocal;
  }

  /** Runs the stages in order. */
  void run() {
    startPhase1();
    finishPhase1();
    List<Effects.ChosenDecree> chosen = deliverChosen();
    if (founding.isUnderWay()) {
      continueFounding(chosen);
    }
    evictChosenVotes();
    Ballot leader = elections().leader();
    if (!founding.isUnderWay()) { // until then the requests of this node's callers wait (rule M12)
      releaseLeasedReads();
      requestReadIndex(leader);
      submitCommands(leader);
    }
    confirmReads();
    resumeWaitingRequests(leader);
    requestMissingDecrees();
    announceCommitIndex();
    persistCommitIndex();
  }

  /**
   * Follows the events, because a leader that is heard later in the step cancels the pre-vote.
   * Precedes the stages that serve clients, which must see the role and promise of the new
   * candidate.
   */
  private void startPhase1() {
    elections().campaignIfSupported(acceptor.promised(), learner.chosenThrough());
    deliverLocal.run();
  }

  /**
   * Precedes the stages that serve clients, so that a new leader serves them in this step, and the
   * request for missing decrees, because a candidate that is behind says what it needs (rule P5).
   */
  private void finishPhase1() {
    proposer().candidateBehind(learner.chosenThrough()).ifPresent(retainedLog::onCandidateBehind);
    boolean isBehindItself = learner.chosenThrough() < learner.settledThrough(); // rule L11
    if (!isBehindItself && elections().leadIfPromised(learner.chosenThrough())) {
      deliverLocal.run();
      learner.ahead().forEach(elections()::onChosenElsewhere); // P12: known before it led
    }
  }

  /**
   * Precedes {@link #submitCommands} and {@link #resumeWaitingRequests}, which would otherwise send
   * commands again that are already chosen (rules C2 and C4).
   */
  private List<Effects.ChosenDecree> deliverChosen() {
    List<Effects.ChosenDecree> chosen = learner.takeChosen();
    clients.onChosen(chosen);
    return chosen;
  }

  /**
   * Follows {@link #deliverChosen}, so that a new leader proposes the upgrade in the step in which
   * its barrier is chosen (rule M12).
   */
  private void continueFounding(List<Effects.ChosenDecree> chosen) {
    long through = learner.chosenThrough();
    founding.onChosen(chosen, through);
    founding.onLeader(elections().leader(), clock.tick());
    Leadership leadership = proposer().leadership().orElse(null);
    if (leadership != null && leadership.isIdle(through)) {
      founding
          .onIdle(clock.tick())
          .ifPresent(next -> leadership.found(next, through, clock.tick()));
    }
  }

  /**
   * Frees the votes that a quorum or catch-up has made chosen in this step. No later stage needs
   * them, so any place after the events will do.
   */
  private void evictChosenVotes() {
    acceptor.removeThrough(learner.chosenThrough());
  }

  /**
   * Precedes {@link #requestReadIndex}, which would take the waiting reads and make them wait for a
   * read index that the lease makes unnecessary (rule R8).
   */
  private void releaseLeasedReads() {
    proposer().lease(learner.chosenThrough(), clock.tick()).ifPresent(clients::release);
  }

  /**
   * Precedes {@link #confirmReads}: a leader asks itself, so its own reads join the heartbeat round
   * of this step.
   */
  private void requestReadIndex(Ballot leader) {
    clients.requestReadIndex(leader, clock.tick());
    deliverLocal.run();
  }

  /**
   * Proposes or forwards the waiting commands. Precedes {@link #announceCommitIndex}, because an
   * accept carries the commit index and saves that message.
   */
  private void submitCommands(Ballot leader) {
    Optional<Leadership> leadership = proposer().leadership();
    if (leadership.isPresent()) {
      clients.propose(
          leadership.get(), roles.get().clocks(), learner.chosenThrough(), clock.tick());
    } else if (!leader.equals(Ballot.NONE) && !leader.node().equals(self)) {
      clients.forward(leader, clock.tick());
    }
  }

  /**
   * Starts one heartbeat round for all read index requests of the step (rule R2). Then delivers
   * what the leader has sent to itself, here and in {@link #submitCommands}: its accepts and read
   * indexes.
   */
  private void confirmReads() {
    Optional<Leadership> leadership = proposer().leadership();
    if (leadership.isPresent()) {
      leadership.get().confirmReads(learner.chosenThrough(), clock.tick(), clock.monotonicMillis());
      deliverLocal.run();
    }
  }

  /**
   * Follows {@link #confirmReads}, so that a read whose index has just arrived runs in this step
   * (rule R3). Commands that it queues for a new leader are submitted in the next step (rule C4).
   */
  private void resumeWaitingRequests(Ballot leader) {
    clients.onPrefix(learner.chosenThrough(), leader, elections().barrierSlot());
  }

  /**
   * Follows the events and {@link #finishPhase1}, so that it asks once, and only for what is still
   * missing.
   */
  private void requestMissingDecrees() {
    retainedLog.requestMissing(hasLeader() || epoch.isOutsideCluster(learner.chosenThrough()));
  }

  /**
   * Follows the accepts and heartbeats of the step, and sends {@code Chosen} only if none of them
   * has carried the commit index.
   */
  private void announceCommitIndex() {
    proposer().leadership().ifPresent(it -> it.announce(learner.chosenThrough(), clock.tick()));
  }

  /**
   * Comes last, because the commit index is written for free if any earlier stage has written a
   * record, such as the vote of a leader for its own proposal.
   */
  private void persistCommitIndex() {
    learner.persistPrefixIfDue(clock.tick());
  }

  private boolean hasLeader() {
    return !elections().leader().equals(Ballot.NONE);
  }

  private Elections elections() {
    return roles.get().elections();
  }

  private Proposer proposer() {
    return roles.get().proposer();
  }
}
