package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.DivergenceDetector;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ReplicationProgress;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader state: replicates log entries (phase 2 of Paxos) in one ballot. This state is
 * discarded when the node steps down, and none of it is persisted, because the acceptors persist
 * the votes.
 */
public final class Leadership implements ProposerState {

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final Ballot ballot;
  private final OpenSlots open;
  private final AcceptsInTransit inTransit;
  private final PeerProgress peers;
  private final ReadRounds rounds;
  private final DivergenceDetector states;
  private final SlowDiskDetector ownDisk;
  private final HungDiskDetector hungDisk;
  private final Lease lease;
  private final LeadershipTransfer transfer;
  private final MembershipChange change;
  private final SortedSet<NodeId> members;
  private long nextSlot;
  private long barrierSlot;
  private long announcedThrough;
  private long heartbeatTick;

  Leadership(
      ProtocolConfig config,
      Outbox outbox,
      DivergenceDetector states,
      Ballot ballot,
      long firstSlot,
      CurrentEpoch epoch,
      BooleanSupplier withholdsVersions,
      long tick) {
    this.states = states;
    this.ownDisk = new SlowDiskDetector(config);
    this.hungDisk = new HungDiskDetector(config);
    this.config = config;
    this.outbox = outbox;
    this.ballot = ballot;
    this.nextSlot = firstSlot;
    this.announcedThrough = firstSlot - 1;
    this.heartbeatTick = tick;
    this.inTransit = new AcceptsInTransit(config.timing());
    this.open = new OpenSlots(config.membership(), config.limits().windowBytes(), inTransit);
    this.peers = new PeerProgress(config.membership(), config.self(), tick);
    this.rounds = new ReadRounds(outbox);
    this.lease = new Lease(config.timing().lease(), peers);
    this.transfer = new LeadershipTransfer(config, outbox, ballot, peers);
    this.change =
        new MembershipChange(config, outbox, epoch, withholdsVersions, peers, states, tick);
    this.members = config.membership().all();
  }

  /**
   * Re-proposes the decrees that may have been chosen, fills the gaps below them with no-ops, and
   * then proposes the barrier, a no-op after the recovered slots (rules P3, P4 and P8). If the last
   * recovered decree is a configuration change (stop sign), the barrier is omitted, because the old
   * configuration may choose nothing after that change (rule M3).
   */
  void recover(SortedMap<Long, Vote> votes, long tick) {
    long firstSlot = nextSlot;
    long adopted = 0;
    for (var entry : votes.tailMap(firstSlot).entrySet()) {
      while (nextSlot < entry.getKey()) {
        outbox.notice(new Notice.Fills(nextSlot));
        propose(Decree.Noop.INSTANCE, firstSlot - 1, tick);
      }
      outbox.notice(new Notice.Adopts(nextSlot, entry.getValue().ballot()));
      propose(entry.getValue().decree(), firstSlot - 1, tick);
      adopted++;
    }
    long filled = nextSlot - firstSlot - adopted;
    barrierSlot = nextSlot;
    if (!change.isStopping()) {
      propose(Decree.Noop.INSTANCE, firstSlot - 1, tick);
    }
    outbox.notice(new Notice.Leads(ballot, adopted, filled, barrierSlot));
    heartbeat(firstSlot - 1, tick);
  }

  /**
   * Proposes the decree in the next slot. No other decree is ever proposed for that slot in this
   * ballot (rule P6).
   */
  public void propose(Decree decree, long chosenThrough, long tick) {
    if (change.isStopping()) {
      throw new SafetyViolation("slot " + nextSlot + " follows a stop sign in one ballot"); // M3
    }
    if (decree instanceof Decree.StopSign) {
      change.onProposed();
      lease.revoke(); // rule M7
    }
    long slot = nextSlot;
    nextSlot = Math.addExact(nextSlot, 1);
    if (!open.open(slot, decree, tick)) {
      return; // onTick sends it
    }
    ownDisk.onProposed(slot, tick);
    hungDisk.onProposed(slot, tick);
    announcedThrough = watermark(chosenThrough);
    Accept accept = new Accept(ballot, slot, decree, announcedThrough);
    for (NodeId voter : config.membership().voters()) {
      outbox.send(voter, accept); // also to its own acceptor, whose vote counts like any other
    }
  }

  /**
   * Returns whether the leader may propose in another slot: it is below its in-flight limits, has
   * not stopped for a leadership transfer, and has not proposed a configuration change (rule P9).
   */
  public boolean hasRoom(long chosenThrough) {
    return !transfer.stopsProposals()
        && !change.isStopping()
        && nextSlot - chosenThrough <= config.limits().windowSlots()
        && open.bytes() < config.limits().windowBytes();
  }

