package io.github.multipaxos.protocol;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.catchup.RetainedLog;
import io.github.multipaxos.protocol.election.LeaderSilence;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.Founding;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.epoch.Tie;
import io.github.multipaxos.protocol.epoch.VotingRight;
import io.github.multipaxos.protocol.proposer.Leadership;
import io.github.multipaxos.protocol.requests.ClientRequests;
import io.github.multipaxos.protocol.slots.Acceptor;
import io.github.multipaxos.protocol.slots.Learner;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.slots.StopSigns;
import io.github.multipaxos.protocol.slots.Votes;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ReplicationProgress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the Paxos protocol of one node without I/O: takes events, and returns effects to carry out.
 *
 * <p>Passes each event to the class that handles it, and each message to {@link MessageRouter}.
 * {@link StepEnd} then does the work that is due once in a step. The acceptor, learner and proposer
 * roles never call each other; these three classes pass data between them. Not thread-safe. After
 * an exception the state is undefined, and the protocol core must not be used again.
 */
public final class ProtocolCore {

  private final ProtocolConfig config;
  private final Clock clock = new Clock();
  private final Outbox outbox;
  private final CurrentEpoch epoch;
  private final VotingRight votingRight;
  private final Acceptor acceptor;
  private final Learner learner;
  private final RetainedLog retainedLog;
  private final ClientRequests clients;
  private final Invariants invariants;
  private final Founding founding;
  private final MessageRouter router;
  private final StepEnd stepEnd;
  private final LeaderSilence silence;
  private EpochRoles roles;
  private boolean isInDoubt;
  private boolean isInFirstReplay;
  private Event.Restore restore = Event.Restore.DONE;

  /** Creates a protocol core with the state that was recovered from its node's log. */
  public ProtocolCore(ProtocolConfig config, RecoveredState recovered) {
    this.config = config;
    this.outbox = new Outbox(config.self());
    this.epoch = new CurrentEpoch(config, recovered.configuration());
    this.votingRight =
        new VotingRight(epoch, recovered.isAdmitted(), config.upgrades().supported());
    this.founding = new Founding(config, outbox, epoch, recovered);
    this.acceptor =
        new Acceptor(outbox, clock, recovered, config.limits().pageBytes(), config.timing());
    this.learner = new Learner(config, outbox, recovered);
    acceptor.enter(epoch.configuration().epoch()); // the epoch's promise may have been lost
    this.clients = new ClientRequests(config, outbox, epoch);
    this.silence = new LeaderSilence(config.timing());
    this.roles = beginEpoch();
    this.retainedLog =
        new RetainedLog(
            config.withMembership(epoch.membership()),
            outbox,
            clock,
            acceptor,
            learner,
            roles.elections(),
            recovered);
    this.invariants = new Invariants(config.self());
    this.router =
        new MessageRouter(
            outbox,
            clock,
            epoch,
            votingRight,
            acceptor,
            learner,
            retainedLog,
            clients,
            founding,
            () -> roles);
    this.stepEnd =
        new StepEnd(
            config.self(),
            clock,
            epoch,
            acceptor,
            learner,
            retainedLog,
            clients,
            founding,
            () -> roles,
            this::deliverLocal);
  }

  private EpochRoles beginEpoch() {
    ProtocolConfig now = config.withMembership(epoch.membership());
    EpochRoles next =
        EpochRoles.begin(
            now, outbox, clock, epoch, votingRight, silence, clients.forwardedCommands());
    next.states().setInDoubt(isInDoubt);
    followFirstReplay();
    return next;
  }

  /** Handles the events in order, and returns their combined effects. */
  public Effects step(List<Event> events) {
    for (Event event : events) {
      handle(event);
      deliverLocal();
    }
    stepEnd.run();
    Effects effects = outbox.drain();
    invariants.check(this, effects);
    return effects;
  }

