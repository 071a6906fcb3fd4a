package io.github.multipaxos.client.logic;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.InvalidCommandException;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.wrapper.Capacity;
import io.github.multipaxos.wrapper.Sampler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Proposes requests in the order of their arrival. While a member is full, it first tries each
 * command, and rejects those that add to the tables (rule BD5). Thread-safe.
 *
 * @param <C> the command type
 * @param <T> the type of the node's results
 */
public final class Trials<C, T> {

  /** The node counts a trial as a read, which has no size, so the commands are bounded here. */
  private static final long MAX_BYTES = 16 << 20;

  /** About what a waiting request takes of the heap besides its command. */
  private static final int REQUEST_BYTES = 256;

  /** The {@link Sampler} of a state machine that can try a command implements this too. */
  public interface Subject<C> {
    /** Returns null until a node has started the state machine. */
    @Nullable Capacity capacity();

    /** Runs a command inside a query, undoes it, and returns whether the tables had grown. */
    boolean grows(Supplier<C> command, @Nullable SessionId session, Moment at);
  }

  private record Waiting<C, T>(
      SessionRequest<C> request,
      long bytes,
      Duration timeout,
      long beganNanos,
      @Nullable CompletableFuture<?> trial,
      CompletableFuture<T> result) {

    boolean hasPassed() {
      return trial == null || (trial.isDone() && !trial.isCompletedExceptionally());
    }
  }

  private final PaxosNode<SessionRequest<C>, T> node;
  private final Service<C, ?, ?> service;
  private final @Nullable Subject<C> subject;
  private final Predicate<? super SessionRequest<C>> isNew;

  /** The requests in their order, each under its result. Guarded by itself. */
  private final Map<CompletableFuture<T>, Waiting<C, T>> queue = new LinkedHashMap<>();

  private volatile long waitingBytes;
  private boolean isDraining; // guarded by the queue

  /**
   * Creates the trials for a state machine. Only one of tables ever has any.
   *
   * @param isNew says inside a query whether the sessions would pass a command to the application
   */
  @SuppressWarnings("unchecked") // a state machine tries commands of its own type
  public Trials(
      PaxosNode<SessionRequest<C>, T> node,
      Service<C, ?, ?> service,
      Object machine,
      Predicate<? super SessionRequest<C>> isNew) {
    this.node = node;
    this.service = service;
    this.isNew = isNew;
    this.subject =
        machine instanceof Sampler.Owner owner && owner.sampler() instanceof Subject<?> its
            ? (Subject<C>) its
            : null;
  }

  /** Proposes a request with the node's default timeout. */
  public CompletableFuture<T> propose(SessionRequest<C> request) {
    Capacity capacity = subject == null ? null : subject.capacity();
    return capacity == null ? node.propose(request) : propose(request, capacity.defaultTimeout());
  }

  /** Proposes a request like {@link PaxosNode#propose}. */
  public CompletableFuture<T> propose(SessionRequest<C> request, Duration timeout) {
    Capacity capacity = subject == null ? null : subject.capacity();
    if (subject == null
        || capacity == null
        || (waitingBytes == 0 && capacity.whyFull() == null)
        || capacity.isInside()) { // The node rejects that.
      return node.propose(request, timeout);
    }
    C command = commandOf(request);
    if (command == null) {
      return enqueue(request, REQUEST_BYTES, timeout, null, capacity);
    } else if (waitingBytes > MAX_BYTES) {
      return CompletableFuture.failedFuture(
          new RejectedException(
              RejectionReason.OVERLOADED,
              "too many commands wait to be tried, because tables have reached tables.max-bytes;"
                  + " retry after a pause",
              Duration.ofMillis(100)));
    }
    // The caller may change its command as soon as this method has returned.
    Codec<C> codec = service.requests();
    Bytes bytes =
        request
            .encoded()
            .orElseGet(() -> Bytes.wrap(InvalidCommandException.encodeOrThrow(codec, command)));
    Subject<C> tables = subject;
    CompletableFuture<?> trial =
        capacity.whyFull() == null || service.isUrgent(command)
            ? null
            : node.read(
                Consistency.LINEARIZABLE,
                at -> tryOut(tables, capacity, request, bytes, at),
                timeout);
    return enqueue(
        copyOf(request, bytes), (long) REQUEST_BYTES + bytes.size(), timeout, trial, capacity);
  }

