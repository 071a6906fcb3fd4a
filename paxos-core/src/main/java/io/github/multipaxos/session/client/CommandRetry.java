package io.github.multipaxos.session.client;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Proposes a command and retries it until it gets a final reply, fails with a non-retriable error,
 * or times out. There is at most one attempt at a time.
 *
 * @param <C> the application's command type
 * @param <R> the application's result type
 */
final class CommandRetry<C, R> {

  private static final long PAUSE_NANOS = 20_000_000;
  private static final long MIN_ATTEMPT_NANOS = 50_000_000;

  /** The maximum timeout. Longer ones are capped to prevent overflow in nanosecond arithmetic. */
  private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

  private final ClusterClient<C, R> cluster;
  private final RetryTimer timer;
  private final Supplier<SessionCommand<C>> command;
  private final long deadlineNanos;
  private final CompletableFuture<SessionReply<R>> outcome = new CompletableFuture<>();
  private volatile boolean mayBeApplied;

  private CommandRetry(
      ClusterClient<C, R> cluster,
      RetryTimer timer,
      Supplier<SessionCommand<C>> command,
      Duration timeout,
      boolean mayBeApplied) {
    this.cluster = cluster;
    this.timer = timer;
    this.command = command;
    this.deadlineNanos =
        timer.nanos() + (timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT).toNanos();
    this.mayBeApplied = mayBeApplied;
  }

  /**
   * Starts the first attempt.
   *
   * @param command creates the command; called for each attempt
   * @param mayBeApplied whether the command may have been proposed before
   */
  static <C, R> CommandRetry<C, R> begin(
      ClusterClient<C, R> cluster,
      RetryTimer timer,
      Supplier<SessionCommand<C>> command,
      Duration timeout,
      boolean mayBeApplied) {
    CommandRetry<C, R> attempts =
        new CommandRetry<>(cluster, timer, command, timeout, mayBeApplied);
    attempts.attempt();
    return attempts;
  }

  /**
   * Returns the future of the reply. It fails with a {@link PaxosException}, or with the exception
   * that an attempt threw.
   */
  CompletableFuture<SessionReply<R>> outcome() {
    return outcome;
  }

  /** Returns whether an attempt with an unknown outcome may have applied the command. */
  boolean mayBeApplied() {
    return mayBeApplied;
  }

  private void attempt() {
    try {
      cluster
          .propose(command.get(), timeout())
          .whenComplete((reply, failure) -> complete(reply, unwrap(failure)));
    } catch (RuntimeException e) {
      outcome.completeExceptionally(e);
    }
  }

  /**
   * Returns the timeout for the next attempt: normally half of the remaining time, which leaves
   * time for a retry if the node does not reply.
   */
  private Duration timeout() {
    long left = deadlineNanos - timer.nanos();
    return Duration.ofNanos(Math.max(Math.min(left, MIN_ATTEMPT_NANOS), left / 2));
  }

  private static @Nullable Throwable unwrap(@Nullable Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  private void complete(@Nullable SessionReply<R> reply, @Nullable Throwable failure) {
    if (failure instanceof OutcomeUnknownException unknown) {
      mayBeApplied = true;
      retryOrFail(
          unknown, unknown.reason() == UnknownOutcomeReason.STOPPED && !cluster.hasOtherNodes());
    } else if (failure instanceof RejectedException rejected) {
      retryOrFail(rejected, isFinal(rejected.reason()));
    } else if (failure != null) {
      outcome.completeExceptionally(failure);
    } else if (reply instanceof SessionReply.Rejected<R> refused && isTransient(refused.reason())) {
      retryOrFail(
          new RejectedException(
              RejectionReason.OVERLOADED,
              refused.reason() == RejectionCause.TOO_MANY_SESSIONS
                  ? "too many sessions: the limit of SessionLimits is reached"
                  : "too many commands of this session are in flight"),
          false);
    } else {
      outcome.complete(reply);
    }
  }

  private boolean isFinal(RejectionReason reason) {
    return switch (reason) {
      // A retry runs on the timer's thread, where a call from the state machine is not detected.
      case TOO_LARGE, INSIDE_STATE_MACHINE -> true;
      case STOPPED, REMOVED, WITNESS -> !cluster.hasOtherNodes();
      default -> false;
    };
  }

  private static boolean isTransient(RejectionCause reason) {
    return reason == RejectionCause.TOO_MANY_IN_FLIGHT
        || reason == RejectionCause.TOO_MANY_SESSIONS;
  }

  private void retryOrFail(PaxosException failure, boolean isFinal) {
    if (isFinal || deadlineNanos - timer.nanos() <= PAUSE_NANOS) {
      outcome.completeExceptionally(overallFailure(failure));
    } else {
      timer.after(PAUSE_NANOS, this::attempt);
    }
  }

  /**
   * Returns the exception to report to the caller: {@code last}, except that a rejection becomes an
   * unknown outcome if an earlier attempt may have been applied.
   */
  private PaxosException overallFailure(PaxosException last) {
    return mayBeApplied && last instanceof RejectedException rejected
        ? new OutcomeUnknownException(
            rejected.reason() == RejectionReason.STOPPED
                    || rejected.reason() == RejectionReason.REMOVED
                ? UnknownOutcomeReason.STOPPED
                : UnknownOutcomeReason.DEADLINE,
            "an earlier attempt may have been applied; the last attempt was rejected: "
                + last.getMessage())
        : last;
  }
}
