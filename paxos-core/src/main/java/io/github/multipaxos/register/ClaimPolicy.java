package io.github.multipaxos.register;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.RetryPolicy;
import io.github.multipaxos.retry.RetryTimer;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * When to repeat one {@link Claim}. The first pause is one tick; each further pause is twice as
 * long, up to the retransmission interval.
 */
final class ClaimPolicy implements RetryPolicy {

  private final long maxPauseNanos;
  private long nextPauseNanos;

  private ClaimPolicy(PaxosConfig config) {
    this.nextPauseNanos = config.tick().toNanos();
    this.maxPauseNanos = config.retransmit().toNanos();
  }

  /** Repeats a claim under this policy, and decodes the answer. */
  static <A, V> CompletableFuture<V> retry(
      Function<Duration, CompletableFuture<A>> claim,
      Function<A, V> decoder,
      Duration timeout,
      PaxosConfig config,
      RetryTimer timer) {
    return Retry.<V>begin(
            left -> claim.apply(left).thenApply(answer -> decoder.apply(present(answer))),
            new ClaimPolicy(config),
            timer,
            timeout.isNegative() ? Duration.ZERO : timeout,
            false,
            null)
        .outcome();
  }

  private static <A> A present(A answer) {
    if (answer == null) {
      throw new IllegalStateException("the answer is null");
    }
    return answer;
  }

  @Override
  public long attemptNanos(long leftNanos) {
    return leftNanos;
  }

  @Override
  public OptionalLong pauseNanos(PaxosException failure, long leftNanos) {
    if (!isRetriable(failure) || isTooLate(leftNanos)) {
      return OptionalLong.empty();
    }
    long pause = Math.min(nextPauseNanos, leftNanos);
    nextPauseNanos = Math.min(2 * nextPauseNanos, maxPauseNanos);
    return OptionalLong.of(pause);
  }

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

  @Override
  public boolean isTooLate(long leftNanos) {
    return leftNanos <= 0;
  }

  @Override
  public boolean meansStopped(RejectionReason reason) {
    return reason == RejectionReason.STOPPED;
  }
}