  private void handle(Event event) {
    if (event instanceof Event.Received received) {
      router.receive(received.from(), received.message());
    } else if (event instanceof Event.Proposed proposed) {
      clients.onProposed(proposed);
    } else if (event instanceof Event.ClientRead request) {
      clients.onRead(request, clock.tick());
    } else if (event instanceof Event.Tick tick) {
      onTick(tick, true);
    } else if (event instanceof Event.BusyTick busy) {
      onTick(busy.now(), false);
    } else if (event instanceof Event.TransferLeadership transferLeadership) {
      roles.elections().onTransferLeadership(transferLeadership);
    } else if (event instanceof Event.LinksChanged links) {
      roles.elections().onLinksChanged(links);
    } else if (event instanceof Event.SlowMembers slow) {
      roles.elections().onSlowMembers(slow);
    } else if (event instanceof Event.Pace pace) {
      clients.onPace(pace, clock.tick());
    } else if (event instanceof Event.SilenceExcused excused) {
      roles.elections().onExcused(excused.peer());
    } else if (event instanceof Event.QuorumDelay delay) {
      silence.onQuorumDelay(delay.ticks());
    } else if (event instanceof Event.PeersUnreachable unreachable) {
      retainedLog.onUnreachable(unreachable.peers());
    } else if (event instanceof Event.PeerGone gone) {
      roles.elections().onPeerGone(gone.peer());
      retainedLog.onPeerGone(gone.peer());
    } else if (event instanceof Event.Restore next) {
      onRestore(next);
    } else if (event instanceof Event.FirstReplay replay) {
      onFirstReplay(replay);
    } else if (event instanceof Event.Restarted) {
      roles.elections().onRestart();
    } else if (event instanceof Event.Admitted) {
      onAdmitted();
    } else if (event instanceof Event.StateHashed hashed) {
      roles.states().onHashed(hashed.state());
    } else if (event instanceof Event.StateInDoubt doubt) {
      isInDoubt = doubt.isInDoubt();
      roles.states().setInDoubt(isInDoubt);
    } else if (event instanceof Event.SnapshotTaken taken) {
      retainedLog.onSnapshotTaken(taken);
    } else if (event instanceof Event.Jumped jumped) {
      retainedLog.install(jumped.snapshot(), epoch.configuration());
    } else if (event instanceof Event.SnapshotDue due) {
      retainedLog.onSnapshotDue(due.newestSlot());
    } else if (event instanceof Event.PartStored stored) {
      retainedLog.onPartStored(stored);
    } else if (event instanceof Event.VotesRead read) {
      acceptor.onVotesRead(read, learner.chosenThrough(), retainedLog.firstRetained());
    } else if (event instanceof Event.AppliedFromStorage applied) {
      clients.onApplied(applied.sequences());
    } else if (event instanceof Event.PeerIdentified peer) {
      epoch.onIdentified(peer.peer(), peer.incarnation());
    } else if (event instanceof Event.PeerGreeted greeted) {
      founding.onGreeted(greeted.peer(), greeted.supported());
    } else if (event instanceof Event.FoundingLevel limit) {
      founding.onLimit(limit.level());
    } else if (event instanceof Event.PeerDisconnected lost) {
      founding.onDisconnected(lost.peer());
    } else if (event instanceof Event.MembershipRequested requested) {
      outbox.send(requested.request().leader().node(), requested.request());
    } else if (event instanceof Event.Closing) {
      clients.close();
    } else if (event instanceof Event.LogClosing) {
      learner.onClosing();
    }
  }

  private void onAdmitted() {
    votingRight.grant();
    if (acceptor.promised().equals(Ballot.NONE) && leader().equals(Ballot.NONE)) {
      roles.elections().onRestart(); // a new cluster has no leader to wait for (rule E10)
    }
    campaignIfSuccessor();
  }

  private void onRestore(Event.Restore next) {
    if (restore == Event.Restore.READING && leader().equals(Ballot.NONE)) {
      roles.elections().onRestart(); // the others may be waiting for a candidate
    }
    restore = next;
    votingRight.setRestoring(next == Event.Restore.READING);
  }

