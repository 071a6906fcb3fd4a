package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.DivergenceDetector;
import io.github.multipaxos.protocol.epoch.VoterClocks;
import io.github.multipaxos.protocol.epoch.VotingRight;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Notice.StepsDown.Cause;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The proposer role of Paxos: campaigns for leadership, and proposes decrees while this node leads.
 * It is always in one of four states: {@link Follower}, {@link PreVote}, {@link Preparation} or
 * {@link Leadership}. This class handles the transitions; each state class implements the behaviour
 * in its state.
 */
public final class Proposer {

  /** The time for phase 1 doubles at most so often (rule P2). */
  private static final int MAX_DOUBLINGS = 4;

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final DivergenceDetector states;
  private final VotingRight votingRight;
  private final VoterClocks clocks;
  private final CurrentEpoch epoch;
  private ProposerState state = Follower.INSTANCE;
  private Ballot highestSeen = Ballot.NONE;
  private long attempts;

  /** The ballot of the last phase 1 that has timed out, until a late promise for it arrives. */
  private Ballot unanswered = Ballot.NONE;

  private int doublings;

  public Proposer(
      ProtocolConfig config,
      Outbox outbox,
      DivergenceDetector states,
      VotingRight votingRight,
      VoterClocks clocks,
      CurrentEpoch epoch) {
    this.epoch = epoch;
    this.states = states;
    this.config = config;
    this.outbox = outbox;
    this.votingRight = votingRight;
    this.clocks = clocks;
  }

  public ProposerState state() {
    return state;
  }

  public Role role() {
    if (state instanceof Leadership) {
      return Role.LEADER;
    }
    // Most restarts are those of one follower, which is about to hear its leader, and most
    // silences concern only one link.
    boolean isAsking =
        state instanceof PreVote it
            && (it.cause() == PreVoteCause.RESTART || it.cause() == PreVoteCause.LEADER_SILENT);
    return state instanceof Follower || isAsking ? Role.FOLLOWER : Role.CANDIDATE;
  }

  /** Reports that some node leads, so that the next phase 1 has the usual time (rule P2). */
  public void onLeaderKnown() {
    doublings = 0;
    unanswered = Ballot.NONE;
  }

  /** Returns whether this node runs a pre-vote before its election timeout (rules E9 and E10). */
  public boolean isAskingEarly() {
    return state instanceof PreVote preVote && preVote.cause() != PreVoteCause.TIMEOUT;
  }

  public Optional<Leadership> leadership() {
    return state instanceof Leadership leadership ? Optional.of(leadership) : Optional.empty();
  }

  /** Returns this node's ballot if it leads or runs phase 1; otherwise empty. */
  public Optional<Ballot> ballot() {
    if (state instanceof Leadership leadership) {
      return Optional.of(leadership.ballot());
    }
    if (state instanceof Preparation preparation) {
      return Optional.of(preparation.ballot());
    }
    return Optional.empty();
  }

  /**
   * Starts a pre-vote, which does not raise any node's promised ballot (rule E1). Does nothing
   * while this node may not vote (rule N4).
   */
  public void startPreVote(PreVoteCause cause, Ballot promised, long tick) {
    if (!votingRight.mayCampaign(promised)) {
      return;
    }
    Ballot ballot = nextBallot(promised);
    PreVote preVote = new PreVote(config, ballot, ++attempts, cause, tick);
    state = preVote;
    outbox.notice(new Notice.AsksForPreVotes(ballot));
    for (NodeId voter : config.membership().voters()) {
      if (!voter.equals(config.self())) {
        outbox.send(voter, preVote.request());
      }
    }
  }

  /** Returns whether a prepare quorum has granted the pre-vote. */
  public boolean isSupported() {
    return state instanceof PreVote preVote && preVote.isSupported();
  }

  /**
   * Starts phase 1 with a ballot that was never used before (rule P1). This node's own acceptor
   * durably promises the ballot before any {@code Prepare} is sent to a peer.
   */
  public void campaign(Ballot promised, long chosenThrough, long tick) {
    startPhaseOne(Ballot.NONE, promised, chosenThrough, tick);
  }

