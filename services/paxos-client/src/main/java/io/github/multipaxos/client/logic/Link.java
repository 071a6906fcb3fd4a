package io.github.multipaxos.client.logic;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The way from a client to some member: single attempts, which the client repeats. No method
 * blocks, and the callbacks are quick, so any thread may run them.
 *
 * <p>Each future completes by its timeout. While no member is connected, an attempt waits for one.
 * Failures are those of {@code PaxosNode}, or a {@code RefusedException}; a command that may have
 * reached a member fails with an {@code OutcomeUnknownException}.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
public interface Link<C, R, E> {

  /**
   * Called once, before any attempt or watch.
   *
   * @param onOtherCluster to be called when the members turn out to belong to another cluster than
   *     before: after all earlier attempts and watches have failed, and before any other is sent
   */
  default void start(Runnable onOtherCluster) {}

  /** Sets a task for whenever a member is reached after one was lost. Called before the start. */
  default void onReconnect(Runnable task) {}

  /**
   * Returns the bytes with which a command may be {@linkplain SessionRequest#withEncoded proposed}
   * at any later time; null if the link must see the command itself then. Throws what the codec
   * throws.
   */
  default @Nullable Bytes encode(C command) {
    return null;
  }

  /** Returns a command or a query that later changes of the given one do not affect. */
  default C copy(C request) {
    return request;
  }

  /** Proposes an Open, an Exec, a KeepAlive or a Close. */
  CompletableFuture<SessionResponse<R>> propose(SessionRequest<C> request, Duration timeout);

  /** Proposes a request, and names the caller's span to a member in another process. */
  default CompletableFuture<SessionResponse<R>> propose(
      SessionRequest<C> request, Duration timeout, @Nullable TraceHeaders trace) {
    return propose(request, timeout);
  }

  /**
   * Returns how many commands the member lets a session have in flight now, if those beyond the
   * session's own window are {@linkplain SessionRequest#wide wide}; 0 if it takes none of these.
   */
  default int window() {
    return 0;
  }

  CompletableFuture<Answer<R>> query(Consistency level, C query, Duration timeout);

  /** Runs a query, and names the caller's span to a member in another process. */
  default CompletableFuture<Answer<R>> query(
      Consistency level, C query, Duration timeout, @Nullable TraceHeaders trace) {
    return query(level, query, timeout);
  }

  /** Returns where the client keeps its tracer; an embedded one uses its member's. Called once. */
  default AtomicReference<@Nullable CallTracer> tracerPlace() {
    return new AtomicReference<>();
  }

  /**
   * Watches on one member. The subscription fails with a {@code PaxosException} if that is lost.
   */
  Flow.Publisher<Update<E>> watch(String prefix, long afterSlot);

  /** A subscriber that wants to know what its updates take of the heap. */
  interface Metered {
    /** Reports the encoded size of the update that comes next. */
    void onBytes(long bytes);
  }

  /** Returns the name of the cluster that was last reached, from before its first answer on. */
  default Optional<String> cluster() {
    return Optional.empty();
  }

  /**
   * Returns whether a query is {@linkplain io.github.multipaxos.client.Service#withUrgent urgent}.
   */
  default boolean isUrgent(C request) {
    return false;
  }

  /** Returns whether an attempt fails when its reply is lost, and not only at its timeout. */
  default boolean noticesLoss() {
    return false;
  }

  /** Returns whether a later attempt can reach another member. */
  boolean hasOtherMembers();

  /** Fails what is pending, and releases the connection. */
  default void close() {}
}