  /** A founding holds all callers, so it does not wait for a replay (rule M12). */
  private void followFirstReplay() {
    votingRight.setInFirstReplay(isInFirstReplay && !founding.isUnderWay());
  }

  private void onFirstReplay(Event.FirstReplay replay) {
    isInFirstReplay = replay.isUnderWay();
    followFirstReplay();
    if (!votingRight.withholdsVersions()) {
      roles.reports().resume(clock.tick());
    }
  }

  /** Returns whether this node would be slow to serve, so that others campaign first (rule E3). */
  private boolean isFarBehind() {
    return retainedLog.isFarBehind() || restore == Event.Restore.REPLAYING;
  }

  private void deliverLocal() {
    do {
      for (Message next = outbox.nextLocal(); next != null; next = outbox.nextLocal()) {
        router.receive(config.self(), next);
      }
    } while (enterNextEpoch());
  }

  /** Switches to a newly committed configuration, if any, and returns whether it did (rule M2). */
  private boolean enterNextEpoch() {
    StopSigns.EpochEnd end = learner.stopSigns().takeEnd();
    if (end == null || end.sign().next().epoch() <= epoch.configuration().epoch()) {
      return false;
    }
    leadership().ifPresent(it -> it.end(end.slot(), clock.tick()));
    roles.elections().stepDown("epoch ended");
    epoch.enter(end.sign(), end.slot() + 1);
    learner.persistPrefix(); // before the promise: only the first record may survive a crash
    acceptor.enter(epoch.configuration().epoch());
    roles = beginEpoch();
    retainedLog.begin(epoch.membership(), roles.elections());
    outbox.notice(new Notice.EntersEpoch(epoch.configuration(), end.slot() + 1));
    epoch
        .takeEarly() // another node is already campaigning
        .ifPresentOrElse(
            early -> router.receive(early.ballot().node(), early), this::campaignIfSuccessor);
    return true;
  }

  private void campaignIfSuccessor() {
    if (epoch.isSuccessor() && votingRight.mayCampaign(acceptor.promised())) {
      roles.elections().campaignAsSuccessor(acceptor.promised(), learner.chosenThrough());
    }
  }

  private void onTick(Event.Tick now, boolean mayBePause) {
    long passed = clock.advance(now);
    if (passed > 0) {
      clients.expire(clock.tick());
      roles
          .elections()
          .onTick(passed, mayBePause, acceptor.promised(), learner.chosenThrough(), isFarBehind());
    }
  }

  // Queries

  /** Returns this node's current role: leader, candidate or follower. */
  public Role role() {
    return roles.proposer().role();
  }

  /** Returns the current leader's ballot; {@link Ballot#NONE} if no leader is known. */
  public Ballot leader() {
    return roles.elections().leader();
  }

  /** Returns the leader if its heartbeat is overdue, and otherwise {@link NodeId#NOBODY}. */
  public NodeId quietLeader() {
    return silence.quietLeader(clock.tick());
  }

  /** Returns the tick at which this follower's election timeout expires. */
  public long campaignTick() {
    return roles.elections().campaignTick(isFarBehind());
  }

  /** Returns the latest committed cluster configuration on this node. */
  public ClusterConfiguration configuration() {
    return epoch.configuration();
  }

  /** Returns the voters and quorums of that configuration, without computing them. */
  public Membership membership() {
    return epoch.membership();
  }

  /** Returns whether this node knows that the current voters have committed an entry. */
  public boolean hasChosenInEpoch() {
    return epoch.hasChosen(learner.chosenThrough());
  }

  /** Returns whether this node serves no caller before the cluster's upgrade (rule M12). */
  public boolean isFounding() {
    return founding.isUnderWay();
  }

  /** Returns whether the cluster is new, and has yet to take its versions. */
  public boolean isNew() {
    return founding.isUnderWay() && founding.isNew();
  }

