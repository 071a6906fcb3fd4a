package io.github.multipaxos.client.logic;

import static io.github.multipaxos.timing.RequestType.NO_CODE;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.timing.QueryTimer;
import io.github.multipaxos.timing.RequestOutcome;
import io.github.multipaxos.wrapper.QueryPool;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One typed query on its way through a member: it gets a version inside a read, and then runs in
 * the pool (rule SV5). Thread-safe.
 *
 * @param <T> the answer, which may be encoded
 */
public final class PooledQuery<T> {

  /** The part of a state machine that runs queries on versions of its state. */
  public interface Source {

    QueryPool pool();

    /** Returns the clock that ends the queries. */
    ClientClock clock();

    /** Returns whether the replica has been closed. Called by any thread. */
    boolean isClosed();

    /**
     * Takes a version inside a read, and returns what answers the query from it on any thread.
     *
     * @param hasEnded makes the tables of the version throw
     */
    Supplier<Object> prepare(Query<?, ?> query, Moment at, BooleanSupplier hasEnded);

    /** Begins to time a query under its type. Called by any thread. */
    QueryTimer timerOf(Query<?, ?> query);
  }

  private final CompletableFuture<Answer<T>> result = new CompletableFuture<>();
  private final long beganNanos;
  private final Duration timeout;
  private final Source source;
  private final BooleanSupplier isAbandoned;
  private final QueryTimer times;

  /** Whether the handler has thrown no refusal. Its caller gets one all the same. */
  private volatile boolean hasFailed;

  public PooledQuery(
      Source source, QueryTimer times, Duration timeout, BooleanSupplier isAbandoned) {
    this.times = times;
    this.source = source;
    this.beganNanos = source.clock().nanos();
    this.timeout = timeout;
    this.isAbandoned = isAbandoned;
  }

  public boolean hasEnded() {
    return result.isDone() || source.isClosed() || isAbandoned.getAsBoolean();
  }

  /** Does what {@link Source#prepare} does, for this query. */
  public Supplier<Object> prepare(Query<?, ?> query, Moment at) {
    Supplier<Object> work = source.prepare(query, at, this::hasEnded);
    return () -> {
      try {
        return work.get();
      } catch (Throwable e) {
        hasFailed = !(e instanceof RefusedException);
        throw e;
      }
    };
  }

  /** Runs the work that a read returns. Cancelling the result ends the query. */
  public CompletableFuture<Answer<T>> after(
      CompletableFuture<Answer<Supplier<T>>> read, boolean isUrgent) {
    Futures.when(read, Serial.DIRECT, work -> queue(work, source.pool(), isUrgent), this::fail);
    return result;
  }

  private void queue(Answer<Supplier<T>> work, QueryPool pool, boolean isUrgent) {
    times.onVersion(work.slot());
    Runnable task = () -> run(work);
    if (!pool.offer(task, isUrgent)) {
      fail(
          new RejectedException(
              RejectionReason.OVERLOADED,
              QueryPool.MAX_WAITING
                  + " queries wait for a thread; retry after a pause, or raise query-threads",
              Duration.ofMillis(100)));
      return;
    }
    long leftNanos = ClientClock.bounded(timeout) - (source.clock().nanos() - beganNanos);
    Registration timer = source.clock().after(Math.max(0, leftNanos), () -> fail(timedOut()));
    var unused =
        result.whenComplete(
            (answer, failure) -> {
              timer.close();
              if (failure != null) {
                pool.withdraw(task);
                times.count(RequestOutcome.ABANDONED, NO_CODE); // if it was cancelled
              }
            });
  }

  private void run(Answer<Supplier<T>> work) {
    try {
      if (hasEnded()) {
        throw timedOut();
      }
      T value = runTimed(work.value());
      if (hasEnded()) { // The query may have caught what its tables have thrown.
        throw timedOut();
      }
      times.count(RequestOutcome.SUCCESS, NO_CODE);
      result.complete(new Answer<>(value, work.slot()));
    } catch (Throwable e) {
      fail(hasEnded() ? timedOut() : e);
    }
  }

  private T runTimed(Supplier<T> work) {
    times.beginRun();
    try {
      return work.get();
    } finally {
      times.endRun();
    }
  }

  /** Counts the query first, so that a caller who has the failure finds it in the metrics. */
  private void fail(Throwable failure) {
    if (isAbandoned.getAsBoolean() || result.isCancelled()) {
      times.count(RequestOutcome.ABANDONED, NO_CODE);
    } else if (failure instanceof RejectedException rejected) {
      boolean isTimeout = rejected.reason() == RejectionReason.DEADLINE;
      times.count(
          isTimeout ? RequestOutcome.TIMEOUT : RequestOutcome.REJECTED,
          isTimeout ? NO_CODE : rejected.code());
    } else if (failure instanceof RefusedException refusal && !hasFailed) {
      times.count(RequestOutcome.REFUSED, refusal.code());
    } else {
      times.count(RequestOutcome.FAILED, NO_CODE);
    }
    result.completeExceptionally(failure);
  }

  private RejectedException timedOut() {
    if (source.isClosed()) {
      return new RejectedException(
          RejectionReason.STOPPED,
          "the query was ended, because its replica has closed; send it to another member");
    }
    return new RejectedException(
        RejectionReason.DEADLINE,
        isAbandoned.getAsBoolean()
            ? "the query was ended, because its connection has closed; send it to another member"
            : "the query has not ended within the remaining "
                + TimeUnit.MILLISECONDS.convert(timeout)
                + " ms; ask for less at once, or raise its timeout or query-threads");
  }
}
