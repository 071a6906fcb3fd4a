package io.github.multipaxos.retry;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Repeats an idempotent call until it succeeds or its policy gives up. Attempts never overlap.
 *
 * <p>If no attempt succeeds and any of them may have been applied, the call fails with an unknown
 * outcome, even if the last attempt was rejected.
 *
 * @param <T> the result type of the call
 */
public final class Retry<T> {

  /** Longer timeouts are capped, so that they cannot overflow in nanoseconds. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

  private final Function<Duration, CompletableFuture<T>> call;
  private final RetryPolicy policy;
  private final RetryTimer timer;
  private final @Nullable Queued queued;
  private final long deadlineNanos;
  private final CompletableFuture<T> outcome = new CompletableFuture<>();
  private volatile boolean mayBeApplied;

  private Retry(
      Function<Duration, CompletableFuture<T>> call,
      RetryPolicy policy,
      RetryTimer timer,
      Duration timeout,
      @Nullable Queued queued) {
    this.queued = queued;
    this.call = call;
    this.policy = policy;
    this.timer = timer;
    this.deadlineNanos =
        timer.nanos() + (timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT).toNanos();
  }

  /**
   * Starts the first attempt.
   *
   * @param call makes one attempt with the given timeout
   * @param mayBeApplied whether the same call may have been made before
   * @param queued the call in its queue, whose budget limits retries under overload; null for none
   */
  public static <T> Retry<T> begin(
      Function<Duration, CompletableFuture<T>> call,
      RetryPolicy policy,
      RetryTimer timer,
      Duration timeout,
      boolean mayBeApplied,
      @Nullable Queued queued) {
    Retry<T> retry = new Retry<>(call, policy, timer, timeout, queued);
    retry.mayBeApplied = mayBeApplied;
    retry.attempt(retry.leftNanos());
    return retry;
  }

  /**
   * Returns the future of the result. It fails with a {@link PaxosException}, or with the exception
   * that an attempt threw. Cancelling it ends the attempts.
   */
  public CompletableFuture<T> outcome() {
    return outcome;
  }

  /** Returns whether an attempt with an unknown outcome may have been applied. */
  public boolean mayBeApplied() {
    return mayBeApplied;
  }

  private void attempt(long leftNanos) {
    try {
      var _ =
          call.apply(Duration.ofNanos(policy.attemptNanos(leftNanos))).whenComplete(this::ended);
    } catch (Exception | Error e) { // of a codec; a session must still release the sequence number
      outcome.completeExceptionally(e);
    }
  }

  private void ended(@Nullable T result, @Nullable Throwable thrown) {
    Throwable failure =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    if (failure == null) {
      outcome.complete(result);
    } else if (failure instanceof PaxosException known) {
      if (known instanceof OutcomeUnknownException) {
        mayBeApplied = true;
      } else if (known.code().equals(ErrorCodes.COMMAND_SKIPPED)) {
        mayBeApplied = false; // the answer is about all attempts
      }
      pause(known);
    } else {
      outcome.completeExceptionally(failure);
    }
  }

  private void pause(PaxosException last) {
    policy
        .pauseNanos(last, leftNanos())
        .ifPresentOrElse(pause -> timer.after(pause, () -> resume(last)), () -> fail(last));
  }

  /** Returns whether a failure says that the member has too much to do. */
  public static boolean isOverload(Throwable failure) {
    return Failures.isRejected(failure, ErrorCodes.OVERLOADED);
  }

  private void resume(PaxosException last) {
    long leftNanos = leftNanos();
    if (policy.isTooLate(leftNanos)) {
      fail(last);
    } else if (!outcome.isDone()) {
      switch (queued != null && policy.isOverload(last) ? queued.turn(mayBeApplied) : Turn.RETRY) {
        case RETRY -> attempt(leftNanos);
        case WAIT -> pause(last);
        case GIVE_UP -> fail(last);
      }
    }
  }

  private void fail(PaxosException last) {
    outcome.completeExceptionally(
        mayBeApplied && last instanceof RejectedException rejected ? unknown(rejected) : last);
  }

  private OutcomeUnknownException unknown(RejectedException last) {
    return new OutcomeUnknownException(
        Failures.exactCode(
            last, policy.meansStopped(last.code()) ? ErrorCodes.STOPPED : ErrorCodes.DEADLINE),
        "an earlier attempt may have been applied; the last attempt was rejected: "
            + last.getMessage());
  }

  private long leftNanos() {
    return deadlineNanos - timer.nanos();
  }

  /** What follows the pause of a call that a member has rejected as overloaded. */
  public enum Turn {
    RETRY,
    WAIT,
    GIVE_UP
  }

  /** A call in a queue, whose budget limits the retries under overload. */
  public interface Queued {
    /** Decides what follows the pause of this call. */
    Turn turn(boolean mayBeApplied);
  }
}