  /**
   * Starts phase 1 with a new ballot. In a leadership transfer, {@code released} is the ballot of
   * the old leader, which has revoked its lease (rule R7). Does nothing if this node may not lead
   * (rule M9).
   */
  public void startPhaseOne(Ballot released, Ballot promised, long chosenThrough, long tick) {
    if (!votingRight.mayCampaign(promised)) {
      return;
    }
    Ballot ballot = nextBallot(promised);
    Prepare prepare = new Prepare(ballot, chosenThrough + 1, released);
    Preparation preparation = new Preparation(config, prepare, doublings, tick);
    state = preparation;
    outbox.notice(new Notice.Campaigns(ballot));
    outbox.deliverToSelf(preparation.prepare());
    for (NodeId voter : config.membership().voters()) {
      if (!voter.equals(config.self())) {
        outbox.vow(voter, preparation.prepare());
      }
    }
  }

  private Ballot nextBallot(Ballot promised) {
    Ballot highest = promised.isBelow(highestSeen) ? highestSeen : promised;
    return highest.next(config.self());
  }

  /**
   * Remembers a ballot of another node, so that the next ballot of this node is higher (rule P1).
   */
  public void onBallotSeen(Ballot ballot) {
    if (highestSeen.isBelow(ballot)) {
      highestSeen = ballot;
    }
  }

  public void onPreVoteResponse(NodeId from, PreVoteResponse answer) {
    onBallotSeen(answer.promised());
    if (state instanceof PreVote preVote) {
      preVote.onPreVoteResponse(from, answer);
      if (isAskingEarly() && !preVote.request().ballot().isAbove(answer.promised())) {
        state = Follower.INSTANCE; // the next tick asks for a higher ballot
      }
    }
  }

  /** Handles one part (page) of a promise, and requests the next part if there is one (rule P2). */
  public void onPromise(NodeId from, Promise promise, long tick) {
    if (state instanceof Preparation preparation && preparation.ballot().equals(promise.ballot())) {
      clocks.onReading(from, promise.clockMillis());
      if (preparation.onPromise(from, promise, tick)) {
        sendPrepare(preparation, from);
      }
    } else if (promise.ballot().equals(unanswered)) { // the attempt was too short for these disks
      unanswered = Ballot.NONE;
      doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
    }
  }

  private void sendPrepare(Preparation preparation, NodeId voter) {
    if (voter.equals(config.self())) {
      outbox.deliverToSelf(preparation.prepareFor(voter));
    } else {
      outbox.vow(voter, preparation.prepareFor(voter));
    }
  }

  /**
   * Returns whether this node is a candidate that still waits for a quorum of promises, or for the
   * pages of one (rule E2).
   */
  public boolean isAwaitingPromises(long tick) {
    return state instanceof Preparation preparation
        && (!preparation.hasQuorum() || preparation.isReceivingPages(tick));
  }

  /**
   * Returns the phase 1 state of a lagging candidate, which has a quorum of promises but must fetch
   * committed entries before it can lead (rule P5); empty in all other cases.
   */
  public Optional<Preparation> candidateBehind(long chosenThrough) {
    if (state instanceof Preparation preparation
        && preparation.isPromised(chosenThrough)
        && preparation.chosenThrough() > chosenThrough) {
      if (preparation.shouldReportAwaiting()) {
        outbox.notice(new Notice.AwaitsDecrees(preparation.ballot(), preparation.chosenThrough()));
      }
      return Optional.of(preparation);
    }
    return Optional.empty();
  }

  /**
   * Becomes the leader if a quorum has promised and this node has all entries that the promises
   * report as committed. Returns whether it became the leader.
   */
  public boolean leadIfPromised(long chosenThrough, long tick) {
    if (!(state instanceof Preparation preparation)
        || !preparation.isPromised(chosenThrough)
        || candidateBehind(chosenThrough).isPresent()) {
      return false;
    }
    Leadership leadership =
        new Leadership(
            config,
            outbox,
            states,
            preparation.ballot(),
            chosenThrough + 1,
            epoch,
            votingRight::withholdsVersions,
            tick);
    state = leadership;
    onLeaderKnown();
    clocks.lead();
    leadership.recover(preparation.votesToRecover(), tick);
    return true;
  }

