package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.SnapshotTransfer;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.ReplicationProgress;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.Transport;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Makes the status of peer connections and the latest state of the protocol core readable by any
 * thread. Reports changes as events. If both this node's role and the leader change, the role
 * change is reported first.
 */
public final class StatusView {

  /**
   * The interval at which the progress of the members is updated, in ticks. Five ticks is the
   * default heartbeat interval, and followers report their progress once per heartbeat.
   */
  public static final int PROGRESS_TICKS = 5;

  private final Consumer<NodeEvent> listener;
  private final NodeId self;
  private final ApplyLag lag = new ApplyLag();
  private final Set<NodeId> connected = ConcurrentHashMap.newKeySet();
  private final Map<NodeId, Long> silentTicks = new TreeMap<>();
  private volatile Set<NodeId> silentVoters = Set.of();
  private volatile SortedSet<NodeId> others = Collections.emptySortedSet();
  private volatile boolean isMember;
  private volatile ReplicationProgress progress = ReplicationProgress.of(0, false);
  private volatile long stalledTicks;
  private long progressSlot;
  private long progressTick = Long.MIN_VALUE;
  private volatile boolean isStopped;
  private volatile View view =
      new View(Role.FOLLOWER, Ballot.NONE, Ballot.NONE, 0, Optional.empty());

  /** A consistent copy of the state of the protocol core. */
  public record View(
      Role role,
      Ballot leader,
      Ballot promised,
      long chosenThrough,
      Optional<SnapshotTransfer> transfer) {
    public Optional<NodeId> leaderNode() {
      return leader.equals(Ballot.NONE) ? Optional.empty() : Optional.of(leader.node());
    }

    /** Returns the leader's ballot, or the highest one promised if no leader is known. */
    public Ballot ballot() {
      return leader.equals(Ballot.NONE) ? promised : leader;
    }

    /**
     * Returns a copy of this view for a stopped node, with the role {@code STOPPED} and no leader.
     */
    private View stopped() {
      return new View(Role.STOPPED, Ballot.NONE, promised, chosenThrough, Optional.empty());
    }
  }

  public StatusView(Collection<NodeId> members, NodeId self, Consumer<NodeEvent> listener) {
    this.listener = listener;
    this.self = self;
    setMembers(members);
  }

  /** Sets the members whose connection status is reported. */
  private void setMembers(Collection<NodeId> members) {
    SortedSet<NodeId> now = new TreeSet<>(members);
    isMember = now.remove(self);
    others = now;
  }

  /** Sets the members of a new configuration, and reports them to the listeners. */
  public void enter(ClusterConfiguration members) {
    setMembers(members.members().keySet());
    listener.accept(new NodeEvent.MembersChanged(members));
  }

  /** Returns whether this node is a member of the latest configuration that it knows. */
  public boolean isMember() {
    return isMember;
  }

  /**
   * Publishes the current state of the protocol core, and emits events for role and leader changes.
   * Returns whether the leadership has changed. Called by the protocol thread.
   */
  public boolean update(ProtocolCore core) {
    View before = view;
    // A leader that only has to upgrade the cluster is not for callers to see (M12).
    Role role = core.isFounding() && core.role() == Role.LEADER ? Role.CANDIDATE : core.role();
    Ballot leader = core.servingLeader();
    boolean isSameLeadership =
        before.role == role
            && before.leader.equals(leader)
            && before.promised.equals(core.promised());
    Optional<SnapshotTransfer> transfer = transferOf(core);
    if (isSameLeadership
        && before.chosenThrough == core.chosenThrough()
        && before.transfer.equals(transfer)) {
      return false;
    }
    view = new View(role, leader, core.promised(), core.chosenThrough(), transfer);
    if (before.role != role) {
      Ballot ballot = role == Role.FOLLOWER ? leader : view.ballot();
      listener.accept(new NodeEvent.RoleChanged(role, ballot));
    }
    if (!before.leader.equals(leader)) {
      progressTick = Long.MIN_VALUE; // a new leader may know of many more slots
      listener.accept(new NodeEvent.LeaderChanged(view.leaderNode(), view.ballot()));
    }
    return !isSameLeadership;
  }