  /** Counts a vote. Returns the decree if this vote makes it chosen, otherwise null (rule P7). */
  @Nullable Decree onVote(NodeId from, long slot, long tick) {
    peers.onVote(from, tick, config.timing().electionTicks());
    transfer.startForSlowDisk(ownDisk.onVote(from, slot, tick), tick);
    hungDisk.onVote(from, slot, tick);
    inTransit.onVote(from, slot, tick);
    return open.onVote(from, slot);
  }

  /**
   * Returns whether a decree that a peer reports as chosen proves that a newer leader exists.
   * Unless this leader has the same decree in flight in that slot, it must assume that a higher
   * ballot chose the decree (rule P12).
   */
  public boolean isRefutedBy(long slot, Decree chosen) {
    return !chosen.equals(open.decree(slot));
  }

  void onHeartbeatAck(NodeId from, Message.HeartbeatAck ack, long chosenThrough, long tick) {
    peers.onAck(from, tick, config.timing().electionTicks());
    inTransit.onAck(from, ack.round(), tick);
    peers.onConfirmed(from, ack.round(), ack.chosenThrough(), chosenThrough);
    transfer.onAck(from, ack.round(), tick);
    states.onReported(from, ack.state());
    if (config.timing().lease().isOn() && ack.guardMillis() >= config.timing().lease().millis()) {
      peers.onGuarded(from, ack.round());
      lease.onAcknowledged();
    }
  }

  /**
   * Handles a read index request. Responds at once if the request allows a lease read and {@link
   * #isLeased} is true; otherwise a heartbeat round must confirm leadership first (rules R1 and
   * R4).
   */
  void onReadIndexRequest(NodeId from, ReadIndexRequest request, long chosenThrough, long tick) {
    if (request.mayLease() && isLeased(chosenThrough, tick)) {
      outbox.send(
          from, new ReadIndexResponse(request.boot(), request.requestId(), chosenThrough, true));
    } else {
      rounds.onReadIndexRequest(from, request, chosenThrough, barrierSlot);
    }
  }

  /**
   * Returns whether the lease allows this leader to use its commit index as a read index without a
   * heartbeat round (rules R1 and R4).
   */
  boolean isLeased(long chosenThrough, long tick) {
    return chosenThrough >= barrierSlot && lease.isHeld(tick);
  }

  public Lease lease() {
    return lease;
  }

  /** Broadcasts a heartbeat, whose acknowledgements confirm leadership for pending reads. */
  private void heartbeat(long chosenThrough, long tick) {
    heartbeatTick = tick;
    announcedThrough = watermark(chosenThrough);
    broadcast(
        new Heartbeat(ballot, rounds.beginRound(), barrierSlot, announcedThrough, states.agreed()));
    lease.onRound(rounds.round(), tick);
    inTransit.onRound(rounds.round(), tick);
    transfer.onRound(rounds.round());
  }

  /**
   * Returns whether this ballot has its own quorum for the barrier. All no-ops are equal, so one
   * that a peer reports in that slot may be the barrier of a later leader (rule P8).
   */
  public boolean hasChosenBarrier() {
    return open.firstSlot() > barrierSlot;
  }

  /**
   * Returns the commit index that this leader may announce to followers (rule L1). The result is
   * below every slot for which this leader still awaits a quorum of votes, even if a peer has
   * reported that slot as chosen.
   */
  private long watermark(long chosenThrough) {
    return Math.min(chosenThrough, open.firstSlot() - 1);
  }

  private void broadcast(Message message) {
    for (NodeId member : members) {
      if (!member.equals(config.self())) {
        outbox.send(member, message);
      }
    }
  }

  /** Accepts or refuses a membership change request that is addressed to this ballot (rule M8). */
  public void onMembershipRequest(NodeId from, MembershipRequest request, long tick) {
    if (request.leader().equals(ballot)) {
      change.onRequest(from, request.next(), tick);
    }
  }

  /**
   * Records the feature level and command version that a member supports. Ignores a report that is
   * addressed to the leader of another ballot (rule M11).
   */
  public void onSupported(NodeId from, SupportedVersions reported, long tick) {
    if (reported.ballot().equals(ballot)) {
      change.upgrade().onSupported(from, reported, tick);
    }
  }