  /** Counts a vote, and returns the decree if this vote makes it chosen; otherwise null. */
  public @Nullable Decree onAccepted(NodeId from, Accepted accepted, long tick) {
    return state instanceof Leadership leadership && leadership.ballot().equals(accepted.ballot())
        ? leadership.onVote(from, accepted.slot(), tick)
        : null;
  }

  public void onReadIndexRequest(
      NodeId from, ReadIndexRequest request, long chosenThrough, long tick) {
    leadership().ifPresent(it -> it.onReadIndexRequest(from, request, chosenThrough, tick));
  }

  /** Returns the lease, if this node holds one and may serve reads locally (rule R8). */
  public Optional<Lease> lease(long chosenThrough, long tick) {
    return leadership().filter(it -> it.isLeased(chosenThrough, tick)).map(Leadership::lease);
  }

  public void onHeartbeatAck(NodeId from, HeartbeatAck ack, long chosenThrough, long tick) {
    if (state instanceof Leadership leadership && leadership.ballot().equals(ack.ballot())) {
      clocks.onReading(from, ack.clockMillis());
      clocks.compare();
      leadership.onHeartbeatAck(from, ack, chosenThrough, tick);
    }
  }

  /**
   * Returns whether a nack ends this node's leadership or campaign (rule P10). A nack counts only
   * if it rejects this node's current ballot and reports a higher promised ballot.
   */
  public boolean isDeposedBy(Nack nack) {
    onBallotSeen(nack.promised());
    return ballot()
        .filter(mine -> mine.equals(nack.rejected()) && mine.isBelow(nack.promised()))
        .isPresent();
  }

  /**
   * Stops leading or campaigning, so that this node sends no further requests in its ballot (rule
   * P10).
   */
  public void stepDown(Cause cause, String reason) {
    if (cause == Cause.UNANSWERED) {
      unanswered = ballot().orElse(unanswered);
    }
    int openSlots = leadership().map(Leadership::openSlots).orElse(0);
    ballot().ifPresent(mine -> outbox.notice(new Notice.StepsDown(mine, openSlots, cause, reason)));
    state = Follower.INSTANCE;
  }

  /**
   * Retransmits the prepare or pre-vote request, after a timeout, to the voters that have not
   * granted it (rule P11).
   */
  public void retransmit(long chosenThrough, long tick) {
    if (state instanceof Preparation preparation
        && preparation.isDue(tick, config.timing().retransmitTicks())) {
      resendPrepares(preparation, chosenThrough);
    } else if (state instanceof PreVote preVote && preVote.isDue(tick)) {
      for (NodeId voter : config.membership().voters()) {
        if (!preVote.isSupportedBy(voter)) {
          outbox.send(voter, preVote.request());
        }
      }
    }
  }

  private void resendPrepares(Preparation preparation, long chosenThrough) {
    // Not reported earlier, because the missing promise may have been in flight.
    preparation.faultToReport(chosenThrough).ifPresent(outbox::notice);
    for (NodeId voter : preparation.missing()) {
      sendPrepare(preparation, voter); // also this node: it may have been unable to read its votes
    }
  }

  /** Waits longer for answers, because this node could not read any for so long (rule E11). */
  public void onHeldUp(long ticks) {
    if (state instanceof Leadership leadership) {
      leadership.onHeldUp(ticks);
    } else if (state instanceof Preparation preparation) {
      preparation.onHeldUp(ticks);
    } else if (state instanceof PreVote preVote) {
      preVote.onHeldUp(ticks);
    }
  }

  /** Returns whether the pre-vote or phase 1 has timed out. */
  public boolean hasFailed(long tick) {
    return (state instanceof PreVote preVote && preVote.isExpired(tick))
        || (state instanceof Preparation preparation && preparation.isExpired(tick));
  }
}
