package io.github.multipaxos.operations;

import io.github.multipaxos.coordination.proto.Totals;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The gauges of {@link LockStatus}, whose table must also work without Micrometer. */
final class LockMetrics {

  private final Supplier<Optional<Totals>> reader;
  private final MeterRegistry registry;
  private final Tags tags;
  private final List<Gauge> gauges = new ArrayList<>();

  LockMetrics(Supplier<Optional<Totals>> reader, MeterRegistry registry, String[] tags) {
    this(reader, registry, Tags.of(tags));
  }

  LockMetrics(Supplier<Optional<Totals>> reader, MeterRegistry registry, Tags tags) {
    this.reader = reader;
    this.registry = registry;
    this.tags = tags;
    add(
        "paxos.locks.held",
        "permits of locks and semaphores that are held, also in a lock delay",
        Totals::getHolders);
    add("paxos.locks.waiters", "requests that wait for a permit", Totals::getWaiters);
    add(
        "paxos.locks.bytes",
        "the size of all holders and waiters, as it counts towards their limit",
        Totals::getLockBytes);
    add("paxos.config.entries", "entries of the configuration", Totals::getEntries);
    add(
        "paxos.config.bytes",
        "the size of all entries of the configuration, as it counts towards their limit",
        Totals::getEntryBytes);
  }

  private void add(String name, String description, ToDoubleFunction<Totals> value) {
    gauges.add(
        Gauge.builder(name, () -> reader.get().map(value::applyAsDouble).orElse(Double.NaN))
            .description(description)
            .tags(tags)
            .register(registry));
  }

  void remove() {
    gauges.forEach(registry::remove);
  }
}
