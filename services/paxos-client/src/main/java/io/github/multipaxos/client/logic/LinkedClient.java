package io.github.multipaxos.client.logic;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.task.Wakeups;
import io.github.multipaxos.watch.Update;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client over a {@link Link}: the view of a {@link ClientState} that calls back on one executor.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
public final class LinkedClient<C, R, E> implements PaxosClient<C, R, E> {

  private static final SecureRandom KEYS = new SecureRandom();

  /** Longer than closing takes, unless the caller is a callback that holds it up. */
  private static final long CLOSE_SECONDS = 5;

  private final ClientState<C, R, E> state;
  private final ClientOptions options;
  private final Executor callbacks;
  private final Executor signals;

  private LinkedClient(
      ClientState<C, R, E> state, ClientOptions options, Executor callbacks, Executor signals) {
    this.callbacks = callbacks;
    this.signals = signals;
    this.state = state;
    this.options = options;
  }

  /** Starts a client with the clock of this machine. */
  public static <C, R, E> PaxosClient<C, R, E> start(Link<C, R, E> link, ClientOptions options) {
    return start(link, options, SystemClock.INSTANCE, KEYS::nextLong);
  }

  /**
   * Starts a client.
   *
   * @param keys draws the key of each session
   */
  public static <C, R, E> PaxosClient<C, R, E> start(
      Link<C, R, E> link, ClientOptions options, ClientClock clock, LongSupplier keys) {
    ClientState<C, R, E> state = new ClientState<>(link, options, clock, keys);
    state.start();
    return new LinkedClient<>(state, options, clock.callbacks(options.executor()), clock.signals());
  }

  @Override
  public CompletableFuture<R> exec(C command, Duration timeout) {
    return execIn(state.session(), state, command, timeout, callbacks, Answer::value);
  }

  private static <C, R, T> CompletableFuture<T> execIn(
      LiveSession<C, R> session,
      ClientState<C, R, ?> state,
      C command,
      Duration timeout,
      Executor callbacks,
      Function<Answer<R>, T> view) {
    if (command == null) {
      return refused("the command is null");
    }
    CallTracer.Span span = state.beginSpan(command);
    return span == null
        ? session.exec(command, timeout, null, callbacks, view)
        : TracedCall.within(span, trace -> session.exec(command, timeout, trace, callbacks, view));
  }

  @Override
  @SuppressWarnings("unchecked") // the codec of a TableMachine takes the envelope too
  public <T extends @Nullable Object> CompletableFuture<T> call(
      Command<?, T> command, CallOptions call) {
    Objects.requireNonNull(call, "the options are null; pass CallOptions.defaults()");
    Duration timeout = call.timeout().orElse(options.timeout());
    if (command == null || call.key().isEmpty()) {
      return (CompletableFuture<T>) exec((C) command, timeout);
    }
    Keyed keyed =
        new Keyed(call.key().get(), TimeUnit.MILLISECONDS.convert(call.retention()), command, null);
    String problem = keyed.problem();
    return problem == null ? (CompletableFuture<T>) exec((C) keyed, timeout) : refused(problem);
  }

  private static <T> CompletableFuture<T> refused(String problem) {
    return CompletableFuture.failedFuture(RefusedException.invalid(problem));
  }

  @Override
  public CompletableFuture<Answer<R>> query(Consistency level, C query, Duration timeout) {
    Objects.requireNonNull(level, "query(…) needs a level of consistency, which is null");
    if (query == null) {
      return refused("the query is null");
    }
    CallTracer.Span span = state.beginSpan(query);
    return span == null
        ? ask(level, query, timeout, null)
        : TracedCall.within(span, trace -> ask(level, query, timeout, trace));
  }

