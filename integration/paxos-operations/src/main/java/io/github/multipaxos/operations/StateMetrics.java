package io.github.multipaxos.operations;

import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.StateStatistics.Failures;
import io.github.multipaxos.StateStatistics.TableSize;
import io.github.multipaxos.client.port.Ports;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The {@link StateStatistics} of a node as metrics. Thread-safe.
 *
 * <p>A registry cannot ask for series that are new, and a failing command must not wait for one. So
 * each reading of the sum of the failures adds the series that are missing.
 */
final class StateMetrics {

  private final PaxosNode<?, ?> node;
  private final MeterRegistry registry;
  private final Tags tags;
  private final Set<Tags> known = ConcurrentHashMap.newKeySet();
  private final Queue<Meter> meters = new ConcurrentLinkedQueue<>();
  private final RequestMetrics requests;
  private volatile boolean isClosed;

  StateMetrics(PaxosNode<?, ?> node, MeterRegistry registry, Tags tags) {
    this.node = node;
    this.registry = registry;
    this.tags = tags;
    this.requests = new RequestMetrics(registry, tags, this::keep);
    keep(
        Gauge.builder("paxos.snapshot.size", node, it -> statistics().snapshotBytes())
            .description("the size of the newest snapshot; 0 if there is none")
            .baseUnit("bytes")
            .tags(tags)
            .register(registry));
    keep(
        FunctionCounter.builder("paxos.apply.failures", node, it -> sum(addMissing(), any -> true))
            .description(
                "calls of a TableMachine that have thrown and were undone, without refusals. Every replica counts them, also when it replays its log, so take the maximum of the members and not their sum")
            .tags(tags)
            .register(registry));
    keep(
        FunctionCounter.builder(
                "paxos.tables.stalled", node, it -> statistics().diskStalls().toNanos() / 1e9)
            .description(
                "how long tables on disk have waited for flushes, compactions or file descriptors")
            .baseUnit("seconds")
            .tags(tags)
            .register(registry));
    keep(
        Gauge.builder(
                "paxos.tables.compaction.pending",
                node,
                it -> statistics().pendingCompactionBytes())
            .description("what the compactions of tables on disk have yet to rewrite; an estimate")
            .baseUnit("bytes")
            .tags(tags)
            .register(registry));
    addMissing();
  }

  private StateStatistics statistics() {
    return node.details().statistics();
  }

  /**
   * Adds the series of new tables, migrations, requests and kinds of failures, and returns what it
   * has seen.
   */
  StateStatistics addMissing() {
    StateStatistics now = statistics();
    if (!isClosed) {
      now.tables().forEach(it -> addSize("table", it.name(), StateStatistics::tables));
      now.indexes().forEach(it -> addSize("index", it.name(), StateStatistics::indexes));
      now.migrations().stream()
          .filter(MigrationProgress::isDeclared)
          .forEach(it -> addMigration(it.table(), it.version()));
      now.failures().forEach(it -> addFailures(it.command(), it.exception()));
      requests.addMissing(Ports.of(node).times());
    }
    return now;
  }

  private void addSize(String kind, String name, Function<StateStatistics, List<TableSize>> all) {
    Tags own = tags.and(kind, name);
    if (known.add(own)) {
      keep(
          Gauge.builder(
                  "paxos." + kind + ".rows",
                  node,
                  it -> sizeOf(all.apply(statistics()), name, TableSize::rows))
              .description("the rows of the " + kind)
              .tags(own)
              .register(registry));
      keep(
          Gauge.builder(
                  "paxos." + kind + ".size",
                  node,
                  it -> sizeOf(all.apply(statistics()), name, TableSize::bytes))
              .description(
                  "the heap that the rows of the "
                      + kind
                      + " take, or would take if they were not on disk; an estimate")
              .baseUnit("bytes")
              .tags(own)
              .register(registry));
    }
  }

  private static long sizeOf(List<TableSize> tables, String table, ToLongFunction<TableSize> part) {
    return tables.stream().filter(it -> it.name().equals(table)).mapToLong(part).sum();
  }

  private void addMigration(String table, int version) {
    Tags own = tags.and("table", table, "command_version", String.valueOf(version));
    if (known.add(own)) {
      keep(
          Gauge.builder(
                  "paxos.migration.rows.done",
                  node,
                  it -> rowsOf(table, version, MigrationProgress::rowsDone))
              .description(
                  "the rows that the migration of the table to this command version has migrated")
              .tags(own)
              .register(registry));
      keep(
          Gauge.builder(
                  "paxos.migration.rows.left",
                  node,
                  it -> rowsOf(table, version, MigrationProgress::rowsLeft))
              .description(
                  "the rows that the migration has yet to migrate; an estimate, and 0 once it has finished")
              .tags(own)
              .register(registry));
    }
  }

  private long rowsOf(String table, int version, ToLongFunction<MigrationProgress> part) {
    return statistics().migrations().stream()
        .filter(it -> it.table().equals(table) && it.version() == version)
        .mapToLong(part)
        .sum();
  }

  private void addFailures(String command, String exception) {
    Tags own = tags.and("command", command, "exception", exception);
    if (known.add(own)) {
      Predicate<Failures> isOwn =
          it -> it.command().equals(command) && it.exception().equals(exception);
      keep(
          FunctionCounter.builder("paxos.commands.failed", node, it -> sum(statistics(), isOwn))
              .description(
                  "commands of this class that have thrown this class of exception. A series appears only after its first failure, so base alerts on paxos_apply_failures_total")
              .tags(own)
              .register(registry));
    }
  }

  private static long sum(StateStatistics statistics, Predicate<Failures> counts) {
    return statistics.failures().stream().filter(counts).mapToLong(Failures::count).sum();
  }

  /** Takes no lock, because a registry may hold one of its own while it reads a meter. */
  private void keep(Meter meter) {
    meters.add(meter);
    if (isClosed) {
      close();
    }
  }

  /** Removes the metrics from the registry. */
  void close() {
    isClosed = true;
    for (Meter meter = meters.poll(); meter != null; meter = meters.poll()) {
      registry.remove(meter);
    }
  }
}
