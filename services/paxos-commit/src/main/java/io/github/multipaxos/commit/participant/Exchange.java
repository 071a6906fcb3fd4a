package io.github.multipaxos.commit.participant;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.Failures;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/** The requests of one call of a {@link ClusterResource}, which share a deadline. */
final class Exchange<C> {

  private static final long PAUSE_NANOS = 20_000_000;

  /** The sender's own failure says more than a timeout here, so it gets a little longer. */
  private static final long GRACE_NANOS = 1_000_000_000;

  /** Sends a command once, and gives up after the duration. */
  interface Sender<C>
      extends BiFunction<
          ParticipantCommand<C>, Duration, CompletableFuture<? extends ParticipantReply<?>>> {}

  private final Sender<C> sender;
  private final long deadline;
  private boolean hasLostReply;

  Exchange(Sender<C> sender, Duration timeout) {
    this.sender = sender;
    this.deadline =
        System.nanoTime() + Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 2);
  }

  /** Returns whether a request without a reply may have taken effect, or still may. */
  boolean hasLostReply() {
    return hasLostReply;
  }

  boolean hasTime() {
    return deadline - System.nanoTime() > 0;
  }

  /** Repeats a request until it is answered, or throws {@code XAER_RMFAIL}. */
  ParticipantReply<?> send(ParticipantCommand<C> request) throws XAException {
    try {
      while (true) {
        long left = Math.max(1_000_000, deadline - System.nanoTime());
        Throwable cause;
        try {
          return sender
              .apply(request, Duration.ofNanos(left))
              .get(left + GRACE_NANOS, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
          cause = Objects.requireNonNullElse(e.getCause(), e);
        } catch (TimeoutException | RuntimeException e) {
          cause = e;
        }
        hasLostReply |= !(cause instanceof PaxosException known) || known.mayBeApplied();
        long pause = pauseNanos(cause);
        if (!mayPass(cause) || deadline - System.nanoTime() <= pause) {
          throw failure(
              XAException.XAER_RMFAIL,
              "the cluster did not take the request: "
                  + Objects.requireNonNullElse(cause.getMessage(), cause.toString()),
              cause);
        }
        TimeUnit.NANOSECONDS.sleep(pause);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      hasLostReply = true;
      throw failure(XAException.XAER_RMFAIL, "interrupted while waiting for the cluster", e);
    }
  }

  private static long pauseNanos(Throwable failure) {
    return failure instanceof RejectedException rejected
        ? Math.max(PAUSE_NANOS, rejected.retryAfter().map(TimeUnit.NANOSECONDS::convert).orElse(0L))
        : PAUSE_NANOS;
  }

  private static boolean mayPass(Throwable failure) {
    if (failure instanceof RejectedException rejected) {
      return rejected.retryAfter().isPresent()
          || Failures.groupOf(rejected).equals(ErrorCodes.OVERLOADED)
          || Failures.groupOf(rejected).equals(ErrorCodes.DEADLINE)
          || Failures.groupOf(rejected).equals(ErrorCodes.NO_SESSION);
    }
    return failure instanceof OutcomeUnknownException;
  }

  static XAException failure(int code, String message, @Nullable Throwable cause) {
    XAException failure = new XAException(message);
    failure.errorCode = code;
    failure.initCause(cause);
    return failure;
  }
}
