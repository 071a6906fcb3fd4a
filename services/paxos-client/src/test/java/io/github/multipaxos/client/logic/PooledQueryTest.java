package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.timing.QueryTimer;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.request.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The versions of a query that waits for a thread (rule SV5). */
class PooledQueryTest implements PooledQuery.Source {

  private final FakeClock clock = new FakeClock();
  private final List<Runnable> threads = new ArrayList<>();
  private final QueryPool pool = new QueryPool(1, threads::add);
  private final List<Read> reads = new ArrayList<>();
  private final List<String> ran = new ArrayList<>();
  private final CompletableFuture<Answer<String>> result = ask();

  private record Read(BooleanSupplier hasEnded, CompletableFuture<Answer<Supplier<String>>> work) {}

  private CompletableFuture<Answer<String>> ask() {
    RequestTimes times = new RequestTimes();
    QueryTimer timer = new QueryTimer(times, times.pooled("Find"));
    return new PooledQuery<String>(this, timer, Duration.ofSeconds(1), () -> false)
        .start(
            hasEnded -> {
              Read read = new Read(hasEnded, new CompletableFuture<>());
              reads.add(read);
              return read.work;
            },
            /* isUrgent= */ false);
  }

  private void answer(int read, long slot) {
    Supplier<String> work =
        () -> {
          ran.add("slot " + slot);
          return "found";
        };
    reads.get(read).work.complete(new Answer<>(work, slot));
  }

  private void freeTheThread() {
    threads.remove(0).run();
  }

  private List<Boolean> givenUp() {
    return reads.stream().map(it -> it.hasEnded.getAsBoolean()).toList();
  }

  @Test
  void readsOnceIfAThreadIsSoonFree() {
    answer(0, 7);
    clock.advance(199);
    freeTheThread();

    assertThat(result).isCompletedWithValue(new Answer<>("found", 7));
    assertThat(reads).hasSize(1);
    assertThat(clock.timers()).isZero();
  }

  @Test
  void exchangesItsVersionAndKeepsItsPlace() {
    pool.offer(() -> ran.add("earlier"), false);
    answer(0, 7);
    pool.offer(() -> ran.add("later"), false);

    clock.advance(200);
    answer(1, 8);
    clock.advance(200);
    answer(2, 9);

    assertThat(givenUp()).containsExactly(true, true, false);
    freeTheThread();
    assertThat(ran).containsExactly("earlier", "slot 9", "later");
    assertThat(result).isCompletedWithValue(new Answer<>("found", 9));
  }

  @Test
  void runsOnTheVersionThatItHasIfAThreadIsFreeDuringARead() {
    answer(0, 7);
    clock.advance(200);

    freeTheThread();
    answer(1, 8);

    assertThat(ran).containsExactly("slot 7");
    assertThat(threads).isEmpty();
  }

  @Test
  void hasNoVersionAndNoThreadDuringALongReadAndIsThenFirstInLine() {
    answer(0, 7);
    pool.offer(() -> ran.add("of another group"), false);

    clock.advance(600);

    assertThat(givenUp()).containsExactly(true, false);
    freeTheThread();
    pool.offer(() -> ran.add("later"), false);
    answer(1, 9);
    freeTheThread();
    assertThat(ran).containsExactly("of another group", "slot 9", "later");
  }

  @Test
  void failsAsItsRepeatedReadDoes() {
    RejectedException stopped = new RejectedException(ErrorCodes.STOPPED, "it has stopped");
    answer(0, 7);
    clock.advance(200);

    reads.get(1).work.completeExceptionally(stopped);

    assertThat(result.handle((answer, failure) -> failure).getNow(null)).isSameAs(stopped);
    assertThat(clock.timers()).isZero();
  }

  @Test
  void readsAgainIfAnOverloadRejectsItsRepeatedRead() {
    answer(0, 7);
    clock.advance(200);
    reads.get(1).work.completeExceptionally(new RejectedException(ErrorCodes.OVERLOADED, ""));
    freeTheThread();

    clock.advance(200);
    answer(2, 9);
    freeTheThread();

    assertThat(result).isCompletedWithValue(new Answer<>("found", 9));
  }

  @Test
  void endsAtItsTimeoutWhichBeginsBeforeItsFirstRead() {
    clock.advance(50);
    answer(0, 7);
    clock.advance(949);
    assertThat(result).isNotDone();

    clock.advance(1);

    assertThat(result.handle((answer, failure) -> failure).getNow(null))
        .hasMessageContaining("has not ended within the remaining 1000 ms");
    answer(1, 8);
    freeTheThread();
    assertThat(ran).isEmpty();
  }

  @Override
  public QueryPool pool() {
    return pool;
  }

  @Override
  public ClientClock clock() {
    return clock;
  }

  @Override
  public boolean isClosed() {
    return false;
  }

  @Override
  public Supplier<Object> prepare(Query<?, ?> query, Moment at, BooleanSupplier hasEnded) {
    throw new UnsupportedOperationException();
  }

  @Override
  public QueryTimer timerOf(Query<?, ?> query) {
    throw new UnsupportedOperationException();
  }
}
