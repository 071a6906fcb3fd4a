package io.github.multipaxos.protocol.election;

import io.github.multipaxos.collection.SortedSets;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.proposer.Follower;
import io.github.multipaxos.protocol.proposer.Leadership;
import io.github.multipaxos.protocol.proposer.PreVoteCause;
import io.github.multipaxos.protocol.proposer.Proposer;
import io.github.multipaxos.protocol.requests.ForwardedCommands;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Notice.StepsDown.Cause;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Decides when this node campaigns, when it steps down, and which leader it follows. Connects the
 * {@link Proposer}, which campaigns and leads, with the {@link ElectionTimer}, which knows when to
 * campaign. If two nodes believe that they lead at the same time, chosen decrees are not at risk.
 * Lease reads do require a single leader, which {@link LeaseGuard} ensures.
 */
public final class Elections {

  /** The silence of the peers must last through this many steps at least (rule E11). */
  private static final int STEPS_PER_TIMEOUT = 10;

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final Clock clock;
  private final Proposer proposer;
  private final ForwardedCommands forwardedCommands;
  private final ElectionTimer timer;
  private final EarlyElection early;
  private final LeaderSilence silence;
  private final LeaseGuard guard;
  private final LeaderPlacement placement;
  private final PreferredLeader preference;

  public Elections(
      ProtocolConfig config,
      Outbox outbox,
      Clock clock,
      Proposer proposer,
      ForwardedCommands forwardedCommands,
      LeaderSilence silence,
      long clusterId) {
    this.silence = silence;
    this.config = config;
    this.outbox = outbox;
    this.clock = clock;
    this.proposer = proposer;
    this.forwardedCommands = forwardedCommands;
    this.timer = new ElectionTimer(config, clock.tick());
    this.early = new EarlyElection(config, clusterId);
    this.guard = new LeaseGuard(config);
    this.placement = new LeaderPlacement(config);
    this.preference = new PreferredLeader(config);
  }

  /**
   * Returns the ballot of the leader, which may be this node itself; {@link Ballot#NONE} if no
   * leader is known.
   */
  public Ballot leader() {
    return timer.leader();
  }

  /** Returns the barrier, the slot of the no-op after the recovered slots; 0 while unknown. */
  public long barrierSlot() {
    return timer.barrierSlot();
  }

  /**
   * Follows the leader of {@code ballot}, from which a message has arrived. Does not follow it if
   * this node has promised a higher ballot or knows that the sender no longer leads.
   */
  public void onLeader(Ballot ballot, Ballot promised) {
    proposer.onBallotSeen(ballot); // rule P1: a heartbeat does not raise the promise
    if (ballot.isBelow(promised) || timer.isStale(ballot)) {
      return;
    }
    boolean isSelf = ballot.node().equals(config.self());
    if (!isSelf && !(proposer.state() instanceof Follower)) {
      stepDown("follows " + ballot);
    }
    early.cancel();
    proposer.onLeaderKnown();
    silence.onLeader(isSelf ? NodeId.NOBODY : ballot.node(), clock.tick());
    if (timer.onLeader(ballot, clock.tick()) && !isSelf) {
      outbox.notice(new Notice.Follows(ballot));
    }
  }

  /** Plans the pre-vote with which a cluster that starts as a whole elects at once (rule E10). */
  public void onRestart() {
    early.plan(PreVoteCause.RESTART, NodeId.NOBODY, clock.tick());
  }

  /**
   * Forgets the leader and plans a pre-vote, if the peer whose process seems to have ended is the
   * leader (rule E9). The guard stays, because the hint may be false.
   */
  public void onPeerGone(NodeId peer) {
    silence.onGone(peer);
    Ballot followed = timer.leader();
    if (!followed.equals(Ballot.NONE)
        && followed.node().equals(peer)
        && !peer.equals(config.self())) {
      outbox.notice(new Notice.LosesLeader(followed));
      timer.onLeaderGone();
      early.plan(PreVoteCause.LEADER_GONE, peer, clock.tick());
    }
  }

  /** Revokes the hint that the sender of a message has ended or frozen (rules E9 and E12). */
  public void onMessage(NodeId from, Ballot promised) {
    if (silence.onMessage(from, clock.tick())) {
      cancelEarly();
    }
    if (timer.isGone(from)) {
      cancelEarly();
      if (timer.revokeHint(promised, clock.tick())) {
        outbox.notice(new Notice.Follows(timer.leader()));
      }
    }
  }

  /** Ends the suspicion of a leader whose silence the links explain (rule E12). */
  public void onExcused(NodeId from) {
    if (silence.onExcused(from, clock.tick())) {
      cancelEarly();
    }
  }

