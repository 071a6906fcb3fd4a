package io.github.multipaxos.client.logic;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionResponse;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one session: numbers them, keeps them within the session's window, and repeats
 * them. Except for {@link #add}, called in tasks of the client's {@link Serial}.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class SessionCommands<C, R> {

  private static final int MAX_WAITING = 10_000;

  private final Context<C, R, ?> context;
  private final BiFunction<SessionCommand<C>, Duration, CompletableFuture<SessionResponse<R>>>
      attempt;
  private final Supplier<String> lastFailure;
  private final Set<Call> waiting = new LinkedHashSet<>();
  private final TreeSet<Long> inFlight = new TreeSet<>();
  private @Nullable SessionId session;
  private @Nullable RuntimeException closed;
  private int window;
  private long next = 1;

  /** No command up to this number will be sent again. Read by the threads of retries. */
  private volatile long completedThrough;

  private final class Call {
    final C command;
    final long deadlineNanos;
    final CompletableFuture<Answer<R>> result = new CompletableFuture<>();
    Registration timer = () -> {};

    Call(C command, long deadlineNanos) {
      this.command = command;
      this.deadlineNanos = deadlineNanos;
    }
  }

  SessionCommands(
      Context<C, R, ?> context,
      BiFunction<SessionCommand<C>, Duration, CompletableFuture<SessionResponse<R>>> attempt,
      Supplier<String> lastFailure) {
    this.context = context;
    this.attempt = attempt;
    this.lastFailure = lastFailure;
  }

  /** Accepts a command. Called by any thread. */
  CompletableFuture<Answer<R>> add(C command, Duration timeout) {
    Objects.requireNonNull(command, "exec(…) needs a command, which is null");
    Call call = new Call(command, context.clock().nanos() + ClientClock.bounded(timeout));
    context.serial().execute(() -> accept(call));
    return call.result;
  }

  private void accept(Call call) {
    if (closed != null) {
      call.result.completeExceptionally(closed);
    } else if (waiting.size() >= MAX_WAITING) {
      call.result.completeExceptionally(
          new RejectedException(
              RejectionReason.OVERLOADED,
              MAX_WAITING + " commands of this client wait to be sent; retry after a pause"));
    } else {
      waiting.add(call);
      sendWaiting();
      if (waiting.contains(call)) {
        call.timer =
            context
                .clock()
                .after(leftNanos(call), () -> context.serial().execute(() -> expire(call)));
      }
    }
  }

  private long leftNanos(Call call) {
    return Math.max(0, call.deadlineNanos - context.clock().nanos());
  }

  private void expire(Call call) {
    if (waiting.remove(call)) {
      call.result.completeExceptionally(
          new RejectedException(
              RejectionReason.DEADLINE,
              session == null
                  ? "the command timed out before a session was open: "
                      + lastFailure.get()
                      + "; check that a majority of the members is up and can be reached"
                  : "the command timed out behind earlier commands of this client"));
    }
  }

  void open(SessionId session, int window) {
    this.session = session;
    this.window = window;
    sendWaiting();
  }

  private void sendWaiting() {
    while (session != null && !waiting.isEmpty() && next - completedThrough <= window) {
      Call call = waiting.iterator().next();
      waiting.remove(call);
      call.timer.close();
      if (!call.result.isCancelled()) {
        send(call, session, next++);
      }
    }
  }

  private void send(Call call, SessionId id, long sequence) {
    inFlight.add(sequence);
    Retry<SessionResponse<R>> retry =
        context
            .attempts()
            .begin(
                timeout ->
                    attempt.apply(
                        new SessionCommand.Exec<>(id, sequence, completedThrough, call.command),
                        timeout),
                leftNanos(call));
    Futures.when(
        retry.outcome(),
        context.serial(),
        response -> {
          onCompleted(sequence);
          OutcomeUnknownException lost = LostResults.failureOf(response.reply());
          if (lost != null) {
            call.result.completeExceptionally(lost);
          } else if (response.reply() instanceof SessionReply.Applied<R> applied) {
            call.result.complete(new Answer<>(applied.result(), response.slot()));
          } else {
            call.result.completeExceptionally(failureOf(response.reply(), retry.mayBeApplied()));
          }
        },
        failure -> {
          onCompleted(sequence);
          call.result.completeExceptionally(retry.mayBeApplied() ? unknown(failure) : failure);
        });
  }

  /** Returns the failure of a command that an earlier attempt may have applied. */
  private Throwable unknown(Throwable last) {
    if (last instanceof OutcomeUnknownException unknown) {
      if (closed == null || unknown.reason() != UnknownOutcomeReason.DEADLINE) {
        return unknown;
      }
      boolean isStopped =
          closed instanceof RejectedException why && why.reason() == RejectionReason.STOPPED;
      return new OutcomeUnknownException(
              isStopped ? UnknownOutcomeReason.STOPPED : UnknownOutcomeReason.NO_SESSION,
              "the command may have been applied, and cannot be repeated: " + closed.getMessage())
          .withCodeOf(unknown)
          .withCodeOf(closed);
    }
    return new OutcomeUnknownException(
            UnknownOutcomeReason.DEADLINE,
            "an earlier attempt may have been applied; the last one failed: " + last.getMessage())
        .withCodeOf(last);
  }

  private void onCompleted(long sequence) {
    inFlight.remove(sequence);
    completedThrough = inFlight.isEmpty() ? next - 1 : inFlight.first() - 1;
    sendWaiting();
  }

  private PaxosException failureOf(SessionReply<R> reply, boolean mayBeApplied) {
    if (reply instanceof SessionReply.ResultDropped) {
      return new OutcomeUnknownException(
          UnknownOutcomeReason.RESULT_LOST,
          "the command was applied, but its result was too large to store or has been dropped, or its codec has failed");
    }
    return mayBeApplied
        ? new OutcomeUnknownException(
                UnknownOutcomeReason.NO_SESSION,
                "an earlier attempt may have been applied; session "
                    + session
                    + " has expired since")
            .withCodeOf(closed)
        : LiveSession.noSession("the command was not applied: session " + session + " has expired")
            .withCodeOf(closed);
  }

  /** Fails the commands that were not sent. The others end with their present attempts. */
  void close(RuntimeException why) {
    closed = why;
    for (Call call : waiting) {
      call.timer.close();
      call.result.completeExceptionally(why);
    }
    waiting.clear();
  }
}
