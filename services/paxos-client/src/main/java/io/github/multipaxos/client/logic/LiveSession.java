package io.github.multipaxos.client.logic;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.RetryPolicy;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Opens one session, renews it, and knows until when it is safe. Any thread may call the methods
 * that are not private; the state changes in tasks of the client's {@link Serial}.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class LiveSession<C, R> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.client");
  private static final long MILLIS = 1_000_000;
  private static final long MIN_RENEWAL_TIMEOUT_NANOS = 1000 * MILLIS;
  private static final long CLOSE_NANOS = 2000 * MILLIS;

  /** As many as a server has reserved room for. */
  private static final int MAX_RENEWALS = 2;

  private final Context<C, R, ?> context;
  private final long key;
  private final long graceNanos;
  private final SessionCommands<C, R> commands;
  private final List<Consumer<SessionStatus>> listeners = new ArrayList<>();
  private SessionStatus announced = SessionStatus.OPENING;
  private Registration timer = () -> {};
  private Registration leaps = () -> {};
  private int renewals;
  private boolean isRenewalDue;
  private long renewNotBeforeNanos;
  private volatile String lastFailure = "no member has answered";
  private volatile boolean isDisputed;
  private volatile long ttlNanos;
  private volatile int granted;

  /** When the latest request that renewed the session was sent. */
  private volatile Stamp renewed = new Stamp(0, 0);

  /** Held while a request goes to the link, so that none slips through to another cluster. */
  private final Object sending = new Object();

  private volatile @Nullable SessionId id;
  private volatile @Nullable RuntimeException end;

  private volatile @Nullable RejectedException otherCluster;

  /** A time by both clocks. */
  record Stamp(long nanos, long wallNanos) {}

  /** A response, with the time at which its request was sent. */
  record Timed<R>(SessionResponse<R> response, Stamp sent) {}

  LiveSession(Context<C, R, ?> context, ClientOptions options, long key) {
    this.context = context;
    this.key = key;
    this.graceNanos = options.grace().toNanos();
    this.ttlNanos = options.ttl().toNanos();
    this.commands = new SessionCommands<>(context, this, () -> lastFailure);
  }

  /** Returns whether the last failure was caused by a disputed state (rule BD8). */
  boolean isDisputed() {
    return isDisputed;
  }

  void open() {
    SessionCommand<C> open = new SessionCommand.Open<>(ttlNanos / MILLIS);
    Futures.when(
        context
            .attempts()
            .begin(timeout -> sendUnlessEnded(open, null, null, timeout), graceNanos)
            .outcome(),
        context.serial(),
        this::onOpened,
        failure ->
            end(
                failure instanceof RuntimeException lasting
                        && (lasting instanceof RefusedException || isStopped(lasting))
                    ? lasting
                    : noSession("no session could be opened: " + failure.getMessage(), failure)));
  }

  private void onOpened(Timed<R> timed) {
    if (!(timed.response().reply() instanceof SessionReply.Opened<R> opened)) {
      end(
          new RejectedException(
              ErrorCodes.TOO_MANY_SESSIONS,
              "the cluster has as many sessions as its limit allows; close clients that are not"
                  + " needed, and use one client in each process"));
    } else if (end == null) {
      ttlNanos = opened.ttlMillis() * MILLIS;
      renewed = timed.sent();
      renewNotBeforeNanos = renewed.nanos();
      leaps = context.clock().onLeap(this::renewAtOnce);
      granted = opened.maxInFlightCommands();
      id = opened.session();
      commands.open(opened.session(), granted);
      check();
    }
  }

  private CompletableFuture<Timed<R>> send(SessionCommand<C> command, Duration timeout) {
    Stamp sent = stamp();
    return timed(command, sent, propose(command, null, null, timeout));
  }

  /** Follows an attempt to its end. */
  CompletableFuture<Timed<R>> timed(
      SessionCommand<C> command, Stamp sent, CompletableFuture<SessionResponse<R>> attempt) {
    CompletableFuture<Timed<R>> result = new CompletableFuture<>();
    Futures.when(
        attempt,
        Runnable::run,
        response -> {
          context.onSeen(response.slot());
          result.complete(new Timed<>(response, sent));
        },
        failure -> {
          lastFailure = String.valueOf(failure.getMessage());
          isDisputed = Failures.codeOf(failure).equals(ErrorCodes.STATE_DISPUTED);
          if (Retry.isOverload(failure)
              && command instanceof SessionCommand.Exec<C> it
              && isWide(it)) {
            context
                .serial()
                .execute(
                    () -> commands.window().onOverload(it.sequence(), context.clock().nanos()));
          }
          result.completeExceptionally(SessionAttempt.failure(failure));
        });
    return result;
  }

  Stamp stamp() {
    return new Stamp(context.clock().nanos(), context.clock().wallNanos());
  }

  private CompletableFuture<SessionResponse<R>> propose(
      SessionCommand<C> command,
      @Nullable Bytes encoded,
      @Nullable TraceHeaders trace,
      Duration timeout) {
    SessionRequest<C> request =
        command instanceof SessionCommand.Exec<C> exec && isWide(exec)
            ? SessionRequest.wide(key, exec)
            : SessionRequest.of(key, command);
    synchronized (sending) {
      RejectedException why = otherCluster;
      return why == null
          ? context
              .link()
              .propose(encoded == null ? request : request.withEncoded(encoded), timeout, trace)
          : CompletableFuture.failedFuture(why);
    }
  }

  private boolean isWide(SessionCommand.Exec<C> exec) {
    return exec.sequence() - exec.acknowledgedThrough() > granted;
  }

  /** Ends the session. It sends nothing after this call, although another task may be running. */
  void onOtherCluster(RejectedException why) {
    synchronized (sending) {
      otherCluster = why;
    }
    context.serial().execute(() -> end(why));
  }

  CompletableFuture<Timed<R>> sendUnlessEnded(
      SessionCommand<C> command,
      @Nullable Bytes encoded,
      @Nullable TraceHeaders trace,
      Duration timeout) {
    Stamp sent = stamp();
    return timed(command, sent, proposeUnlessEnded(command, encoded, trace, timeout));
  }

  CompletableFuture<SessionResponse<R>> proposeUnlessEnded(
      SessionCommand<C> command,
      @Nullable Bytes encoded,
      @Nullable TraceHeaders trace,
      Duration timeout) {
    RuntimeException ended = end;
    return ended == null
        ? propose(command, encoded, trace, timeout)
        : CompletableFuture.failedFuture(noSession(String.valueOf(ended.getMessage()), ended));
  }

  /** Every reply tells whether the session lives. Called in a serial task. */
  void onReply(Timed<R> timed) {
    if (timed.response().reply() instanceof SessionReply.Rejected<R> rejected) {
      if (rejected.reason() == SessionReply.RejectionCause.EXPIRED) {
        end(noSession("session " + id + " has expired; what it owned is lost"));
      }
    } else if (timed.sent().nanos() - renewed.nanos() > 0) {
      announce(); // a jeopardy that the timer has not noticed yet
      renewed = timed.sent();
      if (announced != SessionStatus.SAFE) {
        check();
      }
    }
  }

  void onReconnect() {
    renewAtOnce();
  }

  /** Renews without waiting for the time, or for a renewal that may be lost. */
  private void renewAtOnce() {
    context
        .serial()
        .executeFirst(
            () -> {
              isRenewalDue = id != null;
              check();
            });
  }

  /** Does what is due, and sets the timer for what is due next. */
  private void check() {
    SessionId session = id;
    if (end != null || session == null) {
      return;
    }
    long now = context.clock().nanos();
    long age = ageNanos();
    long untilJeopardy = safeNanos() - age;
    // Not by the wall clock: after a step of that, the cluster says whether the session lives.
    long untilEnd = renewed.nanos() + safeNanos() + graceNanos - now;
    if (untilEnd <= 0) {
      end(noSession("session " + id + " was given up after its grace period: " + lastFailure));
      return;
    }
    announce();
    long untilRenewal = Math.max(ttlNanos / 3 - age, renewNotBeforeNanos - now);
    if (isRenewalDue ? renewals < MAX_RENEWALS : renewals == 0 && untilRenewal <= 0) {
      renew(session);
    }
    long wait = untilJeopardy > 0 ? untilJeopardy : untilEnd;
    timer.close();
    timer =
        context
            .clock()
            .after(
                renewals > 0 ? wait : Math.min(wait, untilRenewal),
                () -> context.serial().executeFirst(this::check));
  }

  private void renew(SessionId session) {
    renewals++;
    isRenewalDue = false;
    Duration timeout = Duration.ofNanos(Math.max(ttlNanos / 3, MIN_RENEWAL_TIMEOUT_NANOS));
    Futures.when(
        sendUnlessEnded(new SessionCommand.KeepAlive<>(session), null, null, timeout),
        context.serial()::executeFirst,
        timed -> {
          onReply(timed);
          renewals--;
          check();
        },
        failure -> {
          renewals--;
          renewNotBeforeNanos = context.clock().nanos() + RetryPolicy.pauseAfter(failure);
          if (failure instanceof RefusedException || isStopped(failure)) {
            end(
                noSession(
                    "session " + id + " cannot be renewed: " + failure.getMessage(), failure));
          }
          check();
        });
  }

  private boolean isStopped(Throwable failure) {
    return failure instanceof RejectedException rejected
        && (context.attempts().meansStopped(Failures.groupOf(rejected))
            || Failures.groupOf(rejected).equals(ErrorCodes.WITNESS))
        && !context.link().hasOtherMembers();
  }

  /**
   * The cluster counts the time to live from a moment after the renewal was sent. Its clock may be
   * 1 % faster than this one, and may take one step.
   */
  private long safeNanos() {
    return ttlNanos / 100 * 99 - OwningSessions.MAX_STEP_MILLIS * MILLIS;
  }

  /** The monotonic clock stands still while the machine sleeps, and the wall clock may go back. */
  private long ageNanos() {
    Stamp then = renewed;
    return Math.max(
        context.clock().nanos() - then.nanos(), context.clock().wallNanos() - then.wallNanos());
  }

  SessionStatus status() {
    if (end != null) {
      return SessionStatus.ENDED;
    } else if (id == null) {
      return SessionStatus.OPENING;
    }
    return otherCluster == null && ageNanos() < safeNanos()
        ? SessionStatus.SAFE
        : SessionStatus.JEOPARDY;
  }

  private void announce() {
    SessionStatus now = status();
    if (now != announced) {
      if (now == SessionStatus.JEOPARDY) {
        LOG.warn("the session is in jeopardy session={} cause={}", id, lastFailure);
      } else if (now == SessionStatus.SAFE && announced == SessionStatus.JEOPARDY) {
        LOG.info("the session is safe again session={}", id);
      }
      announced = now;
      List.copyOf(listeners).forEach(it -> it.accept(now));
    }
  }

  Registration onStatus(Consumer<SessionStatus> listener) {
    context
        .serial()
        .execute(
            () -> {
              announce();
              listeners.add(listener);
              listener.accept(announced);
            });
    return () -> context.serial().execute(() -> listeners.remove(listener));
  }

  <T> CompletableFuture<T> exec(
      C command,
      Duration timeout,
      @Nullable TraceHeaders trace,
      Executor callbacks,
      Function<Answer<R>, T> view) {
    return commands.add(command, timeout, trace, callbacks, view);
  }

  Optional<SessionId> id() {
    return Optional.ofNullable(id);
  }

  Optional<RuntimeException> end() {
    return Optional.ofNullable(end);
  }

  /** Ends the session for this client, whatever the cluster thinks. Called in a serial task. */
  void end(RuntimeException why) {
    if (end == null) {
      if (!Failures.isRejected(why, ErrorCodes.STOPPED)) {
        LOG.warn("the session has ended cause={}", why.getMessage());
      }
      end = why;
      leaps.close();
      timer.close();
      commands.close(why);
      announce();
    }
  }

  /** Ends the session, and then tells the cluster. Called in a serial task. */
  CompletableFuture<?> close(RejectedException why) {
    SessionId session = end == null ? id : null;
    end(why);
    if (session == null) {
      return CompletableFuture.completedFuture(why);
    }
    SessionCommand<C> close = new SessionCommand.Close<>(session);
    return context.attempts().begin(timeout -> send(close, timeout), CLOSE_NANOS).outcome();
  }

  static RejectedException noSession(String message) {
    return new RejectedException(ErrorCodes.NO_SESSION, message);
  }

  /** Returns the rejection for a missing session, with the code of its cause if that says more. */
  static RejectedException noSession(String message, @Nullable Throwable cause) {
    String code = Failures.exactCode(cause, ErrorCodes.NO_SESSION);
    return code.equals(ErrorCodes.NO_SESSION)
        ? noSession(message)
        : new RejectedException(code, message).withCause(noSession("the session has ended"));
  }
}
