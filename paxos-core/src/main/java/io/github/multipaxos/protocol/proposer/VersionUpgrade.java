package io.github.multipaxos.protocol.proposer;

import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Decides when the leader upgrades the cluster to a newer feature level or command version. An
 * upgrade is due once all members have supported the newer value for the configured delay (rule
 * M11). A member that does not respond may be running an older release, and therefore counts as
 * supporting only the cluster's active versions.
 */
final class VersionUpgrade {

  /**
   * The time after which a member's report of its supported versions expires, in election timeouts.
   */
  static final int REPORT_TIMEOUTS = 2;

  private final ProtocolConfig config;
  private final CurrentEpoch epoch;
  private final BooleanSupplier withholdsVersions;
  private final UpgradeDelays delays;
  private final SortedMap<NodeId, VersionReport> reports = new TreeMap<>();
  private final PeerProgress peers;
  private Versions candidate = Versions.FIRST;
  private long sinceTick;

  /**
   * A member's most recent report of the feature level and command version that it supports. Each
   * report carries the number of the heartbeat round that it responds to, so that a report that
   * arrives out of order can be ignored.
   */
  private record VersionReport(long round, long tick, Versions versions) {}

  VersionUpgrade(
      ProtocolConfig config,
      Outbox outbox,
      CurrentEpoch epoch,
      BooleanSupplier withholdsVersions,
      PeerProgress peers) {
    this.withholdsVersions = withholdsVersions;
    this.peers = peers;
    this.config = config;
    this.epoch = epoch;
    this.delays = new UpgradeDelays(config.upgrades(), outbox);
  }

  /** Records the feature level and command version that a member supports. */
  void onSupported(NodeId from, SupportedVersions reported, long tick) {
    VersionReport last = reports.get(from);
    if (last == null || reported.round() > last.round) {
      reports.put(from, new VersionReport(reported.round(), tick, reported.versions()));
    }
  }

  private Versions used() {
    return epoch.configuration().versions();
  }

  private Versions supportedBy(NodeId member, long tick) {
    if (member.equals(config.self())) {
      return withholdsVersions.getAsBoolean() ? used() : config.upgrades().supported();
    }
    VersionReport report = reports.get(member);
    boolean isRecent =
        report != null
            && tick - report.tick < (long) REPORT_TIMEOUTS * config.timing().electionTicks();
    return isRecent ? report.versions : used();
  }

  /**
   * Returns the feature level and command version that each member, including this node, supports.
   */
  SortedMap<NodeId, Versions> supported(long tick) {
    SortedMap<NodeId, Versions> supported = new TreeMap<>();
    for (NodeId member : epoch.configuration().members().keySet()) {
      supported.put(member, supportedBy(member, tick));
    }
    return supported;
  }

  /**
   * Returns the upgraded configuration of the next epoch, if all members have supported newer
   * versions for long enough. Called in every tick unless a membership change is in progress.
   */
  Optional<ClusterConfiguration> due(long tick) {
    SortedMap<NodeId, Versions> supported = supported(tick);
    delays.onTick(epoch.configuration().delayingUpgrade(supported), tick);
    Versions common = config.upgrades().supported();
    for (Versions each : supported.values()) {
      common = common.common(each);
    }
    if (!common.equals(candidate)) {
      candidate = common;
      sinceTick = tick;
    }
    long delayTicks = config.upgrades().delayTicks();
    boolean isDue = delayTicks > 0 && !used().supports(common) && tick - sinceTick >= delayTicks;
    return isDue ? Optional.of(epoch.configuration().upgraded(common)) : Optional.empty();
  }

  /**
   * Returns {@code next} with the id of this cluster (rule N11). If the cluster has none yet, this
   * node's seed becomes the id: it is random, because the id of its data directory is part of it.
   */
  ClusterConfiguration identified(ClusterConfiguration next) {
    long id = epoch.configuration().clusterId();
    return next.withClusterId(id != 0 ? id : config.seed() | 1);
  }

  /**
   * Returns the members that do not support the feature level or command version of {@code next}.
   * Members that the change removes are checked too: committing the change may need their votes,
   * and an older release cannot decode the change.
   */
  SortedSet<NodeId> tooOld(ClusterConfiguration next, long tick) {
    SortedSet<NodeId> tooOld = new TreeSet<>();
    if (!next.versions().equals(used())) {
      tooOld.addAll(epoch.configuration().members().keySet());
      tooOld.addAll(next.members().keySet());
      tooOld.removeIf(member -> supportedBy(member, tick).supports(next.versions()));
    }
    return tooOld;
  }

  /**
   * Returns the witnesses that would need a state machine in {@code next}, but report that they
   * have none (rule M9). They would stop. A node with a state machine may send no report, so the
   * lack of one counts only for a witness that answers now, and has done so for long enough that
   * its report would have arrived.
   *
   * @param answeredTick the tick after which the witness must have acknowledged a heartbeat
   */
  SortedSet<NodeId> withoutStateMachine(ClusterConfiguration next, long answeredTick, long tick) {
    SortedSet<NodeId> lacking = new TreeSet<>();
    epoch
        .configuration()
        .members()
        .forEach(
            (node, now) -> {
              boolean isUnknown =
                  !peers.hasAcknowledgedSince(node, answeredTick)
                      || tick - peers.returnTick(node) < config.timing().electionTicks();
              if (now.isWitness()
                  && !next.members().getOrDefault(node, now).isWitness()
                  && (isUnknown || supportedBy(node, tick).commands() == Versions.ANY_COMMANDS)) {
                lacking.add(node);
              }
            });
    return lacking;
  }
}