  /** Returns whether the founding lasts, because the leader runs an earlier release. */
  public boolean isHeldBack() {
    return founding.isHeldBack(clock.tick());
  }

  /** Returns the latest hash on which a majority agrees (rule L10). */
  public StateHash agreed() {
    return roles.states().agreed();
  }

  /** Returns the last slot at which the state of this node has passed a comparison. */
  public long confirmedSlot() {
    return roles.states().confirmedSlot();
  }

  /** Returns the last slot at which this node has hashed its state. */
  public long hashedSlot() {
    return roles.states().newest().slot();
  }

  /** Returns the last slot at which the hash of this node was compared with a majority's. */
  public long comparedSlot() {
    return roles.states().comparedSlot();
  }

  /** Returns the parts of this node's state that are not compared with a majority (rule L10). */
  public Set<HashPart> uncompared() {
    return roles.states().uncompared();
  }

  /** Returns whether a tie between the replicas opens a dispute (rule BD8). */
  public boolean logsTies() {
    return roles.states().logsTies();
  }

  /** Returns the latest tie that this node has seen in this epoch. */
  public Tie lastTie() {
    return roles.states().lastTie();
  }

  /** Returns whether the present hashes of a slot are a tie. */
  public boolean isTiedAt(long slot) {
    return roles.states().isTiedAt(slot);
  }

  /** Returns the nodes whose states have another order; {@link NodeId#NOBODY} is the leader. */
  public Set<NodeId> otherOrders() {
    return roles.states().otherOrders();
  }

  /** Returns whether this node leads, and has itself had its barrier chosen (rule P8). */
  public boolean hasChosenBarrier() {
    return leadership().filter(Leadership::hasChosenBarrier).isPresent();
  }

  /** Returns the leader as callers may know it: none during the founding (rule M12). */
  public Ballot servingLeader() {
    return isFounding() ? Ballot.NONE : leader();
  }

  /** Returns the time that the wall clocks of a quorum have reached, if this node leads. */
  public long quorumMillis() {
    return roles.clocks().quorumMillis();
  }

  /** Returns the highest ballot that this node has promised. */
  public Ballot promised() {
    return acceptor.promised();
  }

  /** Returns the last slot of the chosen prefix, which has no gaps: the commit index. */
  public long chosenThrough() {
    return learner.chosenThrough();
  }

  /** Returns the replication progress of this node and, if it leads, of its peers. */
  public ReplicationProgress progress() {
    boolean hasOpenVote = leader().equals(acceptor.votes().ballot(learner.chosenThrough() + 1));
    ReplicationProgress own = ReplicationProgress.of(retainedLog.knownThrough(), hasOpenVote);
    return leadership().map(it -> it.progress(own, clock.tick())).orElse(own);
  }

  /** Returns the snapshot that is being fetched, or {@link SnapshotId#NONE}. */
  public SnapshotId fetching() {
    return retainedLog.fetching();
  }

  /** Returns how many bytes of the current snapshot download are stored. */
  public long fetchedBytes() {
    return retainedLog.fetchedBytes();
  }

  /** Returns the tick at which this leader's latest lease expires or expired; 0 if it has none. */
  public long leaseEndTick() {
    return leadership().map(it -> Math.max(0, it.lease().endTick())).orElse(0L);
  }

  /** Returns the member to which this node is transferring leadership, or {@link NodeId#NOBODY}. */
  public NodeId transferTarget() {
    return leadership().map(it -> it.transfer().target()).orElse(NodeId.NOBODY);
  }

  /** Returns the leader state if this node leads, for {@link Invariants}. */
  Optional<Leadership> leadership() {
    return roles.proposer().leadership();
  }

  /** Returns the total size in bytes of the in-memory decrees above the commit index. */
  public long heldBytes() {
    return learner.ahead().bytesWith(acceptor.votes());
  }

  /** Returns the acceptor's votes above the commit index, for {@link Invariants}. */
  Votes votes() {
    return acceptor.votes();
  }
}
