package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.collection.SortedSets;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Transfers leadership to another member (rule E5), and selects that member unless the caller names
 * it. The target must first answer a new heartbeat, because it may have died since its last one.
 * From then on, the leader proposes no new commands until the target leads or the transfer is
 * aborted.
 */
public final class LeadershipTransfer {

  private static final long NOT_ASKED = Long.MAX_VALUE;

  private final ProtocolConfig config;
  private final Outbox outbox;
  private final Ballot ballot;
  private final PeerProgress peers;
  private SortedSet<NodeId> isolated = SortedSets.empty();
  private Event.SlowMembers slow = Event.SlowMembers.NONE;
  private NodeId target = NodeId.NOBODY;
  private long askedRound;
  private boolean hasAnswered;
  private boolean awaitsFitness;
  private boolean leavesSlotsOpen;
  private long endTick;
  private long requestTick;

  LeadershipTransfer(ProtocolConfig config, Outbox outbox, Ballot ballot, PeerProgress peers) {
    this.config = config;
    this.outbox = outbox;
    this.ballot = ballot;
    this.peers = peers;
  }

  /**
   * Records the members that cannot reach a quorum directly. Target selection avoids these members.
   */
  public void onLinks(SortedSet<NodeId> isolated) {
    this.isolated = isolated;
  }

  /** Records the members that would be slow leaders, which target selection avoids (rule E13). */
  public void onSlowMembers(Event.SlowMembers slow) {
    this.slow = slow;
    peers.onUnfit(slow.unfit());
  }

  boolean isInProgress() {
    return !target.equals(NodeId.NOBODY);
  }

  /** Returns the target of the transfer in progress, or {@link NodeId#NOBODY}. */
  public NodeId target() {
    return target;
  }

  boolean stopsProposals() {
    return isInProgress() && hasAnswered;
  }

  /** Returns whether no heartbeat has been sent since the transfer began. */
  boolean needsRound() {
    return isInProgress() && askedRound == NOT_ASKED;
  }

  void onRound(long round) {
    askedRound = Math.min(askedRound, round);
  }

  /**
   * Stops the proposals if this is the target's answer, and gives it its time to take over. The
   * answer of a named target counts only while it is fit. It is not refused at once, because a
   * caller may see it ready before its echo has told the leader (rule E16).
   */
  void onAck(NodeId from, long round, long tick) {
    if (from.equals(target) && awaitsFitness && !peers.isFit(from)) {
      return;
    }
    if (from.equals(target) && round >= askedRound && !hasAnswered && !peers.hasNothing(from)) {
      hasAnswered = true;
      waitForTarget(tick);
    }
  }

  private void waitForTarget(long tick) {
    endTick = tick + 2L * config.timing().electionTicks();
  }

  /**
   * Starts a leadership transfer. Refuses a named target that is far behind, because the cluster
   * would have no leader until the target had caught up. This node remains the leader if no other
   * member can take over.
   *
   * @param wanted the target; {@link NodeId#NOBODY} to select the most up-to-date suitable member
   * @param absent members to exclude if no target is named
   */
  public void start(NodeId wanted, Set<NodeId> absent, long tick) {
    boolean isNamed = !wanted.equals(NodeId.NOBODY);
    NodeId next = isNamed ? wanted : successor(absent, tick);
    boolean isOnlyLeader = config.membership().leaders().size() == 1;
    if (isInProgress() || isOnlyLeader || next.equals(config.self())) {
      return;
    }
    if (isNamed && isFarBehind(next)) {
      outbox.notice(new Notice.RefusesTransfer(ballot, next, peers.behind(next)));
    } else if (isNamed && !isPossible(tick)) {
      outbox.notice(new Notice.CannotBeReplaced(ballot, next));
    } else if (config.membership().mayLead(next)
        && peers.isActive(next, tick, config.timing().electionTicks())
        && isPossible(tick)) {
      outbox.notice(new Notice.TransfersLeadership(ballot, next));
      target = next;
      askedRound = NOT_ASKED;
      hasAnswered = false;
      awaitsFitness = isNamed;
      leavesSlotsOpen = false;
      waitForTarget(tick);
      requestTick = tick - config.timing().retransmitTicks();
    } else {
      outbox.notice(new Notice.KeepsLeading(ballot, next));
    }
  }

