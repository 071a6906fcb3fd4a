package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.QueryPool;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.task.Wakeups;
import io.github.multipaxos.wrapper.TableLimits;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Rule SV5. */
@Isolated("it fills the pool that all replicas without a host share")
class TypedQueriesTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final AtomicInteger RUNNING = new AtomicInteger();
  private static final AtomicReference<WeakReference<Object>> LATEST_ROWS = new AtomicReference<>();
  private static volatile boolean isReleased;

  static final class Counter extends TableMachine<State, Request, Object> {
    @Override
    public Service<Request, Object, Object> service() {
      return super.service().withUrgent(it -> it instanceof Scan scan && scan.isUrgent);
    }

    @Override
    public Object query(Request query, Moment at) {
      throw new IllegalStateException("a typed query must bypass this");
    }
  }

  record State(Table<Integer, Integer> rows, Tokens ids) {
    State {
      LATEST_ROWS.set(new WeakReference<>(rows));
    }
  }

  sealed interface Request {}

  record Add() implements Request, Command<Counter, Integer> {
    @Override
    public Integer applyTo(Counter counter, Moment at) {
      return counter.state().rows.merge(0, 1, Integer::sum);
    }
  }

  record Draw() implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      return state.ids.next(at);
    }
  }

  /** Scans again and again, until the test releases it. */
  record Scan(boolean isUrgent) implements Request, Query<State, Integer> {
    @Override
    public Integer readFrom(State state, Moment at) {
      RUNNING.incrementAndGet();
      try {
        while (!isReleased) {
          state.rows.forEach((key, value) -> LockSupport.parkNanos(1_000_000));
        }
        return state.rows.get(0);
      } finally {
        RUNNING.decrementAndGet();
      }
    }
  }

  private final Replicas cluster = new Replicas(1, id -> new Counter());

  @BeforeEach
  void addARow() {
    isReleased = false;
    cluster.propose(new Add());
  }

  @AfterEach
  void close() {
    isReleased = true;
    cluster.close();
    awaitRunning(0);
  }

  private static void awaitRunning(int count) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> RUNNING.get() == count);
  }

  private List<String> outcomesOf(String query) {
    var times = Ports.of(cluster.node(1)).times();
    return times.pooled(query).tallies().stream()
        .filter(it -> it.count() > 0)
        .map(it -> it.outcome().label() + " " + it.code())
        .toList();
  }

  @Test
  void aQueryThatDrawsATokenIsRefused() {
    assertThat(Desk.codeOf(cluster.replica(1).client().call(new Draw()))).isEqualTo("INVALID");
  }

  @Test
  void writesGoOnBesideAFullPoolAndEachRunningQueryKeepsItsMoment() {
    var client = cluster.replica(1).client();
    List<CompletableFuture<Answer<Integer>>> answers = new ArrayList<>();

    for (int i = 0; i < TableLimits.DEFAULT_QUERY_THREADS; i++) {
      answers.add(client.call(new Scan(i % 2 == 0), CallOptions.defaults().withTimeout(HOUR)));
      awaitRunning(i + 1);
      assertThat(cluster.<State>replica(1).read(it -> it.rows.get(0)).join()).isEqualTo(i + 1);
      cluster.propose(new Add());
    }
    isReleased = true;

    assertThat(answers.stream().map(it -> it.join().value()))
        .isEqualTo(IntStream.rangeClosed(1, answers.size()).boxed().toList());
  }

  @Test
  void aQueryThatWaitsForAThreadKeepsNoOldVersion() {
    var client = cluster.replica(1).client();
    for (int i = 0; i < TableLimits.DEFAULT_QUERY_THREADS; i++) {
      var _ =
          client.call(
              new Scan(false),
              CallOptions.defaults().withConsistency(Consistency.LOCAL).withTimeout(HOUR));
    }
    awaitRunning(TableLimits.DEFAULT_QUERY_THREADS);
    var before = LATEST_ROWS.get();
    var waiting = client.call(new Scan(false), CallOptions.defaults().withTimeout(HOUR));
    var first = Awaitility.await().until(LATEST_ROWS::get, it -> !it.equals(before));

    cluster.propose(new Add());

    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              System.gc();
              return first.refersTo(null);
            });
    isReleased = true;
    assertThat(waiting.join().value()).isPositive();
  }

  @Test
  void aScanEndsAtItsTimeout() {
    var answer =
        cluster
            .replica(1)
            .client()
            .call(
                new Scan(false),
                CallOptions.defaults()
                    .withConsistency(Consistency.LOCAL)
                    .withTimeout(Duration.ofMillis(300)));

    assertThat(Desk.codeOf(answer)).isEqualTo("DEADLINE");
    assertThat(outcomesOf("Scan")).containsExactly("timeout none");
    awaitRunning(0);
  }

  @Test
  void aScanEndsWhenItsClientHasGone() throws IOException {
    var client = cluster.remote(1, Authorizer.allowingAll());
    var _ =
        client.call(
            new Scan(false),
            CallOptions.defaults().withConsistency(Consistency.LOCAL).withTimeout(HOUR));
    awaitRunning(1);

    client.close();

    awaitRunning(0);
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !outcomesOf("Scan").isEmpty());
    assertThat(outcomesOf("Scan")).containsExactly("abandoned none");
  }

  @Test
  void aScanEndsWhenItsReplicaIsClosed() {
    var answer =
        cluster
            .replica(1)
            .client()
            .call(
                new Scan(false),
                CallOptions.defaults().withConsistency(Consistency.LOCAL).withTimeout(HOUR));
    awaitRunning(1);

    cluster.stop(1);

    awaitRunning(0);
    assertThat(Desk.codeOf(answer)).isNotEqualTo("OK");
  }

  @Test
  void aRunOfQueriesStartsAThreadForEachAtItsEnd() {
    List<Runnable> started = new ArrayList<>();
    QueryPool pool = new QueryPool(3, started::add);

    boolean isOutermost = Wakeups.FOR_REPLIES.hold();
    pool.offer(() -> {}, false);
    pool.offer(() -> {}, false);
    int startedWithin = started.size();
    Wakeups.FOR_REPLIES.release(isOutermost);

    assertThat(startedWithin).isZero();
    assertThat(started).hasSize(2);
    pool.offer(() -> {}, false);
    pool.offer(() -> {}, false);
    assertThat(started).hasSize(3);
  }

  @Test
  void aFullQueueTakesOnlyUrgentQueriesAndRunsThemFirst() throws InterruptedException {
    QueryPool pool = new QueryPool(1);
    BlockingQueue<String> ran = new LinkedBlockingQueue<>();
    Semaphore goOn = new Semaphore(0);
    Runnable plain = () -> ran.add("plain");
    pool.offer(
        () -> {
          ran.add("slow");
          goOn.acquireUninterruptibly();
        },
        false);
    ran.take();

    assertThat(IntStream.range(0, 2000).filter(it -> pool.offer(plain, false))).hasSize(1024);
    pool.withdraw(plain);
    assertThat(pool.offer(plain, false)).isTrue();
    assertThat(pool.offer(() -> ran.add("urgent"), true)).isTrue();
    goOn.release();

    assertThat(List.of(ran.take(), ran.take())).containsExactly("urgent", "plain");
  }
}
