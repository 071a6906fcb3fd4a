package io.github.multipaxos.operations;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.commit.InDoubt;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A registry for one node, for applications that have none of their own. */
final class PrometheusMetrics implements AutoCloseable {

  private final PrometheusMeterRegistry registry;
  private final NodeMetrics metrics;

  PrometheusMetrics(PaxosNode<?, ?> node, Optional<Path> data, Consumer<Runnable> eachSecond) {
    Clock clock = new CachedWallClock(Clock.SYSTEM, eachSecond);
    registry =
        new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
    metrics = NodeMetrics.bind(node, registry);
    data.ifPresent(it -> new DiskSpaceMetrics(it.toFile(), metrics.tags()).bindTo(registry));
  }

  InDoubtMetrics addInDoubt(Supplier<List<InDoubt>> reader) {
    return new InDoubtMetrics(reader, registry, metrics.tags());
  }

  String scrape() {
    return registry.scrape();
  }

  @Override
  public void close() {
    metrics.close();
    registry.close();
  }
}
