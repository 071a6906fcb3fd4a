package io.github.multipaxos.client.logic;

import static io.github.multipaxos.client.timing.RequestType.NO_CODE;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.timing.QueryTimer;
import io.github.multipaxos.client.timing.RequestOutcome;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.retry.Failures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One typed query on its way through a member: it gets a version inside a read, and then runs in
 * the pool (rule SV5). Thread-safe.
 *
 * <p>A version keeps every row that commands replace after it. So a query that waits for a thread
 * repeats its read, and exchanges its version for the new one. To begin the read only when a thread
 * is free would leave that thread idle during each read, also for the other groups of its host.
 *
 * @param <T> the answer, which may be encoded
 */
public final class PooledQuery<T> {

  /** A waiting query repeats its read after this time, and keeps no version for twice as long. */
  private static final long RENEWAL_NANOS = 200_000_000;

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

  /** Begins a read that takes a version, whose tables throw once the argument says so. */
  public interface Read<T>
      extends Function<BooleanSupplier, CompletableFuture<Answer<Supplier<T>>>> {}

  private final CompletableFuture<Answer<T>> result = new CompletableFuture<>();
  private final Runnable task = this::run;
  private final long beganNanos;
  private final Duration timeout;
  private final Source source;
  private final BooleanSupplier isAbandoned;
  private final QueryTimer times;
  private volatile Registration timer = () -> {};

  /** Whether the handler has thrown no refusal. Its caller gets one all the same. */
  private volatile boolean hasFailed;

  /** The versions of the reads with lower numbers have been given up. */
  private volatile int keptRead;

  // The rest is guarded by this.
  private @Nullable Answer<Supplier<T>> version;
  private int reads;
  private boolean isQueued;
  private boolean isReading;
  private volatile boolean hasBegun;

  public PooledQuery(
      Source source, QueryTimer times, Duration timeout, BooleanSupplier isAbandoned) {
    this.times = times;
    this.source = source;
    this.beganNanos = source.clock().nanos();
    this.timeout = timeout;
    this.isAbandoned = isAbandoned;
  }

  private boolean hasEnded() {
    return result.isDone() || source.isClosed() || isAbandoned.getAsBoolean();
  }

  /** Does what {@link Source#prepare} does, for this query. */
  public Supplier<Object> prepare(Query<?, ?> query, Moment at, BooleanSupplier hasEnded) {
    Supplier<Object> work = source.prepare(query, at, hasEnded);
    return () -> {
      try {
        return work.get();
      } catch (Throwable e) {
        hasFailed = !(e instanceof RefusedException);
        throw e;
      }
    };
  }

  /** Runs the work that the latest read returns. Cancelling the result ends the query. */
  public CompletableFuture<Answer<T>> start(Read<T> read, boolean isUrgent) {
    Futures.when(
        read.apply(endOf(0)),
        Serial.DIRECT,
        work -> {
          keep(work, isUrgent);
          watch(read);
        },
        this::fail);
    return result;
  }

  private BooleanSupplier endOf(int read) {
    return () -> read < keptRead || hasEnded();
  }

  /** Keeps the version of the latest read, and queues the query unless it has its place. */
  private void keep(Answer<Supplier<T>> work, boolean isFirstInLine) {
    synchronized (this) {
      if (hasBegun) {
        return;
      }
      version = work;
      keptRead = reads;
      isReading = false;
      times.onVersion(work.slot());
      if (isQueued) {
        return;
      }
      isQueued = true;
    }
    QueryPool pool = source.pool();
    if (!pool.offer(task, isFirstInLine)) {
      fail(
          new RejectedException(
              ErrorCodes.OVERLOADED,
              QueryPool.MAX_WAITING
                  + " queries wait for a thread; retry after a pause, or raise query-threads",
              Duration.ofMillis(100)));
    }
    var _ =
        result.whenComplete(
            (answer, failure) -> {
              timer.close();
              if (failure != null) {
                pool.withdraw(task);
                times.count(RequestOutcome.ABANDONED, NO_CODE); // if it was cancelled
              }
            });
  }

  /** Sets the timer for the next renewal, or for the timeout. */
  private void watch(Read<T> read) {
    ClientClock clock = source.clock();
    long leftNanos = ClientClock.bounded(timeout) - (clock.nanos() - beganNanos);
    timer =
        leftNanos > RENEWAL_NANOS
            ? clock.after(RENEWAL_NANOS, () -> renew(read))
            : clock.after(Math.max(0, leftNanos), () -> fail(timedOut()));
    if (result.isDone()) {
      timer.close();
    }
  }

  private void renew(Read<T> read) {
    watch(read);
    int number;
    synchronized (this) {
      if (hasBegun) {
        return;
      } else if (isReading) { // The member may be applying a long backlog.
        version = null;
        keptRead = reads;
        return;
      }
      isReading = true;
      number = ++reads;
    }
    // If a thread has passed the query by meanwhile, then it was first in line.
    Futures.when(
        read.apply(endOf(number)),
        Serial.DIRECT,
        work -> keep(work, /* isFirstInLine= */ true),
        failure -> {
          if (!hasBegun && !waitsOnAfter(failure)) {
            fail(failure);
          }
        });
  }

  /** An overload ends no query that has been admitted. It keeps no version until its next read. */
  private synchronized boolean waitsOnAfter(Throwable failure) {
    version = null;
    isReading = false;
    return Failures.isRejected(failure, ErrorCodes.OVERLOADED);
  }

  private void run() {
    Answer<Supplier<T>> work;
    synchronized (this) {
      work = version;
      version = null;
      isQueued = false;
      hasBegun = work != null;
    }
    if (work == null) {
      return;
    }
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
      boolean isTimeout = Failures.groupOf(rejected).equals(ErrorCodes.DEADLINE);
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
          ErrorCodes.STOPPED,
          "the query was ended, because its replica has closed; send it to another member");
    }
    return new RejectedException(
        ErrorCodes.DEADLINE,
        isAbandoned.getAsBoolean()
            ? "the query was ended, because its connection has closed; send it to another member"
            : "the query has not ended within the remaining "
                + TimeUnit.MILLISECONDS.convert(timeout)
                + " ms; ask for less at once, or raise its timeout or query-threads");
  }
}