  private void cancelEarly() {
    early.cancel();
    if (proposer.isAskingEarly()) {
      stepDown("leaves the election to others");
    }
  }

  /**
   * Records the slot of the barrier of the leader of {@code ballot}, if this node follows that
   * leader (rule C4).
   */
  public void onBarrier(Ballot ballot, long slot) {
    if (ballot.equals(timer.leader())) {
      timer.onBarrier(slot);
    }
  }

  /**
   * Returns the slot of the current leader's barrier; empty if the barrier is not committed yet, or
   * if the leader's ballot is not {@code ballot}.
   */
  public OptionalLong chosenBarrier(Ballot ballot, long chosenThrough) {
    long slot = timer.barrierSlot();
    boolean isChosen = slot > 0 && chosenThrough >= slot && ballot.equals(timer.leader());
    return isChosen ? OptionalLong.of(slot) : OptionalLong.empty();
  }

  /**
   * Abandons ballots below {@code promised}: stops leading or campaigning in a lower ballot, and
   * stops following the leader of a lower ballot (rule P10).
   */
  public void yieldTo(Ballot promised) {
    if (proposer.ballot().filter(mine -> mine.isBelow(promised)).isPresent()) {
      stepDown("promised " + promised);
    }
    Ballot followed = timer.leader();
    if (!followed.equals(Ballot.NONE) && followed.isBelow(promised)) {
      outbox.notice(new Notice.LosesLeader(followed));
      timer.loseLeader(clock.tick());
    }
  }

  /**
   * Steps down if a nack reports that a peer has promised a higher ballot (rule P10). A deposed
   * leader campaigns again soon, because no other node is likely to be campaigning; a candidate
   * backs off, because it has a rival.
   */
  public void onNack(Message.Nack nack) {
    boolean hasLed = proposer.leadership().isPresent();
    if (proposer.isDeposedBy(nack)) {
      stepDown("refused for " + nack.promised());
      if (hasLed) {
        timer.campaignSoon(clock.tick());
      } else {
        timer.backOff(clock.tick());
      }
    }
  }

  /**
   * Steps down if a peer reports a chosen decree that contradicts this leader's proposals (rule
   * P12). If this node stayed leader and announced the slot as committed, its followers would apply
   * its proposal instead of the chosen decree.
   */
  public void onChosenElsewhere(long slot, Decree decree) {
    if (proposer.leadership().filter(it -> it.isRefutedBy(slot, decree)).isPresent()) {
      stepDown("slot " + slot + " was chosen in a higher ballot");
    }
  }

  /**
   * Steps down if this node leads and has installed a peer's snapshot, because the decrees that
   * this leader lacked must have been chosen in higher ballots (rule P12).
   */
  public void onInstalled(long slot) {
    if (proposer.leadership().isPresent()) {
      stepDown("slots up to " + slot + " were chosen in higher ballots");
    }
  }

  /**
   * Stops following the leader if it has refused forwarded commands on the grounds that it no
   * longer leads.
   */
  public void onRefused(Refused refused) {
    if (refused.reason() != Refused.Cause.OVERLOADED) {
      Ballot followed = timer.leader();
      timer.onLeaderResigned(refused.ballot());
      if (!followed.equals(timer.leader())) {
        outbox.notice(new Notice.LosesLeader(followed));
      }
    }
  }

  /**
   * Called after this node has answered a prepare. Abandons lower ballots, and resets the election
   * timeout so that the candidate has time to win (rules P10 and E2). The candidate asks until it
   * has the whole promise or gives up, and each request resets the timeout again.
   */
  public void onPromised(Ballot promised, Message.Prepare prepare) {
    yieldTo(promised);
    guard.onPromised(promised, clock.tick());
    if (prepare.ballot().equals(promised)) {
      cancelEarly();
    }
    if (!promised.node().equals(config.self())) {
      timer.onPromised(promised, prepare.ballot().equals(promised), clock.tick());
    }
  }

  /**
   * Returns false if promising the ballot could violate the current leader's lease (rule R5). A
   * retransmitted prepare for the ballot that is already promised is always allowed.
   */
  public boolean mayPromise(NodeId from, Message.Prepare prepare, Ballot promised) {
    long tick = clock.tick();
    if (prepare.ballot().isAbove(promised) && guard.refuses(from, prepare.released(), tick)) {
      outbox.notice(new Notice.Guards(from, prepare.ballot(), guard.guarded(tick)));
      return false;
    }
    return true;
  }

