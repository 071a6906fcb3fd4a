package io.github.multipaxos.client.logic;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The session and the watches of one client, which all its views share. Thread-safe. Its futures
 * complete on the threads of the link and the clock.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
final class ClientState<C, R, E> {

  private final Context<C, R, E> context;
  private final ClientOptions options;
  private final LongSupplier keys;
  private final AtomicReference<@Nullable CallTracer> tracer;

  // Apart, so that a query that needs no leader never waits behind those that do.
  private final Queries<R> localQueries;
  private final Queries<R> staleQueries;
  private final Queries<R> leaderQueries;

  private final Set<ResumingWatch<E>> watches = new LinkedHashSet<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile @Nullable LiveSession<C, R> session;
  private volatile boolean isClosing;
  private final AtomicInteger era = new AtomicInteger();

  ClientState(Link<C, R, E> link, ClientOptions options, ClientClock clock, LongSupplier keys) {
    this.context =
        new Context<>(
            link,
            clock,
            new Attempts(link, clock),
            Serial.inline(clock.signals()),
            new AtomicLong(),
            new AtomicLong());
    this.options = options;
    this.keys = keys;
    this.tracer = link.tracerPlace();
    this.localQueries = new Queries<>(context.attempts());
    this.staleQueries = new Queries<>(context.attempts());
    this.leaderQueries = new Queries<>(context.attempts());
  }

  void start() {
    context.link().onReconnect(this::onReconnect);
    context.link().start(this::onOtherCluster);
  }

  private void onReconnect() {
    LiveSession<C, R> last = session;
    if (last != null) {
      last.onReconnect();
    }
    context.attempts().onReconnect();
  }

  int era() {
    return era.get();
  }

  void setTracer(CallTracer next) {
    tracer.set(next);
  }

  /** Begins the span of a call; returns null if it is not recorded. */
  CallTracer.@Nullable Span beginSpan(C request) {
    CallTracer present = tracer.get();
    return present == null ? null : present.beginCall(request, context.link().hasOtherMembers());
  }

  CallTracer.@Nullable Span beginServing(Object request, TraceHeaders caller) {
    CallTracer present = tracer.get();
    return present == null ? null : present.beginServing(request, caller);
  }

  Optional<String> cluster() {
    return context.link().cluster();
  }

  private void onOtherCluster() {
    context.seenSlot().set(0);
    era.incrementAndGet();
    LiveSession<C, R> last = session;
    // First, or it would also end the watches that the end of the session leads to.
    context.serial().execute(() -> List.copyOf(watches).forEach(ResumingWatch::onOtherCluster));
    if (last != null) {
      last.onOtherCluster(
          LiveSession.noSession(
                  "the servers now belong to another cluster, for instance a restored one")
              .withCode(ErrorCodes.OTHER_CLUSTER));
    }
  }

  LiveSession<C, R> session() {
    LiveSession<C, R> opened;
    synchronized (this) {
      LiveSession<C, R> last = session;
      if (last != null && (isClosing || last.end().isEmpty())) {
        return last;
      }
      opened = new LiveSession<>(context, options, keys.getAsLong());
      session = opened;
    }
    context
        .serial()
        .execute(
            () -> {
              if (isClosing) {
                opened.end(stopped());
              } else {
                opened.open();
              }
            });
    return opened;
  }

  CompletableFuture<Answer<R>> query(
      Consistency level, C query, Duration timeout, @Nullable TraceHeaders trace) {
    if (isClosing) {
      return CompletableFuture.failedFuture(stopped());
    }
    Read read = new Read(level, context.link().copy(query), trace);
    Queries<R> queries =
        level.equals(Consistency.LOCAL)
            ? localQueries
            : level instanceof Consistency.AtMostStale ? staleQueries : leaderQueries;
    return queries.add(read::attempt, timeout, context.link().isUrgent(query));
  }

  /** A query that must not see less than the client has seen before it began. */
  private final class Read {
    private final C query;
    private final @Nullable TraceHeaders trace;
    private final long floor = context.seenSlot().get();
    private volatile Consistency level;

    Read(Consistency level, C query, @Nullable TraceHeaders trace) {
      this.level = level;
      this.query = query;
      this.trace = trace;
    }

    CompletableFuture<Answer<R>> attempt(Duration timeout) {
      CompletableFuture<Answer<R>> result = new CompletableFuture<>();
      Futures.when(
          context.link().query(level, query, timeout, trace),
          Runnable::run,
          answer -> {
            // The slot that was seen falls only when the cluster is replaced.
            if (answer.slot() >= Math.min(floor, context.seenSlot().get())) {
              context.onSeen(answer.slot());
              result.complete(answer);
            } else {
              level = Consistency.LINEARIZABLE;
              result.completeExceptionally(
                  timedOut("the member is behind slot " + floor + ", which this client has seen"));
            }
          },
          failure ->
              result.completeExceptionally(
                  failure instanceof OutcomeUnknownException
                      ? new RejectedException(
                          Failures.exactCode(failure, ErrorCodes.DEADLINE),
                          "the query got no answer: " + failure.getMessage())
                      : failure));
      return result;
    }
  }

  private static RejectedException timedOut(String message) {
    return new RejectedException(ErrorCodes.DEADLINE, message);
  }

  void watch(
      String prefix, long afterSlot, Flow.Subscriber<? super Update<E>> subscriber, Executor on) {
    ResumingWatch<E> watch =
        new ResumingWatch<>(context, watches, prefix, afterSlot, subscriber, on);
    context
        .serial()
        .execute(
            () -> {
              watch.start();
              if (isClosing) {
                watch.fail(stopped());
              } else if (era() > 0 && afterSlot > context.seenSlot().get()) {
                watch.onOtherCluster(); // the slot may be from a query of the former cluster
              }
            });
  }

  CompletableFuture<Void> close() {
    LiveSession<C, R> last;
    synchronized (this) {
      if (isClosing) {
        return closed;
      }
      isClosing = true;
      last = session;
    }
    List.of(localQueries, staleQueries, leaderQueries).forEach(it -> it.close(stopped()));
    context
        .serial()
        .execute(
            () -> {
              List.copyOf(watches).forEach(it -> it.fail(stopped()));
              if (last == null) {
                release();
              } else {
                Futures.when(
                    last.close(stopped()), Runnable::run, reply -> release(), failure -> release());
              }
            });
    return closed;
  }

  private void release() {
    context.attempts().close();
    try {
      context.link().close();
    } finally {
      closed.complete(null);
    }
  }

  private static RejectedException stopped() {
    return new RejectedException(ErrorCodes.STOPPED, "the client is closed");
  }
}