  private CompletableFuture<Answer<R>> ask(
      Consistency level, C query, Duration timeout, @Nullable TraceHeaders trace) {
    // The callbacks that wait may well ask too, and all these queries then share one round.
    Callbacks busy = callbacks instanceof Callbacks own && own.hasWaiting() ? own : null;
    boolean isHeld = busy != null && Wakeups.FOR_REQUESTS.hold();
    try {
      return Futures.map(
          state.query(level, query, timeout, trace),
          callbacks,
          it -> TypedReply.open(it, query, /* isQuery= */ true));
    } finally {
      if (busy != null) {
        Wakeups.FOR_REQUESTS.releaseOn(busy::wakeAfterWaiting, isHeld);
      }
    }
  }

  @Override
  public Flow.Publisher<Update<E>> watch(String prefix, long afterSlot) {
    Objects.requireNonNull(prefix, "watch(…) needs a prefix, which is null");
    if (afterSlot < 0) {
      throw new IllegalArgumentException("afterSlot must be at least 0, was " + afterSlot);
    }
    return subscriber ->
        state.watch(prefix, afterSlot, Objects.requireNonNull(subscriber), callbacks);
  }

  @Override
  public ClientSession<C, R> session() {
    return new SessionView<>(
        state.session(), state, callbacks, callbacks.equals(Serial.DIRECT) ? callbacks : signals);
  }

  /** Records the calls of this client, of its views and, if it is embedded, of its member. */
  public void setTracer(CallTracer tracer) {
    state.setTracer(tracer);
  }

  /**
   * Makes a call on behalf of another process, in a span that continues the caller's trace.
   *
   * @param caller null if the caller has named no span; only the call itself is recorded then
   */
  public static CompletableFuture<?> serve(
      PaxosClient<?, ?, ?> client,
      Object request,
      @Nullable TraceHeaders caller,
      Supplier<CompletableFuture<?>> call) {
    CallTracer.Span span =
        caller != null && client instanceof LinkedClient<?, ?, ?> linked
            ? linked.state.beginServing(request, caller)
            : null;
    if (span == null) {
      return call.get();
    }
    return TracedCall.within(
        span,
        trace -> {
          CompletableFuture<Object> result = new CompletableFuture<>();
          span.runInTrace(
              () ->
                  Futures.when(
                      call.get(), Runnable::run, result::complete, result::completeExceptionally));
          return result;
        });
  }

  /** Returns how often a client has found its servers to belong to another cluster. */
  public static int era(PaxosClient<?, ?, ?> client) {
    return client instanceof LinkedClient<?, ?, ?> linked ? linked.state.era() : 0;
  }

  @Override
  public Optional<String> cluster() {
    return state.cluster();
  }

  @Override
  public ClientOptions options() {
    return options;
  }

  @Override
  public PaxosClient<C, R, E> on(Executor executor) {
    return new LinkedClient<>(state, options.withExecutor(executor), executor, signals);
  }

  @Override
  public CompletableFuture<Void> closeAsync() {
    return Futures.map(state.close().copy(), callbacks, Function.identity());
  }

  @Override
  public void close() {
    // A process that is interrupted to stop should still give up what its session owns.
    boolean isInterrupted = Thread.interrupted();
    try {
      state.close().get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
    } catch (ExecutionException | TimeoutException e) {
      // The session expires instead.
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private record SessionView<C, R>(
      LiveSession<C, R> session, ClientState<C, R, ?> state, Executor executor, Executor signals)
      implements ClientSession<C, R> {

    @Override
    public Optional<SessionId> id() {
      return session.id();
    }

    @Override
    public SessionStatus status() {
      return session.status();
    }

    @Override
    public Optional<RuntimeException> end() {
      return session.end();
    }

    @Override
    public CompletableFuture<Answer<R>> exec(C command, Duration timeout) {
      return execIn(session, state, command, timeout, executor, Function.identity());
    }

    @Override
    public Registration onStatus(Consumer<SessionStatus> listener) {
      Serial inOrder = new Serial(signals);
      return session.onStatus(status -> inOrder.execute(() -> listener.accept(status)));
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof SessionView<?, ?> that && session == that.session;
    }

    @Override
    public int hashCode() {
      return session.hashCode();
    }

    @Override
    public String toString() {
      return "session " + id().map(SessionId::toString).orElse("without id") + " " + status();
    }
  }
}