  /** Acknowledges a heartbeat, which also renews the lease granted to the leader (rule R5). */
  public void acknowledge(
      NodeId from, Message.Heartbeat heartbeat, long chosenThrough, StateHash state) {
    Ballot ballot = heartbeat.ballot();
    long guardMillis = guard.onLeader(ballot, clock.tick());
    outbox.send(
        from,
        new Message.HeartbeatAck(
            ballot, heartbeat.round(), chosenThrough, guardMillis, state, clock.wallMillis()));
  }

  /**
   * Stops leading or campaigning in favour of another ballot or epoch. If this node was leading, it
   * also refuses the forwarded commands in its queue.
   */
  public void stepDown(String reason) {
    stepDown(Cause.SUPERSEDED, reason);
  }

  private void stepDown(Cause cause, String reason) {
    boolean hasLed = proposer.leadership().isPresent();
    proposer.stepDown(cause, reason);
    if (hasLed) {
      forwardedCommands.end();
      timer.loseLeader(clock.tick());
    }
  }

  /**
   * Answers a pre-vote (rules E1, E2 and R5). A node that grants one gives up its early pre-vote.
   * If two nodes ask each other, only the one with the later turn does (rule E9).
   */
  public void onPreVoteRequest(NodeId from, Message.PreVoteRequest request, Ballot promised) {
    boolean granted =
        request.ballot().isAbove(promised)
            && !timer.rejectsPreVote(clock.tick(), from, silence.suspects(leader().node()))
            && !proposer.isAwaitingPromises(clock.tick())
            && !guard.refuses(from, Ballot.NONE, clock.tick());
    if (granted && (!proposer.isAskingEarly() || early.precedesSelf(from))) {
      cancelEarly();
    }
    outbox.send(
        from, new Message.PreVoteResponse(request.ballot(), request.attempt(), granted, promised));
  }

  /**
   * Campaigns at once when a leader transfers its leadership to this node (rules E5 and R7). Skips
   * the pre-vote, and does not wait for the old leader's lease to expire, because that leader has
   * given up the lease.
   */
  public void onTimeoutNow(Message.TimeoutNow timeoutNow, Ballot promised, long chosenThrough) {
    Ballot released = timeoutNow.ballot();
    if (released.equals(timer.leader())
        && proposer.state() instanceof Follower
        && !guard.refuses(config.self(), released, clock.tick())) {
      proposer.startPhaseOne(released, promised, chosenThrough, clock.tick());
    }
  }

  /**
   * Campaigns at once after a configuration change that names this node as the next leader. Skips
   * the pre-vote, because no other node leads in the new configuration.
   */
  public void campaignAsSuccessor(Ballot promised, long chosenThrough) {
    boolean isIdle = proposer.state() instanceof Follower && leader().equals(Ballot.NONE);
    if (isIdle && !guard.refusesSelf(clock.tick())) {
      proposer.campaign(promised, chosenThrough, clock.tick());
    }
  }

  /** Starts a leadership transfer if this node leads (rule E5). */
  public void onTransferLeadership(Event.TransferLeadership request) {
    proposer
        .leadership()
        .ifPresent(it -> it.transfer().start(request.target(), request.absent(), clock.tick()));
  }

  public void onLinksChanged(Event.LinksChanged links) {
    placement.onLinks(links.isolated(), clock.tick());
    proposer.leadership().ifPresent(it -> it.transfer().onLinks(links.isolated()));
  }

  public void onSlowMembers(Event.SlowMembers slow) {
    placement.onSlowMembers(slow);
    proposer.leadership().ifPresent(it -> it.transfer().onSlowMembers(slow));
  }

  public void onTick(
      long passed, boolean mayBePause, Ballot promised, long chosenThrough, boolean isFarBehind) {
    if (mayBePause && passed >= config.timing().electionTicks()) {
      silence.onHeldUp(passed);
      onPause(passed);
    } else {
      discountDelay(passed);
    }
    if (config.timing().lease().isGap(passed)) { // rule R6
      proposer.leadership().ifPresent(it -> it.lease().invalidate());
    }
    proposer
        .leadership()
        .ifPresentOrElse(
            leadership -> tickLeader(leadership, chosenThrough),
            () -> tickElection(promised, chosenThrough, isFarBehind));
  }

  /**
   * Keeps a late step from counting as silence of the peers, whose messages follow the tick or have
   * not been read yet (rule E11). A part does count, so that a node that is always late still
   * notices a dead peer. The lease and the guard keep the real time.
   */
  private void discountDelay(long passed) {
    long heldUp = passed - Math.max(1, config.timing().electionTicks() / STEPS_PER_TIMEOUT);
    if (heldUp > 0) {
      timer.onHeldUp(heldUp);
      silence.onHeldUp(heldUp);
      proposer.onHeldUp(heldUp);
    }
  }