  private SessionRequest<C> copyOf(SessionRequest<C> request, Bytes command) {
    return request.command().orElse(null) instanceof SessionCommand.Plain
        ? SessionRequest.of(
            request.key(), new SessionCommand.Plain<>(service.requests().decode(command.buffer())))
        : request.withEncoded(command);
  }

  private static <C> @Nullable C commandOf(SessionRequest<C> request) {
    SessionCommand<C> command = request.command().orElse(null);
    if (command instanceof SessionCommand.Exec<C> exec) {
      return exec.command();
    }
    return command instanceof SessionCommand.Plain<C> plain ? plain.command() : null;
  }

  /** Throws the rejection of a command that must not be proposed. */
  private Moment tryOut(
      Subject<C> tables, Capacity capacity, SessionRequest<C> request, Bytes bytes, Moment at) {
    String why = capacity.whyFull();
    SessionId session =
        request.command().orElse(null) instanceof SessionCommand.Exec<C> exec
            ? exec.session()
            : null;
    Moment next = new Moment(at.slot() + 1, at.timeMillis(), at.commandVersion());
    if (why != null
        && isNew.test(request)
        && tables.grows(() -> service.requests().decode(bytes.buffer()), session, next)) {
      throw new RejectedException(RejectionReason.TOO_LARGE, why).withCode(ErrorCodes.STATE_FULL);
    }
    return at;
  }

  /**
   * A request without a trial waits only for those before it. An empty read tells it when its time
   * is up, or when the node has stopped.
   */
  private CompletableFuture<T> enqueue(
      SessionRequest<C> request,
      long bytes,
      Duration timeout,
      @Nullable CompletableFuture<?> trial,
      Capacity capacity) {
    if (trial == null && waitingBytes == 0) {
      return node.propose(request, timeout);
    }
    CompletableFuture<?> read =
        trial != null ? trial : node.urgent().read(Consistency.LINEARIZABLE, at -> at, timeout);
    // A future that is derived from one of the node has the node's check for deadlocks.
    Waiting<C, T> waiting =
        new Waiting<>(request, bytes, timeout, capacity.nanos(), trial, read.newIncompleteFuture());
    synchronized (queue) {
      queue.put(waiting.result, waiting);
      waitingBytes += bytes;
    }
    var unused =
        read.whenComplete(
            (any, failure) -> {
              if (failure != null && withdraw(waiting)) {
                waiting.result.completeExceptionally(failure);
              }
              drain(capacity);
            });
    drain(capacity);
    return waiting.result;
  }

  /** Returns false if the request has been taken to be proposed. */
  private boolean withdraw(Waiting<C, T> waiting) {
    synchronized (queue) {
      boolean wasWaiting = queue.remove(waiting.result) != null;
      waitingBytes -= wasWaiting ? waiting.bytes : 0;
      return wasWaiting;
    }
  }

  /** A request counts as waiting until it is proposed, so that no new one overtakes it. */
  private void drain(Capacity capacity) {
    while (true) {
      Waiting<C, T> next;
      synchronized (queue) {
        next = isDraining || queue.isEmpty() ? null : queue.values().iterator().next();
        if (next == null || !next.hasPassed()) {
          return;
        }
        queue.remove(next.result);
        isDraining = true;
      }
      CompletableFuture<T> outcome = outcomeOf(next, capacity);
      synchronized (queue) {
        waitingBytes -= next.bytes;
        isDraining = false;
      }
      var unused =
          outcome.handle(
              (value, failure) ->
                  failure == null
                      ? next.result.complete(value)
                      : next.result.completeExceptionally(failure));
    }
  }

  private CompletableFuture<T> outcomeOf(Waiting<C, T> passed, Capacity capacity) {
    try {
      return node.propose(
          passed.request, passed.timeout.minusNanos(capacity.nanos() - passed.beganNanos));
    } catch (RuntimeException | Error e) { // The requests behind it must not wait for ever.
      return CompletableFuture.failedFuture(e);
    }
  }
}
