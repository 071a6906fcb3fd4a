package io.github.multipaxos.session.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.CallQueue;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.RetryPolicy;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.retry.SessionAttempt;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * When to repeat a command of a session: after every failure that time or another node may cure.
 */
final class CommandPolicy implements RetryPolicy {

  private static final long MIN_ATTEMPT_NANOS = 50_000_000;

  private final ClusterClient<?, ?> cluster;
  private volatile boolean wasShed;

  /** The latest failure for which the window of the session is to blame, and not the member. */
  private volatile @Nullable RejectedException beyondWindow;

  private CommandPolicy(ClusterClient<?, ?> cluster) {
    this.cluster = cluster;
  }

  /**
   * Proposes a command under this policy until it gets a final reply.
   *
   * @param command creates the command; called for each attempt
   * @param mayBeApplied whether the command may have been proposed before
   * @param queued the command in the queue of its session; null for the upkeep of a session
   */
  static <C, R> Retry<SessionReply<R>> retry(
      ClusterClient<C, R> cluster,
      RetryTimer timer,
      Supplier<SessionCommand<C>> command,
      Duration timeout,
      boolean mayBeApplied,
      CallQueue.@Nullable Call queued) {
    CommandPolicy policy = new CommandPolicy(cluster);
    return Retry.begin(
        left ->
            cluster
                .propose(command.get(), left)
                .exceptionallyCompose(
                    it -> CompletableFuture.failedFuture(SessionAttempt.failure(it)))
                .thenApply(policy::unlessOverloaded),
        policy,
        timer,
        timeout,
        mayBeApplied,
        queued);
  }

  private <R> SessionReply<R> unlessOverloaded(SessionReply<R> reply) {
    if (reply instanceof SessionReply.Rejected<R> refused) {
      if (refused.reason() == RejectionCause.TOO_MANY_SESSIONS) {
        throw new RejectedException(
            ErrorCodes.TOO_MANY_SESSIONS,
            "too many sessions: the limit of SessionLimits is reached");
      } else if (refused.reason() == RejectionCause.TOO_MANY_IN_FLIGHT) {
        RejectedException failure =
            new RejectedException(
                ErrorCodes.OVERLOADED, "too many commands of this session are in flight");
        beyondWindow = failure;
        throw failure;
      }
    }
    return reply;
  }

  /**
   * Half of the remaining time leaves time for another node if this one is silent. But a node
   * admits by the time that it is shown, so it gets all if there is no other, or half was too
   * little.
   */
  @Override
  public long attemptNanos(long leftNanos) {
    return wasShed || !cluster.hasOtherNodes()
        ? leftNanos
        : Math.max(Math.min(leftNanos, MIN_ATTEMPT_NANOS), leftNanos / 2);
  }

  @Override
  public OptionalLong pauseNanos(PaxosException failure, long leftNanos) {
    wasShed = isOverload(failure);
    long pause = RetryPolicy.pauseAfter(failure);
    return isFinal(failure) || leftNanos <= pause ? OptionalLong.empty() : OptionalLong.of(pause);
  }

  @Override
  public boolean isOverload(PaxosException failure) {
    return Retry.isOverload(failure) && !failure.equals(beyondWindow);
  }

  private boolean isFinal(PaxosException failure) {
    if (failure instanceof OutcomeUnknownException unknown) {
      return Failures.groupOf(unknown).equals(ErrorCodes.STOPPED) && !cluster.hasOtherNodes();
    }
    return !(failure instanceof RejectedException rejected) || isFinal(Failures.groupOf(rejected));
  }

  private boolean isFinal(String reason) {
    return switch (reason) {
      // A retry runs on the timer's thread, where a call from the state machine is not detected.
      case ErrorCodes.TOO_LARGE, ErrorCodes.INSIDE_STATE_MACHINE, ErrorCodes.MEMBERS_UNCHANGED ->
          true;
      case ErrorCodes.STOPPED, ErrorCodes.REMOVED, ErrorCodes.WITNESS -> !cluster.hasOtherNodes();
      default -> false;
    };
  }

  /** A pause begins only if there is time for the attempt after it. */
  @Override
  public boolean isTooLate(long leftNanos) {
    return false;
  }

  @Override
  public boolean meansStopped(String code) {
    return code.equals(ErrorCodes.STOPPED) || code.equals(ErrorCodes.REMOVED);
  }
}