  /**
   * Becomes a follower with no known leader after a long pause of this process: another leader may
   * have been elected during the pause. A leader that is an accept quorum by itself, such as a sole
   * voter, keeps its term, because no election succeeds without its promise.
   */
  private void onPause(long ticks) {
    outbox.notice(new MachineNotice.Paused(ticks));
    if (proposer.leadership().isPresent()
        && config.membership().isAcceptQuorum(new TreeSet<>(List.of(config.self())))) {
      return;
    }
    if (!(proposer.state() instanceof Follower)) {
      stepDown(Cause.PAUSED, "paused");
    }
    timer.loseLeader(clock.tick());
  }

  private void tickLeader(Leadership leadership, long chosenThrough) {
    long tick = clock.tick();
    boolean isActive = leadership.isQuorumActive(tick);
    boolean canMove = placement.isIsolated() && leadership.transfer().hasSuccessor(tick);
    if (!isActive || (canMove && placement.shouldStepDown(tick))) { // rules E4 and E7
      stepDown(Cause.NO_QUORUM, isActive ? "no links with a quorum" : "no contact with a quorum");
      return;
    }
    if (canMove && placement.shouldTransfer(tick)) {
      leadership.transfer().start(NodeId.NOBODY, placement.isolated(), tick);
    }
    NodeId preferred = preference.due(it -> leadership.transfer().isReady(it, tick), tick);
    if (!preferred.equals(NodeId.NOBODY)) {
      leadership.transfer().start(preferred, SortedSets.empty(), tick);
    }
    timer.onLeader(leadership.ballot(), tick);
    leadership.onTick(chosenThrough, tick);
  }

  private void tickElection(Ballot promised, long chosenThrough, boolean isFarBehind) {
    long tick = clock.tick();
    boolean isLast = isFarBehind || placement.campaignsLast(); // rule E3
    if (timer.isLeaderTimedOut(tick)) {
      outbox.notice(new Notice.LosesLeader(timer.leader()));
      timer.clearLeader();
    }
    if (!leader().equals(Ballot.NONE) && silence.beginsToSuspect(leader().node(), tick)) {
      early.plan(PreVoteCause.LEADER_SILENT, leader().node(), tick);
    }
    boolean isIdle = proposer.state() instanceof Follower;
    // Candidates whose guards end together still take turns: each would refuse the other (rule R5).
    boolean isFree = !guard.refusesSelf(tick - early.delayTicks());
    if (proposer.hasFailed(tick)) {
      stepDown(Cause.UNANSWERED, "not answered");
      timer.backOff(tick);
    } else if ((isIdle || proposer.isAskingEarly())
        && timer.isExpired(isLast ? tick - 2L * config.timing().electionTicks() : tick)
        && isFree) {
      cancelEarly();
      proposer.startPreVote(PreVoteCause.TIMEOUT, promised, tick);
    } else if (isIdle && !isLast && early.isDue(tick) && isFree) {
      proposer.startPreVote(early.cause(), promised, tick);
    } else {
      proposer.retransmit(chosenThrough, tick);
    }
  }

  /** Returns the tick at which a follower that hears nothing more times out (rule E3). */
  public long campaignTick(boolean isFarBehind) {
    boolean isLast = isFarBehind || placement.campaignsLast();
    return timer.campaignTick() + (isLast ? 2L * config.timing().electionTicks() : 0);
  }

  /** Starts phase 1 (the real election) if a quorum has granted the pre-vote. */
  public void campaignIfSupported(Ballot promised, long chosenThrough) {
    if (proposer.isSupported() && !guard.refusesSelf(clock.tick())) {
      proposer.campaign(promised, chosenThrough, clock.tick());
    }
  }

  /**
   * Becomes the leader if a quorum has promised and this node has caught up with the commit indexes
   * in the promises. Returns whether it became the leader.
   */
  public boolean leadIfPromised(long chosenThrough) {
    if (!proposer.leadIfPromised(chosenThrough, clock.tick())) {
      return false;
    }
    Leadership leadership = proposer.leadership().orElseThrow();
    forwardedCommands.begin(leadership.ballot());
    timer.onLeader(leadership.ballot(), clock.tick());
    silence.onLeader(NodeId.NOBODY, clock.tick());
    timer.onBarrier(leadership.barrierSlot());
    leadership.transfer().onLinks(placement.onElected(clock.tick()));
    leadership.transfer().onSlowMembers(placement.slow());
    preference.onElected();
    return true;
  }
}
