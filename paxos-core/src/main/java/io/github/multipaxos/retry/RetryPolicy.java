package io.github.multipaxos.retry;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectionReason;
import java.util.OptionalLong;

/**
 * Decides when a {@link Retry} makes its attempts. {@code leftNanos} is the time to its deadline.
 */
public interface RetryPolicy {

  /** Returns the timeout of the next attempt. */
  long attemptNanos(long leftNanos);

  /** Returns the pause before the next attempt, or empty if the call ends with this failure. */
  OptionalLong pauseNanos(PaxosException failure, long leftNanos);

  /** Returns whether to give up at the end of a pause. */
  boolean isTooLate(long leftNanos);

  /** Returns whether the caller is told that the node has stopped, not that the time is up. */
  boolean meansStopped(RejectionReason reason);
}
