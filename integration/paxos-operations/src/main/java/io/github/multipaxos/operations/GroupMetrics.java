package io.github.multipaxos.operations;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.node.base.StartProgress;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The metrics that {@link HostMetrics} describes. */
final class GroupMetrics implements AutoCloseable {

  private final HostView host;
  private final MeterRegistry registry;
  private final Tags tags;
  private final DurationMetrics durations;
  private final StartMetrics starts;
  private final PerGroup<NodeMetrics> groups;
  private final List<Meter> meters;
  private boolean isClosed;

  GroupMetrics(HostView host, MeterRegistry registry) {
    this.host = host;
    this.registry = registry;
    this.tags = Tags.of("cluster", host.cluster(), "node", String.valueOf(host.id()));
    if (registry.find("paxos.apply").tags(tags).meter() != null) {
      throw new IllegalStateException(
          "the registry already has the metrics of "
              + tags
              + "; close the HostMetrics or NodeMetrics that the earlier bind(…) returned");
    }
    this.durations = new DurationMetrics(registry, tags);
    this.starts = new StartMetrics(registry, tags);
    host.onStart(this::showStart); // It comes first, because a start ends in a node.
    this.groups = PerGroup.of(host, this::bind, NodeMetrics::close);
    this.meters =
        List.of(
            count("paxos.groups", "the groups of the host, with stopped ones", it -> true),
            count("paxos.groups.live", "groups that are live", it -> it.status().health().isLive()),
            count("paxos.groups.ready", "groups that are ready", NodeMetrics::isReady),
            FunctionCounter.builder("paxos.fleet.grants", host, HostView::grants)
                .description(
                    "ids that this host, as a leader, has granted to hosts without a replica")
                .tags(tags)
                .register(registry),
            gauge(
                NodeMetrics.CERTIFICATE,
                NodeMetrics.CERTIFICATE_MEANING,
                "seconds",
                this::certificateSeconds),
            gauge(
                NodeMetrics.SERVE_CERTIFICATE,
                NodeMetrics.SERVE_CERTIFICATE_MEANING,
                "seconds",
                this::serveCertificateSeconds));
  }

  Tags tags() {
    return tags;
  }

  private Tags tagsOf(String group, String cluster) {
    return tags.and("cluster", cluster, "group", group, "host_cluster", host.cluster());
  }

  private void showStart(String name, Optional<StartProgress> start) {
    start.ifPresentOrElse(
        it -> starts.show(name, tagsOf(name, it.cluster()), it), () -> starts.hide(name));
  }

  private NodeMetrics bind(String name, PaxosNode<?, ?> node) {
    Tags ofGroup = tagsOf(name, node.details().identity().cluster().name());
    node.addTimings(durations);
    starts.hide(name);
    return NodeMetrics.ofGroup(node, registry, ofGroup, host::hostOf);
  }

  private double certificateSeconds() {
    return groups.all().values().stream()
        .flatMap(it -> it.status().certificateValidity().stream())
        .mapToDouble(left -> (double) left.toSeconds())
        .max() // that of a stopped group may be out of date
        .orElse(Double.NaN);
  }

  private double serveCertificateSeconds() {
    return groups.all().values().stream()
        .flatMap(it -> it.serveCertificateSeconds().stream())
        .min(Double::compare)
        .orElse(Double.NaN);
  }

  private Meter count(String name, String description, Predicate<NodeMetrics> condition) {
    return gauge(
        name, description, null, () -> groups.all().values().stream().filter(condition).count());
  }

  private Meter gauge(
      String name, String description, @Nullable String unit, Supplier<Number> value) {
    return Gauge.builder(name, value)
        .description(description)
        .baseUnit(unit)
        .tags(tags)
        .register(registry);
  }

  @Override
  public synchronized void close() {
    if (isClosed) {
      return; // the same names may belong to a restarted host by now
    }
    isClosed = true;
    starts.close();
    groups.close();
    meters.forEach(registry::remove);
    durations.meters().forEach(registry::remove);
  }
}
