package io.github.multipaxos.client.logic;

import io.github.multipaxos.client.Answer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The queries of a client at one kind of consistency: keeps them within a window, which grows while
 * they are answered quickly, and repeats them. Thread-safe.
 *
 * @param <R> the result type
 */
final class Queries<R> {

  /** What a server takes from one connection by default. */
  private static final int MIN_WINDOW = 256;

  private static final int MAX_WINDOW = 8192;
  private static final int URGENT_RESERVE = 16;

  private final Attempts attempts;
  private final CallQueue queue;
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger window = new AtomicInteger(MIN_WINDOW);

  Queries(Attempts attempts) {
    this.attempts = attempts;
    this.queue =
        new CallQueue(
            attempts,
            () ->
                "the query timed out behind earlier queries of this client; check that a majority"
                    + " of the members is up and can be reached");
  }

  CompletableFuture<Answer<R>> add(
      Function<Duration, CompletableFuture<Answer<R>>> attempt,
      Duration timeout,
      boolean isUrgent) {
    Query query = new Query(attempt, timeout, isUrgent);
    queue.add(query);
    return query.result;
  }

  /** Fails the queries that were not sent. */
  void close(RuntimeException why) {
    queue.close(why);
  }

  private final class Query extends CallQueue.Call {
    private final Function<Duration, CompletableFuture<Answer<R>>> attempt;
    private final int reserve;
    private volatile @Nullable CompletableFuture<?> sent;

    final CompletableFuture<Answer<R>> result =
        new CompletableFuture<>() {
          @Override
          public boolean cancel(boolean mayInterrupt) {
            boolean isCancelled = super.cancel(mayInterrupt);
            CompletableFuture<?> repeated = sent;
            if (repeated != null) {
              repeated.cancel(mayInterrupt);
            }
            return isCancelled;
          }
        };

    Query(
        Function<Duration, CompletableFuture<Answer<R>>> attempt,
        Duration timeout,
        boolean isUrgent) {
      super(queue, ClientClock.bounded(timeout), isUrgent);
      this.attempt = attempt;
      this.reserve = isUrgent ? URGENT_RESERVE : 0;
    }

    @Override
    protected boolean isWithdrawn() {
      return result.isCancelled();
    }

    @Override
    protected boolean takeRoom() {
      if (inFlight.get() >= window.get() + reserve) {
        return false;
      }
      inFlight.incrementAndGet();
      return true;
    }

    @Override
    protected void start(long leftNanos) {
      CompletableFuture<Answer<R>> outcome =
          attempts.beginQuery(attempt, leftNanos, this).outcome();
      sent = outcome;
      var _ = outcome.whenComplete(this::onEnd);
    }

    private void onEnd(@Nullable Answer<R> answer, @Nullable Throwable failure) {
      int before = inFlight.getAndDecrement();
      if (before >= window.get() || failure != null) {
        int step = failure == null && queue.wantsMoreRoom() ? 1 : -1;
        window.updateAndGet(it -> Math.max(MIN_WINDOW, Math.min(MAX_WINDOW, it + step)));
      }
      queue.onEnd(this, failure);
      if (failure == null) {
        result.complete(answer);
      } else {
        result.completeExceptionally(failure);
      }
    }

    @Override
    protected void reject(RuntimeException why) {
      result.completeExceptionally(why);
    }
  }
}
