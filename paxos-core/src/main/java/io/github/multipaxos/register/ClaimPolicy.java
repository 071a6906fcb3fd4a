package io.github.multipaxos.register;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.RetryPolicy;
import io.github.multipaxos.retry.RetryTimer;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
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
    // Repeating the claim returns the value.
    return failure.mayBeApplied()
        ? Set.of(ErrorCodes.LEADER_CHANGED, ErrorCodes.RESULT_LOST).contains(failure.code())
        : Retry.isOverload(failure);
  }

  @Override
  public boolean isTooLate(long leftNanos) {
    return leftNanos <= 0;
  }

  @Override
  public boolean meansStopped(String code) {
    return code.equals(ErrorCodes.STOPPED);
  }
}
