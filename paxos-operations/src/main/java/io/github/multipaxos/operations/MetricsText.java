package io.github.multipaxos.operations;

import io.github.multipaxos.PaxosNode;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Returns the text of {@code /metrics}: that of the application, or that of a registry for this
 * node if Micrometer is present. Only {@link PrometheusMetrics} uses classes of Micrometer.
 */
final class MetricsText implements AutoCloseable {

  static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";
  static final String MISSING =
      "no metrics: add io.micrometer:micrometer-registry-prometheus to the class path\n";

  private final Optional<Supplier<String>> text;
  private final Runnable close;

  private MetricsText(Optional<Supplier<String>> text, Runnable close) {
    this.text = text;
    this.close = close;
  }

  static MetricsText of(PaxosNode<?, ?> node, OperationsOptions options, RequestThreads threads) {
    if (options.metrics().isPresent() || !hasMicrometer()) {
      return new MetricsText(options.metrics(), () -> {});
    }
    PrometheusMetrics metrics = new PrometheusMetrics(node, options.data(), threads::eachSecond);
    return new MetricsText(Optional.of(metrics::scrape), metrics::close);
  }

  private static boolean hasMicrometer() {
    try {
      Class.forName("io.micrometer.prometheusmetrics.PrometheusMeterRegistry");
      return true;
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  /** Returns the metrics now; empty if there are none. */
  Optional<String> scrape() {
    return text.map(Supplier::get);
  }

  @Override
  public void close() {
    close.run();
  }
}
