package io.github.multipaxos.retry;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a {@link Retry} makes its attempts. {@code leftNanos} is the time to its deadline.
 */
public interface RetryPolicy {

  /** Returns the usual pause after a failure: 20 ms, or longer if the member asks for that. */
  static long pauseAfter(Throwable failure) {
    long asked =
        failure instanceof RejectedException rejected
            ? rejected.retryAfter().map(TimeUnit.NANOSECONDS::convert).orElse(0L)
            : 0;
    return Math.max(20_000_000, Math.min(asked, TimeUnit.DAYS.toNanos(365)));
  }

  /** Returns the timeout of the next attempt. */
  long attemptNanos(long leftNanos);

  /** Returns the pause before the next attempt, or empty if the call ends with this failure. */
  OptionalLong pauseNanos(PaxosException failure, long leftNanos);

  /** Returns whether a retry after this failure needs budget. */
  default boolean isOverload(PaxosException failure) {
    return Retry.isOverload(failure);
  }

  /** Returns whether to give up at the end of a pause. */
  boolean isTooLate(long leftNanos);

  /** Returns whether the caller is told that the node has stopped, not that the time is up. */
  boolean meansStopped(String code);
}