  /** Returns whether all proposals of this leader are chosen, and it may make another. */
  public boolean isIdle(long chosenThrough) {
    return chosenThrough >= nextSlot - 1 && hasRoom(chosenThrough) && !transfer.isInProgress();
  }

  /** Proposes the upgrade that ends the founding of the cluster (rule M12). */
  public void found(ClusterConfiguration upgraded, long chosenThrough, long tick) {
    propose(change.stopSign(upgraded, tick), chosenThrough, tick);
  }

  /**
   * Announces to all members that the configuration change in {@code stopSlot} is committed, which
   * ends this leadership. Sends a final heartbeat, because this node steps down next and cannot
   * announce the commit index later.
   */
  public void end(long stopSlot, long tick) {
    heartbeat(stopSlot, tick);
  }

  /**
   * Retransmits unanswered accepts, sends a heartbeat if one is due, and aborts a leadership
   * transfer that has timed out.
   */
  public void onTick(long chosenThrough, long tick) {
    for (OpenSlots.Resend resend :
        open.due(config.self(), tick, config.timing().retransmitTicks())) {
      outbox.send(
          resend.to(),
          new Accept(ballot, resend.slot(), resend.decree(), watermark(chosenThrough)));
    }
    transfer.startForSlowDisk(ownDisk.onTick(tick), tick);
    transfer.startForHungDisk(hungDisk.onTick(tick), tick);
    Predicate<NodeId> isActive =
        voter -> peers.isActive(voter, tick, config.timing().electionTicks());
    states.onTick(tick, isActive);
    states.confirmIfUnopposed(chosenThrough, isActive);
    if (tick - heartbeatTick >= config.timing().heartbeatTicks()) {
      heartbeat(chosenThrough, tick);
    }
    transfer.onTick(tick);
    if (chosenThrough >= barrierSlot && !transfer.isInProgress()) {
      change.onTick(tick).ifPresent(sign -> propose(sign, chosenThrough, tick));
    }
  }

  /**
   * Responds to the read index requests for which a quorum has confirmed leadership, and starts a
   * heartbeat round for the remaining ones.
   */
  public void confirmReads(long chosenThrough, long tick, long nowMillis) {
    if (chosenThrough >= barrierSlot) {
      rounds.onBarrierChosen(chosenThrough);
    }
    rounds.answerConfirmed(peers);
    if (rounds.needsRound(nowMillis)) {
      heartbeat(chosenThrough, tick);
      rounds.answerConfirmed(peers); // a leader that is a quorum by itself does not wait
    }
  }

  /**
   * Broadcasts the commit index at the end of a step, unless followers have already been sent its
   * current value. During a leadership transfer, also sends the heartbeat that the target must
   * answer, and then {@code TimeoutNow} once no slot is in flight.
   */
  public void announce(long chosenThrough, long tick) {
    if (transfer.needsRound()) {
      heartbeat(chosenThrough, tick);
    }
    long through = watermark(chosenThrough);
    if (through > announcedThrough) {
      announcedThrough = through;
      broadcast(new Chosen(ballot, through));
    }
    transfer.sendTimeoutNow(open.isEmpty(), lease, tick);
  }

  public LeadershipTransfer transfer() {
    return transfer;
  }

  /** Returns the lag, in slots, of each peer that responded within the last election timeout. */
  SortedMap<NodeId, Long> behind(long tick) {
    SortedMap<NodeId, Long> behind = new TreeMap<>();
    for (NodeId member : members) {
      if (!member.equals(config.self())
          && peers.isActive(member, tick, config.timing().electionTicks())) {
        behind.put(member, peers.behind(member));
      }
    }
    return behind;
  }

  /** Returns each peer's lag and each member's supported versions. */
  public ReplicationProgress progress(ReplicationProgress own, long tick) {
    return new ReplicationProgress(
        own.knownThrough(), own.hasOpenVote(), behind(tick), change.upgrade().supported(tick));
  }

  /** Takes these ticks out of the silence of the peers, but not out of the lease (rule E11). */
  void onHeldUp(long ticks) {
    peers.onHeldUp(ticks);
    open.onHeldUp(ticks);
  }

  /** Returns whether an accept quorum has responded within the last election timeout (rule E4). */
  public boolean isQuorumActive(long tick) {
    return peers.isQuorumActive(tick, config.timing().electionTicks());
  }

  public Ballot ballot() {
    return ballot;
  }

  public long nextSlot() {
    return nextSlot;
  }

  public long barrierSlot() {
    return barrierSlot;
  }

  int openSlots() {
    return open.size();
  }
}
