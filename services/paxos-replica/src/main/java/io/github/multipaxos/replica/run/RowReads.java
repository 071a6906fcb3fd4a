package io.github.multipaxos.replica.run;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.logic.PooledQuery;
import io.github.multipaxos.client.port.RowRequest;
import io.github.multipaxos.client.port.RowSource;
import io.github.multipaxos.client.timing.QueryTimer;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.table.store.Catalog;
import io.github.multipaxos.task.Daemons;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the reads of the status port like queries: on a version, and in the pool (rule SV13). */
final class RowReads extends RowSource {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** A page ends after this time, so that the queries of the application get their turn. */
  private static final long PAGE_NANOS = 100_000_000;

  private final PaxosNode<?, ?> node;
  private final PooledQuery.Source pool;
  private final Catalog catalog;
  private final RequestTimes times;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  RowReads(PaxosNode<?, ?> node, PooledQuery.Source pool, Catalog catalog, RequestTimes times) {
    this.times = times;
    this.node = node;
    this.pool = pool;
    this.catalog = catalog;
  }

  @Override
  public String group() {
    return node.group().orElse("main");
  }

  @Override
  public CompletableFuture<List<Map<String, Object>>> tables(BooleanSupplier isAbandoned) {
    return run((at, hasEnded) -> catalog.describe(), isAbandoned);
  }

  @Override
  public CompletableFuture<Page> read(RowRequest request, BooleanSupplier isAbandoned) {
    return run(
        (at, hasEnded) -> {
          Function<BooleanSupplier, Page> work = catalog.read(request, at.slot());
          return () -> {
            long began = System.nanoTime();
            return work.apply(
                () -> hasEnded.getAsBoolean() || System.nanoTime() - began > PAGE_NANOS);
          };
        },
        isAbandoned);
  }

  private <T> CompletableFuture<T> run(
      BiFunction<Moment, BooleanSupplier, Supplier<T>> prepare, BooleanSupplier isAbandoned) {
    QueryTimer timer = new QueryTimer(times, times.pooled("paxos:rows"));
    PooledQuery.Read<T> read =
        hasEnded ->
            node.read(
                Consistency.LINEARIZABLE,
                at -> {
                  Supplier<T> work = prepare.apply(at, hasEnded);
                  return new Answer<>(() -> Daemons.callWith(loader, work), at.slot());
                },
                TIMEOUT);
    return new PooledQuery<T>(pool, timer, TIMEOUT, isAbandoned)
        .start(read, /* isUrgent= */ false)
        .thenApply(Answer::value);
  }
}
