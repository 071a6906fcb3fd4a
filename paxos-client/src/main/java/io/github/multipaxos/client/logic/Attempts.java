package io.github.multipaxos.client.logic;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.RetryPolicy;
import io.github.multipaxos.retry.RetryTimer;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** When a client repeats a call: after every failure that time or another member may cure. */
final class Attempts implements RetryPolicy, RetryTimer {

  private static final long PAUSE_NANOS = 20_000_000;
  private static final long MIN_ATTEMPT_NANOS = 500_000_000;
  private static final long MAX_ATTEMPT_NANOS = 5_000_000_000L;

  private final Link<?, ?, ?> link;
  private final ClientClock clock;
  private volatile boolean isClosed;

  Attempts(Link<?, ?, ?> link, ClientClock clock) {
    this.link = link;
    this.clock = clock;
  }

  /**
   * Starts a call. An attempt that fails with {@code NO_SESSION} is the last, unless it names a
   * pause.
   */
  <T> Retry<T> begin(Function<Duration, CompletableFuture<T>> attempt, long timeoutNanos) {
    return Retry.begin(attempt, this, this, Duration.ofNanos(timeoutNanos), false);
  }

  void close() {
    isClosed = true;
  }

  /** Normally half of the remaining time, which leaves time for a retry if a reply is lost. */
  @Override
  public long attemptNanos(long leftNanos) {
    long wanted = Math.max(MIN_ATTEMPT_NANOS, Math.min(leftNanos / 2, MAX_ATTEMPT_NANOS));
    return Math.max(0, Math.min(leftNanos, wanted));
  }

  @Override
  public OptionalLong pauseNanos(PaxosException failure, long leftNanos) {
    long pause = pauseNanos(failure);
    return isFinal(failure) || leftNanos <= pause ? OptionalLong.empty() : OptionalLong.of(pause);
  }

  static long pauseNanos(Throwable failure) {
    return failure instanceof RejectedException rejected
        ? Math.max(PAUSE_NANOS, rejected.retryAfter().map(ClientClock::bounded).orElse(0L))
        : PAUSE_NANOS;
  }

  boolean isFinal(Throwable failure) {
    if (isClosed) {
      return true;
    } else if (failure instanceof OutcomeUnknownException unknown) {
      return unknown.reason() == UnknownOutcomeReason.RESULT_LOST
          || (unknown.reason() == UnknownOutcomeReason.STOPPED && !link.hasOtherMembers());
    }
    return !(failure instanceof RejectedException rejected)
        || switch (rejected.reason()) {
          case TOO_LARGE, INSIDE_STATE_MACHINE, MEMBERS_UNCHANGED -> true;
          case NO_SESSION -> rejected.retryAfter().isEmpty();
          case STOPPED, REMOVED, WITNESS -> !link.hasOtherMembers();
          default -> false;
        };
  }

  @Override
  public boolean isTooLate(long leftNanos) {
    return isClosed || leftNanos <= 0;
  }

  @Override
  public boolean meansStopped(RejectionReason reason) {
    return reason == RejectionReason.STOPPED || reason == RejectionReason.REMOVED;
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public void after(long nanos, Runnable task) {
    clock.after(nanos, task);
  }
}
