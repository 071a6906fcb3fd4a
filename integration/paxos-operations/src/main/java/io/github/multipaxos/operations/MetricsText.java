package io.github.multipaxos.operations;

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
  private final Optional<PrometheusMetrics> own;

  private MetricsText(Optional<Supplier<String>> text, Optional<PrometheusMetrics> own) {
    this.text = text;
    this.own = own;
  }

  static MetricsText of(OperationsOptions options, Supplier<PrometheusMetrics> own) {
    if (options.metrics().isPresent() || !hasMicrometer()) {
      return new MetricsText(options.metrics(), Optional.empty());
    }
    PrometheusMetrics metrics = own.get();
    return new MetricsText(Optional.of(metrics::scrape), Optional.of(metrics));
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

  /** Returns the registry of this node; empty if the application has one, or lacks Micrometer. */
  Optional<PrometheusMetrics> own() {
    return own;
  }

  @Override
  public void close() {
    if (own.isPresent()) {
      own.get().close();
    }
  }
}