  /**
   * Starts a leadership transfer because the local disk is slow. The target is the first node in
   * {@code faster} that may lead, has direct links to a quorum, and is fit (rules E6, E7 and E16).
   */
  void startForSlowDisk(List<NodeId> faster, long tick) {
    if (faster.isEmpty()) {
      return; // as for almost every vote
    }
    NodeId next =
        faster.stream()
            .filter(it -> config.membership().mayLead(it) && !isolated.contains(it))
            .filter(peers::isFit)
            .findFirst()
            .orElse(NodeId.NOBODY);
    if (!isInProgress() && !next.equals(NodeId.NOBODY)) {
      outbox.notice(new MachineNotice.FindsItsDiskSlow(ballot));
      start(next, SortedSets.empty(), tick);
    }
  }

  /** Does the same if the open slots wait for that disk. The target then has to recover them. */
  void startForHungDisk(List<NodeId> faster, long tick) {
    startForSlowDisk(faster, tick);
    leavesSlotsOpen |= !faster.isEmpty() && isInProgress();
  }

  /**
   * Returns whether another member could take over as leader now: that member has responded
   * recently, has direct links to a quorum, and is not far behind (rule E7).
   */
  public boolean hasSuccessor(long tick) {
    return isPossible(tick) && !bestReadyPeer(SortedSets.empty(), tick).equals(NodeId.NOBODY);
  }

  /**
   * Returns whether enough voters are reachable to elect a new leader. With flexible quorums, an
   * election may need more voters than a commit does (rule M10).
   */
  private boolean isPossible(long tick) {
    return peers.isPrepareQuorumActive(tick, config.timing().electionTicks());
  }

  private NodeId successor(Set<NodeId> absent, long tick) {
    Set<NodeId> absentOrSlow = new TreeSet<>(absent);
    absentOrSlow.addAll(slow.last());
    absentOrSlow.addAll(slow.unfit());
    NodeId quick = bestReadyPeer(absentOrSlow, tick);
    NodeId bestReadyPeer = quick.equals(NodeId.NOBODY) ? bestReadyPeer(absent, tick) : quick;
    return bestReadyPeer.equals(NodeId.NOBODY)
        ? peers.mostUpToDate(absent, tick, config.timing().electionTicks())
        : bestReadyPeer;
  }

  private NodeId bestReadyPeer(Set<NodeId> absent, long tick) {
    Set<NodeId> avoided = new TreeSet<>(absent);
    avoided.addAll(isolated);
    NodeId mostUpToDate = peers.mostUpToDate(avoided, tick, config.timing().electionTicks());
    return isFarBehind(mostUpToDate) || peers.hasNothing(mostUpToDate)
        ? NodeId.NOBODY
        : mostUpToDate;
  }

  /**
   * Returns whether the given member could take over as leader now, by the criteria of {@link
   * #hasSuccessor}, and would not have to hand over again because it is slow or unfit (rules E13
   * and E16).
   */
  public boolean isReady(NodeId node, long tick) {
    return config.membership().mayLead(node)
        && !isolated.contains(node)
        && !slow.avoided().contains(node)
        && peers.isActive(node, tick, config.timing().electionTicks())
        && isPossible(tick)
        && !isFarBehind(node)
        && peers.isFit(node)
        && !peers.hasNothing(node);
  }

  private boolean isFarBehind(NodeId node) {
    return peers.behind(node) > config.limits().maxSlotsBehind();
  }

  /** Aborts the transfer if it has timed out. */
  void onTick(long tick) {
    if (isInProgress() && tick >= endTick) {
      boolean isUnfit =
          !hasAnswered
              && !peers.isFit(target)
              && peers.isActive(target, tick, config.timing().electionTicks());
      outbox.notice(
          isUnfit
              ? new Notice.RefusesTransfer(ballot, target, 0)
              : new Notice.KeepsLeading(ballot, target));
      target = NodeId.NOBODY;
    }
  }

  /**
   * Sends {@code TimeoutNow} to the transfer target once no slot is in flight, and again after each
   * retransmission timeout. Revokes the leader lease before the first message is sent (rule R7).
   */
  void sendTimeoutNow(boolean isNothingOpen, Lease lease, long tick) {
    if (stopsProposals()
        && (isNothingOpen || leavesSlotsOpen)
        && tick - requestTick >= config.timing().retransmitTicks()) {
      requestTick = tick;
      lease.revoke();
      outbox.send(target, new TimeoutNow(ballot));
    }
  }
}
