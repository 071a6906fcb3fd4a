package io.github.multipaxos.client;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Proposes, reads and watches, in a member of the cluster ({@code Endpoint.client}) or in another
 * process ({@code RemoteClient}). Thread-safe; one for each process is enough.
 *
 * <p>Futures complete, and subscribers are called, on the {@linkplain ClientOptions#executor
 * executor}, where they may block. The session is renewed whatever they do.
 *
 * <h2>Commands in flight</h2>
 *
 * <p>A client's <em>window</em> is the number of commands that it sends without waiting for an
 * answer. Further commands wait in the client. The window starts at 32. It widens while the client
 * fills it and the answers come quickly, and narrows when commands are slow or rejected as {@code
 * OVERLOADED}. Windows grow only if {@code SessionLimits.maxInFlightCommands} is at least 16.
 *
 * <p>The clients of one member that have more than 32 commands in flight share a budget of 500
 * commands equally. The budget is smaller if 500 commands, or their results, would exceed 2 MiB. On
 * a network with high latency, these limits cap the throughput. For example, if a command takes 300
 * ms, the budget allows about 1,600 commands a second.
 *
 * <p>The window grows separately for each Java class of commands. Give a command its own class if
 * it is slow in {@code apply}, or returns more than 64 KiB. Otherwise a series of cheap commands
 * could widen the window, and the client could then send too many expensive commands at once.
 *
 * <h2>Overload</h2>
 *
 * <p>A client queues and rejects operations in the same way as a {@link
 * io.github.multipaxos.PaxosNode}. At most 65,536 commands may wait for their turn. Queries wait in
 * separate queues of the same size. The encoded copies of the waiting requests take up to about 80
 * MiB. If more than 32 MiB of events wait for your subscribers, the client pauses the watches that
 * lag.
 *
 * <p>If a member rejects a request as {@code OVERLOADED}, the client retries it, but may give up
 * before the timeout if the overload lasts. An operation that the client rejects never reaches a
 * member, so the members' metrics do not count it. To monitor these rejections, count the {@code
 * OVERLOADED} errors in your application.
 *
 * <h2>Results</h2>
 *
 * <p>If a command was already applied when the client repeats it, and its result is too large for
 * the session to store (above 64 KiB by default), the command fails with {@code RESULT_LOST}.
 *
 * <p>Results and events may be null, and may contain nulls. But a member can fail to encode them
 * for other reasons, such as invalid text. The client then gets the code {@code CODEC_FAILED}. Such
 * an event ends the watch of a remote client. The member logs the cause and keeps running.
 *
 * <h2>Slow queries in a member</h2>
 *
 * <p>A client inside a member cannot move, so all its requests wait while the state machine's
 * method {@code query} runs. Its renewals still reach the cluster and keep its session. But their
 * answers wait too, so the session can be in jeopardy, and ends after the grace period. A typed
 * {@code Query} runs beside the commands, and has no such effect.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
public interface PaxosClient<C, R, E> extends AutoCloseable {

  /** Calls {@link #exec(Object, Duration)} with the {@linkplain ClientOptions#timeout default}. */
  default CompletableFuture<R> exec(C command) {
    return exec(command, options().timeout());
  }

  /**
   * Applies a command exactly once: the client retries it until the timeout, on any member, but
   * never in another session. Commands that are in flight together may be applied in any order. The
   * command is encoded on the calling thread, so later changes of it are never applied. Behind 16
   * MiB of waiting commands, one that was changed is refused.
   *
   * <p>The future fails with a {@link RejectedException} or a {@link RefusedException} if the
   * command was certainly not applied, and with an {@link OutcomeUnknownException} if it may have
   * been. One that cannot finish in time behind the others is rejected as {@code OVERLOADED}.
   * Cancelling withdraws a command only if it has not been sent.
   */
  CompletableFuture<R> exec(C command, Duration timeout);

  /** Runs a linearizable query with the {@linkplain ClientOptions#timeout default timeout}. */
  default CompletableFuture<Answer<R>> query(C query) {
    return query(Consistency.LINEARIZABLE, query, options().timeout());
  }