  /**
   * Refreshes the published replication progress every {@link #PROGRESS_TICKS} ticks. Called by the
   * protocol thread.
   *
   * @param operationTicks the default timeout of an operation. A lag of a quarter of it is
   *     tolerated, which leaves a read the time to be answered
   */
  public void updateProgress(
      ProtocolCore core,
      long tick,
      int electionTicks,
      int operationTicks,
      LongSupplier appliedThrough) {
    if (tick >= progressTick) {
      progressTick = tick + PROGRESS_TICKS;
      progress = core.progress();
      // Counts observations instead of time, so that a pause of this process is no stall.
      boolean isStalled = progress.hasOpenVote() && core.chosenThrough() == progressSlot;
      stalledTicks = isStalled ? stalledTicks + PROGRESS_TICKS : 0;
      progressSlot = core.chosenThrough();
      updateSilentVoters(core, electionTicks);
      lag.observe(
          tick,
          !core.leader().equals(Ballot.NONE),
          Math.max(progress.knownThrough(), core.chosenThrough()),
          appliedThrough.getAsLong(),
          Math.max(operationTicks / 4, 4 * PROGRESS_TICKS));
    }
  }

  /** Finds the connected voters that have been inactive for two election timeouts. */
  private void updateSilentVoters(ProtocolCore core, int electionTicks) {
    Set<NodeId> silent = new TreeSet<>();
    if (core.role() == Role.LEADER) {
      silent.addAll(connected);
      silent.removeIf(it -> !core.configuration().isVoter(it) || progress.behind().containsKey(it));
    }
    silentTicks.keySet().retainAll(silent);
    silent.forEach(voter -> silentTicks.merge(voter, (long) PROGRESS_TICKS, Long::sum));
    silent.removeIf(voter -> silentTicks.get(voter) < 2L * electionTicks);
    silentVoters = silent;
  }

  private static Optional<SnapshotTransfer> transferOf(ProtocolCore core) {
    SnapshotId fetching = core.fetching();
    return fetching.isNone()
        ? Optional.empty()
        : Optional.of(new SnapshotTransfer(fetching.slot(), core.fetchedBytes(), fetching.bytes()));
  }

  /** Reports the node as stopped from now on, whatever the last state of the protocol core was. */
  public void stop() {
    isStopped = true;
  }

  public void connected(NodeId member) {
    if (connected.add(member)) {
      listener.accept(new NodeEvent.MemberConnected(member));
    }
  }

  public void disconnected(NodeId member, String reason) {
    if (connected.remove(member)) {
      listener.accept(new NodeEvent.MemberDisconnected(member, reason));
    }
  }

  public View view() {
    return isStopped ? view.stopped() : view;
  }

  /** Returns the replication progress of the members, which is up to a few ticks old. */
  public ReplicationProgress progress() {
    return progress;
  }

  /** Returns the ticks of {@link io.github.multipaxos.NodeDetails#stall}. */
  public long stalledTicks() {
    return stalledTicks;
  }

  /** Returns the ticks of {@link io.github.multipaxos.NodeDetails#lag}. */
  public long lagTicks() {
    return lag.ticks();
  }

  /** Returns {@link #lagTicks} without any tolerance. Called by the protocol thread. */
  public long behindTicks() {
    return lag.behindTicks();
  }

  /** Returns whether the node has ever been up to date. Called by the protocol thread. */
  public boolean hasCaughtUp() {
    return lag.wasUpToDate();
  }

  /** Returns the voters that have not answered this leader for two election timeouts. */
  public Set<NodeId> silentVoters() {
    return silentVoters;
  }

  /**
   * Returns the newest feature level and command version that each member supports; empty if this
   * node does not lead.
   */
  public SortedMap<NodeId, Versions> supported() {
    return view().role() == Role.LEADER ? progress.supported() : Collections.emptySortedMap();
  }

  /** Returns the other members that are not connected. */
  public SortedSet<NodeId> absent() {
    SortedSet<NodeId> absent = new TreeSet<>(others);
    absent.removeAll(connected);
    return absent;
  }

  /**
   * Returns the address, connection state, lag and traffic of each other member.
   *
   * @param addresses returns the address of a member
   * @param transport provides connection problems and traffic counters
   */
  public SortedMap<NodeId, PeerStatus> peers(
      Function<NodeId, String> addresses, Transport transport) {
    SortedMap<NodeId, PeerStatus> now = new TreeMap<>();
    SortedMap<NodeId, Long> behind = progress.behind();
    for (NodeId member : others) {

      boolean isConnected = !isStopped && connected.contains(member);
      Optional<ConnectionProblem> problem =
          isConnected || isStopped ? Optional.empty() : transport.problem(member);
      Long slots = isConnected && view().role() == Role.LEADER ? behind.get(member) : null;
      now.put(
          member,
          new PeerStatus(
              addresses.apply(member),
              isConnected,
              problem,
              slots == null ? OptionalLong.empty() : OptionalLong.of(slots),
              transport.traffic(member)));
    }
    return now;
  }
}
