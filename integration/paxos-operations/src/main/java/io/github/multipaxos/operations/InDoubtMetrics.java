package io.github.multipaxos.operations;

import io.github.multipaxos.commit.InDoubt;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The gauges of {@link InDoubtStatus}, whose table must also work without Micrometer. */
final class InDoubtMetrics {

  private final MeterRegistry registry;
  private final List<Gauge> gauges;

  InDoubtMetrics(Supplier<List<InDoubt>> reader, MeterRegistry registry, String[] tags) {
    this(reader, registry, Tags.of(tags));
  }

  InDoubtMetrics(Supplier<List<InDoubt>> reader, MeterRegistry registry, Tags tags) {
    this.registry = registry;
    this.gauges =
        List.of(
            Gauge.builder("paxos.transactions.in.doubt", () -> measure(reader, List::size))
                .description("transactions that are unfinished after 2 s, or need an operator")
                .tags(tags)
                .register(registry),
            Gauge.builder(
                    "paxos.transactions.in.doubt.age",
                    () -> measure(reader, InDoubtMetrics::oldestSeconds))
                .description("the age of the oldest transaction in doubt; 0 if there is none")
                .baseUnit("seconds")
                .tags(tags)
                .register(registry));
  }

  private static double measure(
      Supplier<List<InDoubt>> reader, ToDoubleFunction<List<InDoubt>> value) {
    try {
      return value.applyAsDouble(reader.get());
    } catch (IllegalStateException unanswered) {
      return Double.NaN;
    }
  }

  private static double oldestSeconds(List<InDoubt> all) {
    return all.isEmpty()
        ? 0
        : Math.max(0, Duration.between(all.get(0).since(), Instant.now()).toMillis() / 1000.0);
  }

  void remove() {
    gauges.forEach(registry::remove);
  }
}