  /**
   * Runs a query, which needs no session. With every consistency it sees all that this client has
   * seen before. The future fails with a {@link RejectedException} or a {@link RefusedException}.
   */
  CompletableFuture<Answer<R>> query(Consistency level, C query, Duration timeout);

  /**
   * Applies a command like {@link #exec(Object)}, and returns its own type of result. A command of
   * another service fails only at run time.
   */
  // The members have checked that the command returns a T. A request is never a lambda.
  @SuppressWarnings({"unchecked", "overloads"})
  default <T extends @Nullable Object> CompletableFuture<T> call(Command<?, T> command) {
    return (CompletableFuture<T>) exec((C) command);
  }

  /**
   * Runs a linearizable query with the {@linkplain ClientOptions#timeout default timeout}, and
   * returns its own type of result.
   */
  @SuppressWarnings("overloads") // a request is never a lambda
  default <T extends @Nullable Object> CompletableFuture<T> call(Query<?, T> query) {
    CompletableFuture<Answer<T>> answer = call(query, CallOptions.defaults());
    CompletableFuture<T> value = answer.newIncompleteFuture(); // thenApply would wrap a failure.
    var unused =
        answer.handle(
            (it, failure) ->
                failure == null
                    ? value.complete(it.value())
                    : value.completeExceptionally(failure));
    unused = value.handle((it, failure) -> value.isCancelled() && answer.cancel(false));
    return value;
  }

  /** Applies a command like {@link #call(Command)}, with an idempotency key or another timeout. */
  @SuppressWarnings("overloads") // a request is never a lambda
  <T extends @Nullable Object> CompletableFuture<T> call(
      Command<?, T> command, CallOptions options);

  /**
   * Runs a query like {@link #call(Query)}, with another consistency or timeout. The answer also
   * has its slot, after which a {@link #watch} can begin. A query with an idempotency key is
   * refused.
   */
  // The members have checked that the query returns a T. A request is never a lambda.
  @SuppressWarnings({"unchecked", "overloads"})
  default <T extends @Nullable Object> CompletableFuture<Answer<T>> call(
      Query<?, T> query, CallOptions options) {
    Objects.requireNonNull(options, "the options are null; pass CallOptions.defaults()");
    if (options.key().isPresent()) {
      return CompletableFuture.failedFuture(
          RefusedException.invalid(
              "a query changes nothing, so it takes no idempotency key; remove withKey(…)"));
    }
    Duration timeout = options.timeout().orElse(options().timeout());
    return (CompletableFuture<Answer<T>>)
        (CompletableFuture<?>) query(options.consistency(), (C) query, timeout);
  }

  /**
   * Returns the events after a slot whose keys begin with a prefix. A subscription moves to another
   * member without losing or repeating an event. It completes after an {@link Update.Gap}, and
   * fails if it is refused, or if the client or its only node stops.
   *
   * @param afterSlot usually the {@link Answer#slot} of a query
   */
  Flow.Publisher<Update<E>> watch(String prefix, long afterSlot);

  /** Returns the session of this client. Opens one if there is none, or the last one has ended. */
  ClientSession<C, R> session();

  /**
   * Returns the name of the cluster that this client has last reached; empty if it has reached
   * none. The name changes if the servers are replaced by a restored or recovered cluster.
   */
  default Optional<String> cluster() {
    return Optional.empty();
  }

  /** Returns the options of this client. */
  ClientOptions options();

  /**
   * Returns a view of this client that calls back on another executor. It shares the session and
   * the connection, and closing either closes both. An executor that runs tasks on the calling
   * thread saves a thread switch, but then a callback that blocks stops the node or the renewals.
   */
  PaxosClient<C, R, E> on(Executor executor);

  /**
   * Closes the session, which gives up what it owns, and then the client. The future completes when
   * the cluster has confirmed that, or after two seconds; the session then expires.
   */
  CompletableFuture<Void> closeAsync();

  /** Calls {@link #closeAsync}, and waits for it. */
  @Override
  void close();
}
