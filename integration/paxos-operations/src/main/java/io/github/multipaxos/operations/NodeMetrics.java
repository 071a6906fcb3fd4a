package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.spi.Traffic;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a node, in a Micrometer registry. All have the tags {@code cluster} and {@code
 * node}; docs/reference/metrics.md lists them. On a host, {@code node} is the id of the host.
 *
 * <p>Counts and gauges are read from {@link PaxosNode#details()} when the registry is read.
 * Durations go to the registry as they are measured. Thread-safe.
 *
 * <p>{@code /metrics} of the status port also has the free space of the disk. For your own
 * registry, bind Micrometer's {@code DiskSpaceMetrics}. {@link LockStatus#bindTo} and {@link
 * InDoubtStatus#bindTo} add the metrics of the lock service.
 */
public final class NodeMetrics implements AutoCloseable {

  static final String CERTIFICATE = "paxos.certificate.valid";
  static final String CERTIFICATE_MEANING =
      "how long the certificate chain of the node is still valid; NaN without TLS";
  static final String SERVE_CERTIFICATE = "paxos.serve.certificate.valid";
  static final String SERVE_CERTIFICATE_MEANING =
      "how long the certificates that the client port sends are still valid; NaN without TLS";

  private static final List<String> WARNINGS =
      List.of(
          NodeWarning.APPLY_FAILED,
          NodeWarning.COMMAND_HANGS,
          NodeWarning.DELIVERY_FAILED,
          NodeWarning.DOWNLOAD_FAILED,
          NodeWarning.LAGGING_PEER,
          NodeWarning.LARGE_STATE,
          NodeWarning.MIGRATION_STALLED,
          NodeWarning.NOT_COMPARED,
          NodeWarning.NOT_ERASED,
          NodeWarning.NOT_JOINED,
          NodeWarning.OLD_DUPLICATES,
          NodeWarning.OPTIONS,
          NodeWarning.OVERLOADED,
          NodeWarning.TWO_HISTORIES,
          NodeWarning.UNSAFE_STATE,
          NodeWarning.SHORTAGE,
          NodeWarning.SILENT_PEER,
          NodeWarning.SKIP_NOT_STORED,
          NodeWarning.SKIP_REFUSED,
          NodeWarning.SLOW_LEADER,
          NodeWarning.SNAPSHOT_FAILED,
          NodeWarning.STATE_DISPUTED,
          NodeWarning.STATE_FULL,
          NodeWarning.TIMER_STALLED,
          NodeWarning.TIMERS_OVERDUE,
          NodeWarning.TIMERS_PARKED,
          NodeWarning.WRITERS_PACED);

  private final PaxosNode<?, ?> node;
  private final MeterRegistry registry;
  private final Tags tags;
  private final ToIntFunction<NodeId> peerTag;
  private final EventHistory history = new EventHistory(InstantSource.system());
  private final List<Meter> meters = new ArrayList<>();
  private final Map<NodeId, List<Meter>> peers = new HashMap<>();
  private final StateMetrics state;
  private @Nullable DurationMetrics durations; // null in a group, whose host has them
  private boolean isClosed;

  private NodeMetrics(
      PaxosNode<?, ?> node, MeterRegistry registry, Tags tags, ToIntFunction<NodeId> peerTag) {
    this.node = node;
    this.registry = registry;
    this.tags = tags;
    this.peerTag = peerTag;
    this.state = new StateMetrics(node, registry, tags);
  }

  private static void requireUnbound(MeterRegistry registry, Tags tags) {
    if (registry.find("paxos.live").tags(tags).meter() != null) {
      // Micrometer would keep the earlier gauges, which describe a node that may be closed.
      throw new IllegalStateException(
          "the registry already has the metrics of "
              + tags
              + "; close the NodeMetrics that the earlier bind(…) returned");
    }
  }

  /**
   * Adds the metrics of a node to a registry. Those that count events begin at 0. Close the result
   * to remove them, for instance before the node is started again in the same process.
   *
   * @throws IllegalStateException if the registry has the metrics of that cluster and node id
   */
  public static NodeMetrics bind(PaxosNode<?, ?> node, MeterRegistry registry) {
    Tags tags = Tags.of(tagsOf(node));
    requireUnbound(registry, tags);
    NodeMetrics metrics = ofGroup(node, registry, tags, peer -> tagOf(peer, node));
    metrics.gauge(
        CERTIFICATE,
        CERTIFICATE_MEANING,
        "seconds",
        it -> it.certificateValidity().map(left -> (double) left.toSeconds()).orElse(Double.NaN));
    metrics.gauge(
        SERVE_CERTIFICATE,
        SERVE_CERTIFICATE_MEANING,
        "seconds",
        it -> metrics.serveCertificateSeconds().orElse(Double.NaN));
    DurationMetrics durations = new DurationMetrics(registry, tags);
    metrics.durations = durations;
    node.addTimings(durations);
    return metrics;
  }

  Optional<Double> serveCertificateSeconds() {
    return Ports.of(node).certificateValidity().map(left -> (double) left.toSeconds());
  }

  /** Returns the tags that name a node, as keys and values in turn. */
  static String[] tagsOf(PaxosNode<?, ?> node) {
    Identity self = node.details().identity();
    return new String[] {
      "cluster", self.cluster().name(), "node", String.valueOf(tagOf(self.node(), node))
    };
  }

  /** A replica of a host may get another id after its start, but never another host. */
  private static int tagOf(NodeId member, PaxosNode<?, ?> node) {
    return node.group().isPresent() ? PaxosHost.hostOf(member) : member.value();
  }

  /** Adds the metrics that each group of a host has for itself. */
  static NodeMetrics ofGroup(
      PaxosNode<?, ?> node, MeterRegistry registry, Tags tags, ToIntFunction<NodeId> peerTag) {
    NodeMetrics metrics = new NodeMetrics(node, registry, tags, peerTag);
    metrics.addHealth();
    WARNINGS.forEach(metrics::addWarning);
    metrics.addSlots();
    metrics.addOperations();
    metrics.addPeers();
    NodeDetails status = node.details();
    if (status.leader().isPresent()) {
      metrics.history.startWithLeader(status.ballot());
    }
    node.addListener(metrics::onEvent);
    return metrics;
  }

  /** Returns the tags that name the node. */
  Tags tags() {
    return tags;
  }

  NodeDetails status() {
    return node.details();
  }

  /** Agrees with the readiness probe, which knows more than the status does. */
  boolean isReady() {
    return node.details().health().isReady();
  }

  private void addHealth() {
    gauge(
        "paxos.live",
        "1 if the node is live: it has not stopped, is not blocked, and no restore hangs",
        it -> oneIf(it.health().isLive()));
    gauge(
        "paxos.ready",
        "1 if the node is ready: it knows a leader, has disk space, and is not far behind",
        it -> oneIf(isReady()));
    gauge("paxos.leading", "1 if the node leads", it -> oneIf(it.role() == Role.LEADER));
    gauge(
        "paxos.storage.short",
        "1 if the node rejects commands for lack of disk space or file descriptors, or cannot store a snapshot that it downloads",
        it -> oneIf(it.shortage().isPresent()));
    gauge(
        "paxos.voters.spare",
        "how many more voters may fail, as this node sees it; -1 without a quorum. A voter that lags is no spare. One with a full disk counts itself as failed, but its peers may not",
        it -> node.details().spareVoters());
    gauge(
        "paxos.pacing.member",
        "the id of the member or host for which this leader slows the writers; 0 if there is none",
        it -> node.details().pacingMember().map(peerTag::applyAsInt).orElse(0));
    meters.add(
        Gauge.builder("paxos.quorum.delay", node, it -> quorumDelay(it.details()))
            .description(
                "how long the node would take as the leader to reach a quorum; a mean, or NaN if it is unknown")
            .baseUnit("seconds")
            .tags(tags)
            .register(registry));
    count(
        "paxos.elections",
        "how often the node asked for votes, also for changes of the members",
        history::elections);
    count(
        "paxos.leader.changes",
        "how often a leader was elected; not counted if it continues after a membership change",
        history::leaderChanges);
  }

  private void addWarning(String code) {
    meters.add(
        Gauge.builder("paxos.warning", node, it -> oneIf(hasWarning(it, code)))
            .description("1 while the node has the warning with this code")
            .tags(tags.and("code", code))
            .register(registry));
  }

  private static boolean hasWarning(PaxosNode<?, ?> node, String code) {
    return node.details().warnings().stream().anyMatch(it -> it.code().equals(code));
  }

  private void addSlots() {
    count("paxos.slots.chosen", "the last slot chosen", () -> node.details().chosenSlot());
    count("paxos.slots.applied", "the last slot applied", () -> node.details().appliedSlot());
    gauge(
        "paxos.slots.behind",
        "slots that are known to be chosen and not applied yet",
        it -> it.knownSlot() - it.appliedSlot());
    count(
        "paxos.log.damaged.records",
        "damaged or missing records found in the log",
        () -> node.details().damagedRecords());
    gauge("paxos.snapshot.slot", "the slot of the newest snapshot", NodeDetails::snapshotSlot);
  }

  private void addOperations() {
    gauge(
        "paxos.operations.pending",
        "proposals and reads of this node in flight",
        NodeDetails::pendingOperations);
    gauge(
        "paxos.commands.pending",
        "the size of the commands in flight",
        "bytes",
        NodeDetails::pendingBytes);
  }

  private void onEvent(NodeEvent event) {
    history.onEvent(event);
    addPeers(); // the members may have changed
    state.addMissing(); // the group of a host may have got its replica
  }

  /** Adds the gauges of new members, and removes those of former ones. */
  private synchronized void addPeers() {
    if (isClosed) {
      return;
    }
    // While a replica replaces another on the same host, the later one has the tag.
    Map<Integer, NodeId> byTag = new HashMap<>();
    node.details().peers().keySet().forEach(peer -> byTag.put(peerTag.applyAsInt(peer), peer));
    Set<NodeId> now = Set.copyOf(byTag.values());
    peers
        .entrySet()
        .removeIf(
            entry -> {
              boolean isFormer = !now.contains(entry.getKey());
              if (isFormer) {
                entry.getValue().forEach(registry::remove);
              }
              return isFormer;
            });
    now.forEach(peer -> peers.computeIfAbsent(peer, this::peerMeters));
  }

  private Tags tagsOf(NodeId peer) {
    return tags.and("peer", String.valueOf(peerTag.applyAsInt(peer)));
  }

  private List<Meter> peerMeters(NodeId peer) {
    Tags ofPeer = tagsOf(peer);
    return List.of(
        Gauge.builder("paxos.peer.connected", node, it -> oneIf(isConnected(peer, it.details())))
            .description(
                "1 if the node has a direct link to the peer; the leader reports 0 for a voter that has stopped answering")
            .tags(ofPeer)
            .register(registry),
        Gauge.builder("paxos.peer.behind", node, it -> behind(peer, it.details()))
            .description(
                "chosen slots that the peer lacks, without those that it has yet to apply; NaN unless this node leads and the peer answers")
            .tags(ofPeer)
            .register(registry),
        Gauge.builder("paxos.peer.round.trip", node, it -> seconds(it.details().roundTrips(), peer))
            .description("the round trip to the peer; a mean, or NaN without a direct link")
            .baseUnit("seconds")
            .tags(ofPeer)
            .register(registry),
        traffic(
            "paxos.peer.sent", "the size of the messages to the peer", peer, Traffic::sentBytes),
        traffic(
            "paxos.peer.received",
            "the size of the messages from the peer",
            peer,
            Traffic::receivedBytes));
  }

  private Meter traffic(
      String name, String description, NodeId peer, ToDoubleFunction<Traffic> value) {
    return FunctionCounter.builder(
            name, node, it -> value.applyAsDouble(traffic(peer, it.details())))
        .description(description)
        .baseUnit("bytes")
        .tags(tagsOf(peer))
        .register(registry);
  }

  private static Traffic traffic(NodeId peer, NodeDetails status) {
    PeerStatus found = status.peers().get(peer);
    return found == null ? Traffic.NONE : found.traffic();
  }

  private static boolean isConnected(NodeId peer, NodeDetails status) {
    PeerStatus found = status.peers().get(peer);
    return found != null && found.isConnected();
  }

  private static double quorumDelay(NodeDetails details) {
    return seconds(details.quorumDelays(), details.identity().node());
  }

  private static double seconds(Map<NodeId, Duration> times, NodeId member) {
    Duration time = times.get(member);
    return time == null ? Double.NaN : time.toNanos() / 1e9;
  }

  private static double behind(NodeId peer, NodeDetails status) {
    PeerStatus found = status.peers().get(peer);
    return found == null || found.behind().isEmpty() ? Double.NaN : found.behind().getAsLong();
  }

  private void gauge(String name, String description, ToDoubleFunction<NodeDetails> value) {
    gauge(name, description, null, value);
  }

  private void gauge(
      String name, String description, @Nullable String unit, ToDoubleFunction<NodeDetails> value) {
    meters.add(
        Gauge.builder(name, node, it -> value.applyAsDouble(it.details()))
            .description(description)
            .baseUnit(unit)
            .tags(tags)
            .register(registry));
  }

  private void count(String name, String description, LongSupplier value) {
    meters.add(
        FunctionCounter.builder(name, node, it -> value.getAsLong())
            .description(description)
            .tags(tags)
            .register(registry));
  }

  private static double oneIf(boolean condition) {
    return condition ? 1 : 0;
  }

  /** Removes the metrics from the registry. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return; // the same names may belong to a restarted node by now
    }
    isClosed = true;
    meters.forEach(registry::remove);
    state.close();
    if (durations != null) {
      durations.meters().forEach(registry::remove);
    }
    peers.values().forEach(ofPeer -> ofPeer.forEach(registry::remove));
  }
}
