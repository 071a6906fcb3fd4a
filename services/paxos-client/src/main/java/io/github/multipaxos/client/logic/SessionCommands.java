package io.github.multipaxos.client.logic;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.logic.LiveSession.Stamp;
import io.github.multipaxos.client.logic.LiveSession.Timed;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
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

  /** Commands within this time share a stamp. An earlier one only makes the session seem older. */
  private static final long STAMP_NANOS = 100_000;

  private final Context<C, R, ?> context;
  private final LiveSession<C, R> owner;
  private final CallQueue queue;
  private final HeldCommands<C> heldCommands;

  /** In the order of their numbers, from the first that has not ended. */
  private final Queue<Call<?>> inFlight = new ArrayDeque<>();

  private volatile @Nullable SessionId session;
  private @Nullable RuntimeException closed;
  private Registration giveUp = () -> {};
  private CommandWindow window;
  private CommandKinds kinds = new CommandKinds(0);
  private long next = 1;
  private @Nullable Stamp stamp;

  /** No command up to this number will be sent again. Read by the threads of retries. */
  private volatile long completedThrough;

  private final class Call<T> extends CallQueue.Call {
    final HeldCommands<C>.Held held;
    final C command;
    final long timeoutNanos;
    final @Nullable TraceHeaders trace;
    final Executor callbacks;
    final Function<Answer<R>, T> view;
    final CompletableFuture<T> result = new CompletableFuture<>();
    long sequence;
    long sentNanos;
    long endedNanos;
    boolean hasEnded;

    Call(
        HeldCommands<C>.Held held,
        long timeoutNanos,
        @Nullable TraceHeaders trace,
        Executor callbacks,
        Function<Answer<R>, T> view) {
      super(queue, timeoutNanos, false); // no command overtakes another of its session
      this.held = held;
      this.command = held.command;
      this.timeoutNanos = timeoutNanos;
      this.trace = trace;
      this.callbacks = callbacks;
      this.view = view;
    }

    @Override
    protected boolean isWithdrawn() {
      if (!result.isCancelled()) {
        return false;
      }
      held.stopWaiting();
      return true;
    }

    @Override
    protected boolean takeRoom() {
      sentNanos = context.clock().nanos();
      if (session == null
          || !window.admits(next, completedThrough, sentNanos)
          || !kinds.admits(command)) {
        return false;
      }
      held.stopWaiting();
      kinds.onSent(command);
      sequence = next++;
      inFlight.add(this);
      return true;
    }

    @Override
    protected void start(long leftNanos) {
      send(this, Objects.requireNonNull(session), leftNanos);
    }

    @Override
    protected void onFullWindowMeasured(long nowNanos) {
      window.onFullWindowMeasured(timeoutNanos, nowNanos);
    }

    @Override
    protected void reject(RuntimeException why) {
      held.stopWaiting();
      fail(
          session == null
                  && owner.isDisputed()
                  && why instanceof RejectedException late
                  && late.code().equals(ErrorCodes.DEADLINE)
              ? late.withCode(ErrorCodes.STATE_DISPUTED)
              : why);
    }

    /** Leaves the thread of the member or the connection at once, with the replies that follow. */
    void onOutcome(Runnable task) {
      endedNanos = context.clock().nanos();
      if (callbacks instanceof Callbacks own) {
        context.serial().executeAfter(own, task);
      } else {
        context.serial().execute(task);
      }
    }

    void complete(Answer<R> answer) {
      Serial.handOver(
          callbacks,
          () -> {
            try {
              result.complete(view.apply(TypedReply.open(answer, command, /* isQuery= */ false)));
            } catch (PaxosException e) {
              result.completeExceptionally(e);
            }
          });
    }

    void fail(Throwable failure) {
      Serial.handOver(callbacks, () -> result.completeExceptionally(failure));
    }
  }

  SessionCommands(Context<C, R, ?> context, LiveSession<C, R> owner, Supplier<String> lastFailure) {
    this.context = context;
    this.owner = owner;
    this.heldCommands = new HeldCommands<>(context.link()::encode, context.link()::copy);
    this.queue =
        new CallQueue(
            context.attempts(),
            () ->
                session == null
                    ? "the command timed out before a session was open: "
                        + lastFailure.get()
                        + "; check that a majority of the members is up and can be reached"
                    : "the command timed out behind earlier commands of this client, which are not answered; check that a majority of the members is up and can be reached");
    this.window = new CommandWindow(0, () -> 0, queue.delay(), 0);
  }

  /**
   * Accepts a command. Called by any thread.
   *
   * @param callbacks completes the future
   * @param view returns what the caller wants of the answer
   */
  <T> CompletableFuture<T> add(
      C command,
      Duration timeout,
      @Nullable TraceHeaders trace,
      Executor callbacks,
      Function<Answer<R>, T> view) {
    long timeoutNanos = ClientClock.bounded(timeout);
    Call<T> call;
    try {
      call = new Call<>(heldCommands.hold(command), timeoutNanos, trace, callbacks, view);
    } catch (Exception | Error e) { // of the codec
      return CompletableFuture.failedFuture(e);
    }
    Runnable enter =
        () -> {
          if (!call.isWithdrawn()) {
            queue.add(call);
          }
        };
    if (callbacks instanceof Callbacks own && own.hasWaiting()) {
      context.serial().executeAfter(own, enter); // or one round would become two
    } else {
      context.serial().execute(enter);
    }
    return call.result;
  }

  void open(SessionId session, int granted) {
    this.window =
        new CommandWindow(granted, context.link()::window, queue.delay(), context.clock().nanos());
    this.kinds = new CommandKinds(granted);
    this.session = session;
    queue.drain();
  }

  CommandWindow window() {
    return window;
  }

  /** Makes the first attempt. Nearly all succeed, and need nothing of a {@link Retry}. */
  private void send(Call<?> call, SessionId id, long leftNanos) {
    if (stamp == null || call.sentNanos - stamp.nanos() > STAMP_NANOS) {
      stamp = owner.stamp();
    }
    Stamp sent = stamp;
    SessionCommand<C> command = exec(call, id);
    CompletableFuture<SessionResponse<R>> first;
    try {
      Duration timeout = Duration.ofNanos(context.attempts().ofQueued().attemptNanos(leftNanos));
      first = owner.proposeUnlessEnded(command, call.held.encoded(), call.trace, timeout);
    } catch (Exception | Error e) { // of the codec; the number must still be released
      call.onOutcome(() -> onFailure(call, e, false));
      return;
    }
    var _ =
        first.whenComplete(
            (response, failure) -> {
              if (failure == null) {
                context.onSeen(response.slot());
                call.onOutcome(() -> onReply(call, new Timed<>(response, sent), false));
              } else {
                long left = leftNanos - (context.clock().nanos() - sent.nanos());
                repeat(call, id, owner.timed(command, sent, first), left);
              }
            });
  }

  private SessionCommand<C> exec(Call<?> call, SessionId id) {
    return new SessionCommand.Exec<>(id, call.sequence, completedThrough, call.command);
  }

  private void repeat(
      Call<?> call, SessionId id, CompletableFuture<Timed<R>> first, long leftNanos) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    Retry<Timed<R>> retry =
        context
            .attempts()
            .begin(
                timeout ->
                    isFirst.getAndSet(false)
                        ? first
                        : owner.sendUnlessEnded(
                            exec(call, id), call.held.encoded(), call.trace, timeout),
                leftNanos,
                call);
    Futures.when(
        retry.outcome(),
        call::onOutcome,
        timed -> onReply(call, timed, retry.mayBeApplied()),
        failure -> onFailure(call, failure, retry.mayBeApplied()));
  }

  private void onReply(Call<?> call, Timed<R> timed, boolean mayBeApplied) {
    owner.onReply(timed);
    window.onReply(call.sequence, call.endedNanos - call.sentNanos, call.timeoutNanos);
    onCompleted(call, null);
    SessionResponse<R> response = timed.response();
    OutcomeUnknownException lost = LostResults.failureOf(response.reply());
    if (lost != null) {
      call.fail(lost);
    } else if (response.reply() instanceof SessionReply.Applied<R> applied) {
      RuntimeException failure = ApplyFailure.failureOf(applied.result());
      if (failure != null) {
        call.fail(failure);
      } else {
        call.complete(new Answer<>(applied.result(), response.slot()));
      }
    } else {
      call.fail(failureOf(response.reply(), mayBeApplied));
    }
  }

  private void onFailure(Call<?> call, Throwable failure, boolean mayBeApplied) {
    if (mayBeApplied) {
      window.reset();
    }
    onCompleted(call, failure);
    call.fail(mayBeApplied ? unknown(failure) : failure);
  }

  /** Returns the failure of a command that an earlier attempt may have applied. */
  private Throwable unknown(Throwable last) {
    if (last instanceof OutcomeUnknownException unknown) {
      if (closed == null || !Failures.groupOf(unknown).equals(ErrorCodes.DEADLINE)) {
        return unknown;
      }
      boolean isStopped = Failures.isRejected(closed, ErrorCodes.STOPPED);
      return new OutcomeUnknownException(
          Failures.exactCode(
              closed,
              Failures.exactCode(unknown, isStopped ? ErrorCodes.STOPPED : ErrorCodes.NO_SESSION)),
          "the command may have been applied, and cannot be repeated: " + closed.getMessage());
    }
    return new OutcomeUnknownException(
        Failures.exactCode(last, ErrorCodes.DEADLINE),
        "an earlier attempt may have been applied; the last one failed: " + last.getMessage());
  }

  private void onCompleted(Call<?> call, @Nullable Throwable failure) {
    call.hasEnded = true;
    kinds.onEnded(call.command, failure == null);
    while (!inFlight.isEmpty() && inFlight.element().hasEnded) {
      completedThrough = inFlight.remove().sequence;
    }
    if (inFlight.isEmpty()) {
      giveUp.close();
    }
    queue.onEnd(call, failure);
  }

  private PaxosException failureOf(SessionReply<R> reply, boolean mayBeApplied) {
    if (reply instanceof SessionReply.ResultDropped) {
      return new OutcomeUnknownException(
          ErrorCodes.RESULT_LOST,
          "the command was applied or refused, but its result was too large to store or has been dropped, or its codec has failed");
    }
    return mayBeApplied
        ? new OutcomeUnknownException(
            Failures.exactCode(closed, ErrorCodes.NO_SESSION),
            "an earlier attempt may have been applied; session " + session + " has expired since")
        : LiveSession.noSession(
            "the command was not applied: session " + session + " has expired", closed);
  }

  /** Fails the commands that were not sent. The others may end their present attempts, briefly. */
  void close(RuntimeException why) {
    closed = why;
    queue.close(why);
    List<Call<?>> sent = inFlight.stream().filter(call -> !call.hasEnded).toList();
    if (!sent.isEmpty()) {
      Throwable failure =
          unknown(new OutcomeUnknownException(ErrorCodes.DEADLINE, "no reply has come"));
      giveUp =
          context
              .clock()
              .after(
                  Attempts.MAX_ATTEMPT_NANOS,
                  () ->
                      context
                          .serial()
                          .execute(
                              () ->
                                  sent.stream()
                                      .filter(call -> !call.hasEnded)
                                      .forEach(call -> call.fail(failure))));
    }
  }
}
