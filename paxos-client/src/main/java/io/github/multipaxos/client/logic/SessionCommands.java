package io.github.multipaxos.client.logic;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.retry.CallQueue;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one session: numbers them, keeps them within the session's window, and repeats
 * them. A command gets its number only when it leaves the queue, so one that is shed there was
 * never applied. Except for {@link #add}, called in tasks of the client's {@link Serial}.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class SessionCommands<C, R> {

  private final Context<C, R, ?> context;
  private final BiFunction<SessionCommand<C>, Duration, CompletableFuture<SessionResponse<R>>>
      attempt;
  private final CallQueue queue;
  private final TreeMap<Long, Call> inFlight = new TreeMap<>();
  private volatile @Nullable SessionId session;
  private @Nullable RuntimeException closed;
  private Registration giveUp = () -> {};
  private int window;
  private long next = 1;

  /** No command up to this number will be sent again. Read by the threads of retries. */
  private volatile long completedThrough;

  private final class Call extends CallQueue.Call {
    final C command;
    final CompletableFuture<Answer<R>> result = new CompletableFuture<>();
    long sequence;

    Call(C command, long timeoutNanos) {
      super(queue, timeoutNanos, false); // no command overtakes another of its session
      this.command = command;
    }

    @Override
    protected boolean isWithdrawn() {
      return result.isCancelled();
    }

    @Override
    protected boolean takeRoom() {
      if (session == null || next - completedThrough > window) {
        return false;
      }
      sequence = next++;
      inFlight.put(sequence, this);
      return true;
    }

    @Override
    protected void start(long leftNanos) {
      send(this, Objects.requireNonNull(session), sequence, leftNanos);
    }

    @Override
    protected void reject(RuntimeException why) {
      result.completeExceptionally(why);
    }
  }

  SessionCommands(
      Context<C, R, ?> context,
      BiFunction<SessionCommand<C>, Duration, CompletableFuture<SessionResponse<R>>> attempt,
      Supplier<String> lastFailure) {
    this.context = context;
    this.attempt = attempt;
    this.queue =
        new CallQueue(
            context.attempts(),
            () ->
                session == null
                    ? "the command timed out before a session was open: "
                        + lastFailure.get()
                        + "; check that a majority of the members is up and can be reached"
                    : "the command timed out behind earlier commands of this client");
  }

  /** Accepts a command. Called by any thread. */
  CompletableFuture<Answer<R>> add(C command, Duration timeout) {
    Objects.requireNonNull(command, "exec(…) needs a command, which is null");
    Call call = new Call(command, ClientClock.bounded(timeout));
    context
        .serial()
        .execute(
            () -> {
              if (!call.isWithdrawn()) {
                queue.add(call);
              }
            });
    return call.result;
  }

  void open(SessionId session, int window) {
    this.session = session;
    this.window = window;
    queue.drain();
  }

  private void send(Call call, SessionId id, long sequence, long leftNanos) {
    Retry<SessionResponse<R>> retry =
        context
            .attempts()
            .begin(
                timeout ->
                    attempt.apply(
                        new SessionCommand.Exec<>(id, sequence, completedThrough, call.command),
                        timeout),
                leftNanos,
                call);
    Futures.when(
        retry.outcome(),
        context.serial(),
        response -> {
          onCompleted(call, null);
          OutcomeUnknownException lost = LostResults.failureOf(response.reply());
          if (lost != null) {
            call.result.completeExceptionally(lost);
          } else if (response.reply() instanceof SessionReply.Applied<R> applied) {
            if (applied.result() instanceof RefusedException refusal) {
              call.result.completeExceptionally(refusal);
            } else {
              call.result.complete(new Answer<>(applied.result(), response.slot()));
            }
          } else {
            call.result.completeExceptionally(failureOf(response.reply(), retry.mayBeApplied()));
          }
        },
        failure -> {
          onCompleted(call, failure);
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

  private void onCompleted(Call call, @Nullable Throwable failure) {
    inFlight.remove(call.sequence);
    completedThrough = inFlight.isEmpty() ? next - 1 : inFlight.firstKey() - 1;
    if (inFlight.isEmpty()) {
      giveUp.close();
    }
    queue.onEnd(call, failure);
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

  /** Fails the commands that were not sent. The others may end their present attempts, briefly. */
  void close(RuntimeException why) {
    closed = why;
    queue.close(why);
    List<Call> sent = List.copyOf(inFlight.values());
    if (!sent.isEmpty()) {
      Throwable failure =
          unknown(new OutcomeUnknownException(UnknownOutcomeReason.DEADLINE, "no reply has come"));
      giveUp =
          context
              .clock()
              .after(
                  Attempts.MAX_ATTEMPT_NANOS,
                  () -> sent.forEach(call -> call.result.completeExceptionally(failure)));
    }
  }
}
