package io.github.multipaxos.operations;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.commit.InDoubt;
import io.github.multipaxos.coordination.proto.Totals;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A registry for one node or host, for applications that have none of their own. */
final class PrometheusMetrics implements AutoCloseable {

  private final PrometheusMeterRegistry registry;
  private final Tags tags;
  private final Runnable unbind;

  PrometheusMetrics(PaxosNode<?, ?> node, Optional<Path> data, Consumer<Runnable> eachSecond) {
    registry = registry(eachSecond);
    NodeMetrics metrics = NodeMetrics.bind(node, registry);
    tags = metrics.tags();
    unbind = metrics::close;
    data.ifPresent(this::addDisk);
  }

  PrometheusMetrics(HostView host, Optional<Path> data, Consumer<Runnable> eachSecond) {
    registry = registry(eachSecond);
    GroupMetrics metrics = new GroupMetrics(host, registry);
    tags = metrics.tags();
    unbind = metrics::close;
    data.ifPresent(this::addDisk);
  }

  private static PrometheusMeterRegistry registry(Consumer<Runnable> eachSecond) {
    Clock clock = new CachedWallClock(Clock.SYSTEM, eachSecond);
    return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
  }

  private void addDisk(Path data) {
    new DiskSpaceMetrics(data.toFile(), tags).bindTo(registry);
  }

  /**
   * Adds the gauges of transactions in doubt.
   *
   * @param cluster the cluster of the group with the decisions, if it is one of this host
   */
  InDoubtMetrics addInDoubt(Supplier<List<InDoubt>> reader, Optional<String> cluster) {
    Tags with =
        cluster
            .filter(it -> registry.find("paxos.live").tag("cluster", it).meter() != null)
            .map(it -> tags.and("cluster", it))
            .orElse(tags);
    return new InDoubtMetrics(reader, registry, with);
  }

  LockMetrics addLocks(Supplier<Optional<Totals>> reader) {
    return new LockMetrics(reader, registry, tags);
  }

  String scrape() {
    return registry.scrape();
  }

  @Override
  public void close() {
    unbind.run();
    registry.close();
  }
}
