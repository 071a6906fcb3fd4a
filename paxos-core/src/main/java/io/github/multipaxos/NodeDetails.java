package io.github.multipaxos;

import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A point-in-time view of a node: its {@link NodeStatus}, and the facts for which that record has
 * no component of their own. Immutable. Later releases may add methods.
 */
public final class NodeDetails {

  private final NodeStatus status;
  private final Duration lag;
  private final Duration stall;
  private final List<NodeWarning> warnings;
  private final List<SkippedCommand> skipped;
  private final Delays delays;
  private final StateStatistics statistics;
  private final SortedSet<NodeId> erasing;
  private final Lagging lagging;
  private final SortedMap<NodeId, Long> snapshotSlots;

  private record Lagging(SortedSet<NodeId> members, Optional<NodeId> pacing) {}

  private record Delays(
      SortedMap<NodeId, Duration> roundTrips,
      SortedMap<NodeId, Duration> toQuorum,
      SortedSet<NodeId> slow) {}

  private NodeDetails(
      NodeStatus status,
      Duration lag,
      Duration stall,
      List<NodeWarning> warnings,
      List<SkippedCommand> skipped,
      Delays delays,
      StateStatistics statistics,
      SortedSet<NodeId> erasing,
      Lagging lagging,
      SortedMap<NodeId, Long> snapshotSlots) {
    this.snapshotSlots = snapshotSlots;
    this.lagging = lagging;
    this.statistics = statistics;
    this.erasing = erasing;
    this.delays = delays;
    this.status = status;
    this.lag = lag;
    this.stall = stall;
    this.warnings = List.copyOf(warnings);
    this.skipped = List.copyOf(skipped);
  }

  /**
   * Returns the details as far as a status alone tells them, for instance in a test. A status does
   * not tell a failed download from a shortage, or a silent peer from an unreachable one; {@link
   * PaxosNode#details} does.
   */
  public static NodeDetails of(NodeStatus status) {
    boolean isBehind = status.appliedSlot() < status.knownSlot();
    return new NodeDetails(
        status,
        isBehind ? status.stalled() : Duration.ZERO,
        isBehind ? Duration.ZERO : status.stalled(),
        status.shortage().map(NodeWarning::shortage).stream().toList(),
        List.of(),
        new Delays(
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Collections.emptySortedSet()),
        StateStatistics.empty(),
        Collections.emptySortedSet(),
        new Lagging(Collections.emptySortedSet(), Optional.empty()),
        Collections.unmodifiableSortedMap(
            new TreeMap<>(Map.of(status.identity().node(), status.snapshotSlot()))));
  }

