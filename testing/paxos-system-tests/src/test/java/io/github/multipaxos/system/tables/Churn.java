package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.Depot.Request;
import io.github.multipaxos.system.tables.Depot.Result;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Has small rows, and the requests of a depot. {@code COUNT} changes rows and timers by the seed
 * that it carries.
 */
class Churn extends TableMachine<Churn.State, Request, Result> {

  record State(Table<Long, Long> rows, Deadlines<Long> timers) {}

  Churn() {
    onDue(State::timers, (key, at) -> state().rows().put(key, at.timeMillis() % 1000));
  }

  @Override
  public Result apply(Request request, Moment at) {
    Table<Long, Long> rows = state().rows();
    long end = rows.isEmpty() ? 0 : rows.lastKey() + 1;
    switch (request.op()) {
      case ADD ->
          LongStream.range(end, end + request.number()).forEach(it -> rows.put(it, it % 1000));
      case CLEAR -> rows.clear();
      default -> {
        Random random = new Random(request.number());
        long from = random.nextLong(end);
        Table<Long, Long> range = rows.subMap(from, from + random.nextInt(40));
        range
            .keySet()
            .forEach(it -> state().timers().schedule(it, at.timeMillis() + random.nextInt(200)));
        long sum = range.descendingMap().values().stream().reduce(0L, (all, it) -> 31 * all + it);
        range.clear();
        if (random.nextInt(5) == 0) {
          throw new RefusedException("undone");
        }
        return new Result(sum);
      }
    }
    return new Result(rows.size());
  }

  @Override
  public Result query(Request request, Moment at) {
    return new Result(state().rows().size());
  }

  /**
   * Runs a task while commands are in flight, none of which may fail. Returns their longest wait.
   */
  static Duration underLoad(DepotCluster cluster, Callable<?> task) throws Exception {
    return underLoad(cluster, Duration.ZERO, task);
  }

  /**
   * Pauses after each eight commands, because a member on disk may be too slow to pace those in the
   * heap.
   */
  static Duration underLoad(DepotCluster cluster, Duration pause, Callable<?> task)
      throws Exception {
    var client = cluster.client();
    AtomicBoolean isDone = new AtomicBoolean();
    AtomicLong longestNanos = new AtomicLong();
    CompletableFuture<?> load =
        CompletableFuture.runAsync(
            () -> {
              for (long seed = 0;
                  !isDone.get() || seed < (pause.isZero() ? 2000 : 200);
                  seed += 8) {
                LockSupport.parkNanos(isDone.get() ? 0 : pause.toNanos());
                long began = System.nanoTime();
                for (var each :
                    LongStream.range(seed, seed + 8)
                        .mapToObj(it -> client.exec(Op.COUNT.of(it)))
                        .toList()) {
                  assertThat(Depot.outcome(each)).matches("OK|INVALID .*undone");
                }
                longestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
              }
            });
    try {
      task.call();
    } finally {
      isDone.set(true);
    }
    load.join();
    return Duration.ofNanos(longestNanos.get());
  }

  public static void main(String[] settings) throws Exception {
    Depot.serve(Replica.start(new Churn(), Depot.settings(settings)));
  }
}
