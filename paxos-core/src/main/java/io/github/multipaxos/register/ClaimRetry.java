package io.github.multipaxos.register;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Retries a call until it succeeds, fails with a non-retriable error, or times out. Use it only for
 * idempotent calls, such as a {@link Claim}.
 *
 * <p>If no attempt succeeds and any of them may have been applied, the call fails with an unknown
 * outcome, even if the last attempt was rejected.
 *
 * @param <A> the result type of one attempt, before decoding
 * @param <V> the type of the value returned to the caller
 */
final class ClaimRetry<A, V> {

  private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

  private final Function<Duration, CompletableFuture<A>> call;
  private final Function<A, V> decoder;
  private final BackoffTimer timer;
  private final long deadlineNanos;
  private final long maxPauseNanos;
  private final CompletableFuture<V> future = new CompletableFuture<>();

  // Attempts never overlap, and each attempt sees the values that the previous attempt has written.
  private long pauseNanos;
  private boolean mayBeApplied;

  /**
   * Creates a retry loop with exponential backoff. The first delay before a retry is one tick; each
   * further delay is twice as long, up to the retransmission interval.
   */
  ClaimRetry(
      Function<Duration, CompletableFuture<A>> call,
      Function<A, V> decoder,
      Duration timeout,
      PaxosConfig config,
      BackoffTimer timer) {
    this.call = call;
    this.decoder = decoder;
    this.timer = timer;
    this.deadlineNanos = timer.nanos() + bounded(timeout).toNanos();
    this.pauseNanos = config.tick().toNanos();
    this.maxPauseNanos = config.retransmit().toNanos();
  }

  /** Clamps a timeout to between 0 and 365 days, so that it cannot overflow in nanoseconds. */
  private static Duration bounded(Duration timeout) {
    if (timeout.isNegative()) {
      return Duration.ZERO;
    }
    return timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT;
  }

  /** Starts the first attempt. Called once. */
  CompletableFuture<V> start() {
    attempt(leftNanos());
    return future;
  }

  private void attempt(long timeoutNanos) {
    call.apply(Duration.ofNanos(timeoutNanos)).whenComplete(this::onAttemptDone);
  }

  private void onAttemptDone(@Nullable A answer, @Nullable Throwable failure) {
    if (answer != null) {
      complete(answer);
    } else if (failure instanceof PaxosException known) {
      onAttemptDone(known);
    } else {
      future.completeExceptionally(
          failure != null ? failure : new IllegalStateException("the answer is null"));
    }
  }

  private void complete(A answer) {
    try {
      future.complete(decoder.apply(answer));
    } catch (RuntimeException e) {
      future.completeExceptionally(e);
    }
  }

  private void onAttemptDone(PaxosException failure) {
    mayBeApplied |= failure instanceof OutcomeUnknownException;
    if (isRetriable(failure) && leftNanos() > 0) {
      timer.after(Math.min(nextPauseNanos(), leftNanos()), () -> attemptAgain(failure));
    } else {
      fail(failure);
    }
  }

  /**
   * Returns whether to retry after this failure. A call is retried only if the leader changed, the
   * result was lost, or the node was overloaded.
   */
  private static boolean isRetriable(PaxosException failure) {
    if (failure instanceof OutcomeUnknownException unknown) {
      return switch (unknown.reason()) {
        case LEADER_CHANGED, RESULT_LOST -> true; // repeating the claim returns the value
        case DEADLINE, STOPPED, NO_SESSION, MEMBERS_CHANGED -> false;
      };
    }
    return failure instanceof RejectedException rejected
        && rejected.reason() == RejectionReason.OVERLOADED;
  }

  private void attemptAgain(PaxosException failure) {
    long timeoutNanos = leftNanos();
    if (timeoutNanos <= 0) {
      fail(failure);
    } else if (!future.isDone()) { // the caller may have cancelled it
      attempt(timeoutNanos);
    }
  }

  private void fail(PaxosException failure) {
    future.completeExceptionally(
        mayBeApplied && failure instanceof RejectedException rejected
            ? unknown(rejected)
            : failure);
  }

  private static OutcomeUnknownException unknown(RejectedException last) {
    return new OutcomeUnknownException(
        last.reason() == RejectionReason.STOPPED
            ? UnknownOutcomeReason.STOPPED
            : UnknownOutcomeReason.DEADLINE,
        "an earlier attempt may have been applied; the last attempt was rejected: "
            + last.getMessage());
  }

  private long nextPauseNanos() {
    long next = pauseNanos;
    pauseNanos = Math.min(2 * pauseNanos, maxPauseNanos);
    return next;
  }

  private long leftNanos() {
    return deadlineNanos - timer.nanos();
  }
}
