package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.SkippedCommand;
import io.github.multipaxos.SnapshotTransfer;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.NodeStatus;
import java.time.Duration;
import java.util.Collections;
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
 * The {@link NodeDetails} of a node, which add to its {@link NodeStatus} what takes longer to
 * collect.
 */
public final class Details implements NodeDetails {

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
  private final Optional<String> hungRestore;

  private record Lagging(SortedSet<NodeId> members, Optional<NodeId> pacing) {}

  private record Delays(
      SortedMap<NodeId, Duration> roundTrips,
      SortedMap<NodeId, Duration> toQuorum,
      SortedSet<NodeId> slow,
      Set<NodeId> unheard) {}

  private Details(
      NodeStatus status,
      Duration lag,
      Duration stall,
      List<NodeWarning> warnings,
      List<SkippedCommand> skipped,
      Delays delays,
      StateStatistics statistics,
      SortedSet<NodeId> erasing,
      Lagging lagging,
      SortedMap<NodeId, Long> snapshotSlots,
      Optional<String> hungRestore) {
    this.hungRestore = hungRestore;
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
  public static Details of(NodeStatus status) {
    boolean isBehind = status.appliedSlot() < status.knownSlot();
    return new Details(
        status,
        isBehind ? status.stalled() : Duration.ZERO,
        isBehind ? Duration.ZERO : status.stalled(),
        status.shortage().map(NodeWarning::shortage).stream().toList(),
        List.of(),
        new Delays(
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Collections.emptySortedSet(),
            Set.of()),
        StateStatistics.empty(),
        Collections.emptySortedSet(),
        new Lagging(Collections.emptySortedSet(), Optional.empty()),
        Collections.unmodifiableSortedMap(
            new TreeMap<>(Map.of(status.identity().node(), status.snapshotSlot()))),
        Optional.empty());
  }

  /** Returns a copy with another {@link #lag}. */
  public Details withLag(Duration lag) {
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  /** Returns a copy with another {@link #stall}. */
  public Details withStall(Duration stall) {
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  /** Returns a copy with other {@link #warnings}. */
  public Details withWarnings(List<NodeWarning> warnings) {
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  /** Returns a copy with other {@link #skippedCommands}. */
  public Details withSkippedCommands(List<SkippedCommand> skipped) {
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  /**
   * Returns a copy with other {@link #roundTrips}, {@link #quorumDelays} and {@link #slowMembers}.
   *
   * @param unheard the members that have sent nothing lately, for {@link #isSilent}
   */
  public Details withDelays(
      Map<NodeId, Duration> roundTrips,
      Map<NodeId, Duration> quorumDelays,
      Set<NodeId> slow,
      Set<NodeId> unheard) {
    Delays copied =
        new Delays(
            Collections.unmodifiableSortedMap(new TreeMap<>(roundTrips)),
            Collections.unmodifiableSortedMap(new TreeMap<>(quorumDelays)),
            Collections.unmodifiableSortedSet(new TreeSet<>(slow)),
            Set.copyOf(unheard));
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        copied,
        statistics,
        erasing,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  /** Returns a copy with other {@link #statistics}. */
  public Details withStatistics(StateStatistics statistics) {
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  @Override
  public StateStatistics statistics() {
    return statistics;
  }

  /** Returns a copy with other members that are {@link #erasing}. */
  public Details withErasing(Set<NodeId> members) {
    SortedSet<NodeId> copied = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        copied,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  @Override
  public SortedSet<NodeId> erasing() {
    return erasing;
  }

  /** Returns the status of the same moment. */
  public NodeStatus status() {
    return status;
  }

  @Override
  public Duration lag() {
    return lag;
  }

  @Override
  public Duration stall() {
    return stall;
  }

  @Override
  public SortedMap<NodeId, Duration> roundTrips() {
    return delays.roundTrips();
  }

  @Override
  public SortedMap<NodeId, Duration> quorumDelays() {
    return delays.toQuorum();
  }

  @Override
  public SortedSet<NodeId> slowMembers() {
    return delays.slow();
  }

  @Override
  public boolean isSilent(NodeId peer) {
    boolean wouldWarn = role() == Role.LEADER && members().membership().voters().contains(peer);
    return NodeDetails.super.isSilent(peer)
        || (!wouldWarn && delays.unheard().contains(peer) && connected().getOrDefault(peer, false));
  }

  /** Returns a copy with other {@link #laggingMembers} and another {@link #pacingMember}. */
  public Details withLagging(Set<NodeId> members, Optional<NodeId> pacing) {
    Lagging copied = new Lagging(Collections.unmodifiableSortedSet(new TreeSet<>(members)), pacing);
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        copied,
        snapshotSlots,
        hungRestore);
  }

  @Override
  public SortedSet<NodeId> laggingMembers() {
    return lagging.members();
  }

  @Override
  public Optional<NodeId> pacingMember() {
    return lagging.pacing();
  }

  /** Returns a copy with other {@link #snapshotSlots}. */
  public Details withSnapshotSlots(Map<NodeId, Long> slots) {
    SortedMap<NodeId, Long> copied = Collections.unmodifiableSortedMap(new TreeMap<>(slots));
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        lagging,
        copied,
        hungRestore);
  }

  @Override
  public SortedMap<NodeId, Long> snapshotSlots() {
    return snapshotSlots;
  }

  /** Returns a copy whose {@link #health} is not live if there is a sentence about a restore. */
  public Details withHungRestore(Optional<String> hungRestore) {
    return new Details(
        status,
        lag,
        stall,
        warnings,
        skipped,
        delays,
        statistics,
        erasing,
        lagging,
        snapshotSlots,
        hungRestore);
  }

  @Override
  public NodeHealth health() {
    NodeHealth health = NodeDetails.super.health();
    return hungRestore
        .map(it -> Stream.concat(Stream.of(it), health.reasons().stream()).toList())
        .map(reasons -> new NodeHealth(false, false, reasons))
        .orElse(health);
  }

  @Override
  public List<NodeWarning> warnings() {
    return warnings;
  }

  @Override
  public List<SkippedCommand> skippedCommands() {
    return skipped;
  }

  @Override
  public String toString() {
    return "NodeDetails[lag=%s, stall=%s, warnings=%s, status=%s]"
        .formatted(lag, stall, warnings, status);
  }

  @Override
  public Identity identity() {
    return status.identity();
  }

  @Override
  public Role role() {
    return status.role();
  }

  @Override
  public Optional<NodeId> leader() {
    return status.leader();
  }

  @Override
  public Ballot ballot() {
    return status.ballot();
  }

  @Override
  public long chosenSlot() {
    return status.chosenSlot();
  }

  @Override
  public long knownSlot() {
    return status.knownSlot();
  }

  @Override
  public long appliedSlot() {
    return status.appliedSlot();
  }

  @Override
  public long snapshotSlot() {
    return status.snapshotSlot();
  }

  @Override
  public Optional<SnapshotTransfer> transfer() {
    return status.transfer();
  }

  @Override
  public int pendingOperations() {
    return status.pendingOperations();
  }

  @Override
  public long pendingBytes() {
    return status.pendingBytes();
  }

  @Override
  public ClusterConfiguration members() {
    return status.members();
  }

  @Override
  public SortedMap<NodeId, PeerStatus> peers() {
    return status.peers();
  }

  @Override
  public SortedMap<NodeId, Versions> supported() {
    return status.supported();
  }

  @Override
  public SortedSet<NodeId> awaited() {
    return status.awaited();
  }

  @Override
  public Duration sinceIteration() {
    return status.sinceIteration();
  }

  @Override
  public Optional<String> shortage() {
    return status.shortage();
  }

  @Override
  public long damagedRecords() {
    return status.damagedRecords();
  }

  @Override
  public Optional<Duration> certificateValidity() {
    return status.certificateValidity();
  }

  @Override
  public Optional<String> failure() {
    return status.failure();
  }
}
