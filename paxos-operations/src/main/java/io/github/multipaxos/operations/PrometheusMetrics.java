package io.github.multipaxos.operations;

import io.github.multipaxos.PaxosNode;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.util.Optional;

/** A registry for one node, for applications that have none of their own. */
final class PrometheusMetrics implements AutoCloseable {

  private final CachedWallClock clock = new CachedWallClock(Clock.SYSTEM);
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
  private final NodeMetrics metrics;

  PrometheusMetrics(PaxosNode<?, ?> node, Optional<Path> data) {
    metrics = NodeMetrics.bind(node, registry);
    data.ifPresent(it -> new DiskSpaceMetrics(it.toFile(), metrics.tags()).bindTo(registry));
  }

  /** Advances the time by which the maxima of timers expire. To be called about once per second. */
  void updateClock() {
    clock.update();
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