  /** Returns a copy with another {@link #lag}. */
  public NodeDetails withLag(Duration lag) {
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, erasing, lagging, snapshotSlots);
  }

  /** Returns a copy with another {@link #stall}. */
  public NodeDetails withStall(Duration stall) {
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, erasing, lagging, snapshotSlots);
  }

  /** Returns a copy with other {@link #warnings}. */
  public NodeDetails withWarnings(List<NodeWarning> warnings) {
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, erasing, lagging, snapshotSlots);
  }

  /** Returns a copy with other {@link #skippedCommands}. */
  public NodeDetails withSkippedCommands(List<SkippedCommand> skipped) {
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, erasing, lagging, snapshotSlots);
  }

  /**
   * Returns a copy with other {@link #roundTrips}, {@link #quorumDelays} and {@link #slowMembers}.
   */
  public NodeDetails withDelays(
      Map<NodeId, Duration> roundTrips, Map<NodeId, Duration> quorumDelays, Set<NodeId> slow) {
    Delays copied =
        new Delays(
            Collections.unmodifiableSortedMap(new TreeMap<>(roundTrips)),
            Collections.unmodifiableSortedMap(new TreeMap<>(quorumDelays)),
            Collections.unmodifiableSortedSet(new TreeSet<>(slow)));
    return new NodeDetails(
        status, lag, stall, warnings, skipped, copied, statistics, erasing, lagging, snapshotSlots);
  }

  /** Returns a copy with other {@link #statistics}. */
  public NodeDetails withStatistics(StateStatistics statistics) {
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, erasing, lagging, snapshotSlots);
  }

  /**
   * Returns the sizes of the tables and of the newest snapshot, and the counts of failed commands.
   */
  public StateStatistics statistics() {
    return statistics;
  }

  /** Returns a copy with other members that are {@link #erasing}. */
  public NodeDetails withErasing(Set<NodeId> members) {
    SortedSet<NodeId> copied = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, copied, lagging, snapshotSlots);
  }

  /**
   * Returns the members that have yet to finish the latest {@linkplain PaxosNode#erase erasure}, as
   * far as this node has applied the log.
   */
  public SortedSet<NodeId> erasing() {
    return erasing;
  }

  /** Returns the status of the same moment. */
  public NodeStatus status() {
    return status;
  }

  /**
   * Returns the id that tells the cluster from others of the same name, as 16 hexadecimal digits;
   * empty until this node knows one.
   */
  public Optional<String> clusterId() {
    long id = status.members().clusterId();
    return id == 0 ? Optional.empty() : Optional.of(HexFormat.of().toHexDigits(id));
  }

  /**
   * Returns how long the node has not been up to date, because it applies slots too slowly or knows
   * no leader. Up to a quarter of {@link PaxosConfig#operationTimeout} counts as zero, once the
   * node has been up to date since its start. Refreshed every five ticks.
   */
  public Duration lag() {
    return lag;
  }

  /**
   * Returns how long the next slot has lacked a quorum, although a leader has proposed a decree for
   * it and this node has voted; zero in an idle or working cluster.
   */
  public Duration stall() {
    return stall;
  }

  /**
   * Returns the round trip to each peer, as the mean of the last five seconds, or longer if the
   * election timeout is above two seconds. A peer has no entry if it has had no direct link in that
   * time, or runs a release that does not measure.
   */
  public SortedMap<NodeId, Duration> roundTrips() {
    return delays.roundTrips();
  }

  /**
   * Returns for each member, this node included, how long it would take as the leader to have a
   * command stored by its nearest quorum. This mean covers the same time as {@link #roundTrips},
   * and includes distance, lost packets, syncs and pauses. A member has no entry unless it has
   * round trips to a quorum.
   */
  public SortedMap<NodeId, Duration> quorumDelays() {
    return delays.toQuorum();
  }

  /**
   * Returns the members to which the cluster does not move leadership by itself, because another
   * member has a much shorter {@linkplain #quorumDelays quorum delay}, or because they have
   * recently given up leadership for that reason. {@link PaxosNode#transferLeadership} accepts
   * them, but a leader that stays slow hands over again.
   *
   * <p>A slow leader waits 10 seconds before it hands over. Each handover in the last hour that did
   * not help makes that wait four times as long, up to about 43 minutes. The former leader stays in
   * this set until it has been fast for 40 seconds, and that time grows in the same way.
   *
   * <p>Extra delay on a link that carries more than 1 MiB a second is ignored, so a busy link that
   * becomes slow causes no handover until its traffic falls. The leadership may move without
   * benefit if the load saturates a link of a lower bandwidth, if the network stays congested for
   * many seconds, or if all links lose packets at the same rate. To prevent that, give a higher
   * priority to the member that is nearest to the callers.
   */
  public SortedSet<NodeId> slowMembers() {
    return delays.slow();
  }

  /** Returns a copy with other {@link #laggingMembers} and another {@link #pacingMember}. */
  public NodeDetails withLagging(Set<NodeId> members, Optional<NodeId> pacing) {
    Lagging copied = new Lagging(Collections.unmodifiableSortedSet(new TreeSet<>(members)), pacing);
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, erasing, copied, snapshotSlots);
  }

  /**
   * Returns the members, this node included, that could not serve callers now: they say that their
   * state machine is not up to date, or that they accept no commands. Such a member becomes the
   * leader only if no other can. Witnesses and members without a direct link are left out.
   */
  public SortedSet<NodeId> laggingMembers() {
    return lagging.members();
  }

  /**
   * Returns the member for which this leader slows the writers; empty on other nodes. The leader
   * then proposes three commands for every four that the member applies, and callers wait or are
   * rejected as in any overload. A voting or joining replica that is behind paces in two cases:
   *
   * <ul>
   *   <li>It has started, and has yet to catch up or has done so within the last minute. That
   *       applies to one start in an hour, for five minutes at most. Under a light load, a member
   *       that is much slower than the others does not pace.
   *   <li>Without it, no majority of the voting replicas keeps up. Unless most voters are slow, the
   *       limit must then also be at least a third of what the quickest replica that keeps up can
   *       apply.
   * </ul>
   *
   * <p>The writers keep a third of their earlier rate. A member that needs a lower limit does not
   * pace, except that a joining one with at least a quarter of that rate gets the third. Nor does a
   * member pace if it applies nothing, because it hangs or restores a snapshot. {@linkplain
   * PaxosNode#urgent Urgent} commands, timers and the renewals of sessions do not wait for the
   * limit. After a minute, the leader warns with {@link NodeWarning#WRITERS_PACED}.
   *
   * <p>Each member counts the five minutes and the hour in its own memory. So a leader that has
   * itself restarted meanwhile counts them anew.
   */
  public Optional<NodeId> pacingMember() {
    return lagging.pacing();
  }

  /**
   * Returns {@link NodeStatus#spareVoters} without the {@link #laggingMembers}. Those still vote,
   * so this is -1 only if that number is.
   */
  public int spareVoters() {
    return Math.min(status.spareVoters(), Math.max(0, status.spareVotersWithout(laggingMembers())));
  }

  /** Returns a copy with other {@link #snapshotSlots}. */
  public NodeDetails withSnapshotSlots(Map<NodeId, Long> slots) {
    SortedMap<NodeId, Long> copied = Collections.unmodifiableSortedMap(new TreeMap<>(slots));
    return new NodeDetails(
        status, lag, stall, warnings, skipped, delays, statistics, erasing, lagging, copied);
  }

  /**
   * Returns the {@link NodeStatus#snapshotSlot} of this node, and that which each other member has
   * reported in the last seconds. A member is left out if it is down, or has no direct link with
   * this node.
   */
  public SortedMap<NodeId, Long> snapshotSlots() {
    return snapshotSlots;
  }

  /** Returns what needs an operator's attention; empty if nothing. */
  public List<NodeWarning> warnings() {
    return warnings;
  }

  /** Returns the commands that the cluster has skipped, as far as this node has come. */
  public List<SkippedCommand> skippedCommands() {
    return skipped;
  }

  /** Returns whether there is a warning {@link NodeWarning#SILENT_PEER} about a member. */
  public boolean isSilent(NodeId peer) {
    return warnings(NodeWarning.SILENT_PEER).anyMatch(it -> it.peer().equals(Optional.of(peer)));
  }

  Stream<NodeWarning> warnings(String code) {
    return warnings.stream().filter(it -> it.code().equals(code));
  }

  /**
   * Returns whether the node is live and ready, as {@link NodeStatus#health} does. The reasons
   * include the messages of all warnings.
   */
  public NodeHealth health() {
    return NodeHealth.of(this);
  }

  @Override
  public String toString() {
    return "NodeDetails[lag=%s, stall=%s, warnings=%s, status=%s]"
        .formatted(lag, stall, warnings, status);
  }
}
