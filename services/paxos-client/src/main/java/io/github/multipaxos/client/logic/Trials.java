package io.github.multipaxos.client.logic;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.wrapper.Capacity;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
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

  /** What a trial has done to the tables. A command that throws has done nothing. */
  public enum Effect {
    NOTHING,
    CHANGE,
    GROWTH,
    SHRINKAGE,

    /** The idempotency key of the command is known, so the command would not run (rule SV7). */
    REPETITION
  }

  /** The part of a state machine that can try a command. */
  public interface Subject<C> {
    /** Returns null until a node has started the state machine. */
    @Nullable Capacity capacity();

    /** Runs a command inside a query, undoes it, and returns what it had done to the tables. */
    Effect tryOut(Supplier<C> command, @Nullable SessionId session, Moment at);
  }

  /** A request in the queue. The queue guards the fields that change. */
  private final class Waiting {
    final PaxosNode<SessionRequest<C>, T> via;
    final SessionRequest<C> request;
    final long bytes;
    final Supplier<Duration> timeLeft;
    final CompletableFuture<T> result;
    CompletableFuture<Effect> trial;

    /** Repeats the trial; null if there is none, or after the repetition. */
    @Nullable Supplier<CompletableFuture<Effect>> retrial;

    /** How many changes had ended when the trial began. */
    long seenChanges;

    Waiting(
        PaxosNode<SessionRequest<C>, T> via,
        SessionRequest<C> request,
        long bytes,
        Supplier<Duration> timeLeft,
        CompletableFuture<Effect> trial,
        CompletableFuture<T> result) {
      this.via = via;
      this.request = request;
      this.bytes = bytes;
      this.timeLeft = timeLeft;
      this.trial = trial;
      this.result = result;
    }
  }

  private final PaxosNode<SessionRequest<C>, T> node;
  private final Service<C, ?, ?> service;
  private final @Nullable Subject<C> subject;
  private final Predicate<? super SessionRequest<C>> isNew;

  private final Set<Waiting> queue = new LinkedHashSet<>(); // guarded by itself
  private volatile long waitingBytes;
  private boolean isDraining; // guarded by the queue

  // A change is a request from the queue whose trial has not shown that it does nothing.
  private final AtomicLong sentChanges = new AtomicLong();
  private final AtomicLong endedChanges = new AtomicLong();
  private volatile CompletableFuture<?> lastChange = CompletableFuture.completedFuture(null);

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
        machine instanceof ServedTables<?> it ? (Subject<C>) it.trials().orElse(null) : null;
  }

  /** Proposes a request with the node's default timeout. */
  public CompletableFuture<T> propose(SessionRequest<C> request) {
    return propose(node, request);
  }

  /** Proposes a request of a leader task, whose place is given before its trial. */
  public CompletableFuture<T> propose(SessionRequest<C> request, Grant grant) {
    return NodeHandle.of(node).under(grant, via -> propose(via, request));
  }

  private CompletableFuture<T> propose(
      PaxosNode<SessionRequest<C>, T> via, SessionRequest<C> request) {
    Capacity capacity = subject == null ? null : subject.capacity();
    return capacity == null
        ? via.propose(request)
        : propose(via, request, capacity.defaultTimeout());
  }

  /** Proposes a request like {@link PaxosNode#propose}. */
  public CompletableFuture<T> propose(SessionRequest<C> request, Duration timeout) {
    return propose(node, request, timeout);
  }

  private CompletableFuture<T> propose(
      PaxosNode<SessionRequest<C>, T> via, SessionRequest<C> request, Duration timeout) {
    Capacity capacity = subject == null ? null : subject.capacity();
    if (subject == null
        || capacity == null
        || (waitingBytes == 0 && capacity.whyFull() == null)
        || capacity.isInside()) { // The node rejects that.
      return via.propose(request, timeout);
    }
    long began = capacity.nanos();
    Supplier<Duration> timeLeft = () -> timeout.minusNanos(capacity.nanos() - began);
    C command = commandOf(request);
    if (command == null) {
      return enqueue(via, request, REQUEST_BYTES, timeLeft, null);
    } else if (waitingBytes > MAX_BYTES) {
      return CompletableFuture.failedFuture(
          new RejectedException(
              ErrorCodes.OVERLOADED,
              "too many commands wait to be tried, because the tables of a member are full;"
                  + " retry after a pause",
              Duration.ofMillis(100)));
    }
    // The caller may change its command as soon as this method has returned.
    Codec<C> codec = service.requests();
    Bytes bytes;
    try {
      bytes = request.encoded().orElseGet(() -> Bytes.wrap(Encodings.encode(codec, command)));
    } catch (PaxosException e) {
      return CompletableFuture.failedFuture(e);
    }
    Subject<C> tables = subject;
    Supplier<CompletableFuture<Effect>> trial =
        capacity.whyFull() == null || service.isUrgent(command)
            ? null
            : () ->
                node.read(
                    Consistency.LINEARIZABLE,
                    at -> tryOut(tables, capacity, request, bytes, at),
                    timeLeft.get());
    return enqueue(
        via, copyOf(request, bytes), (long) REQUEST_BYTES + bytes.size(), timeLeft, trial);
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
  private Effect tryOut(
      Subject<C> tables, Capacity capacity, SessionRequest<C> request, Bytes bytes, Moment at) {
    String why = capacity.whyFull();
    SessionId session =
        request.command().orElse(null) instanceof SessionCommand.Exec<C> exec
            ? exec.session()
            : null;
    Moment next = new Moment(at.slot() + 1, at.timeMillis(), at.commandVersion());
    if (why == null || !isNew.test(request)) {
      return Effect.CHANGE;
    }
    capacity.onTrial();
    Effect effect = tables.tryOut(() -> service.requests().decode(bytes.buffer()), session, next);
    if (effect == Effect.GROWTH
        || (effect != Effect.SHRINKAGE && effect != Effect.REPETITION && capacity.isOverrun())) {
      throw new RejectedException(ErrorCodes.STATE_FULL, why);
    }
    return effect;
  }

  /**
   * A request without a trial waits only for those before it. An empty read tells it when its time
   * is up, or when the node has stopped.
   */
  private CompletableFuture<T> enqueue(
      PaxosNode<SessionRequest<C>, T> via,
      SessionRequest<C> request,
      long bytes,
      Supplier<Duration> timeLeft,
      @Nullable Supplier<CompletableFuture<Effect>> trial) {
    if (trial == null && waitingBytes == 0) {
      return via.propose(request, timeLeft.get());
    }
    long seenChanges = endedChanges.get();
    CompletableFuture<Effect> read =
        trial != null
            ? trial.get()
            : node.urgent().read(Consistency.LINEARIZABLE, at -> Effect.CHANGE, timeLeft.get());
    var verdict = trial != null ? read : CompletableFuture.completedFuture(Effect.CHANGE);
    // A future that is derived from one of the node has the node's check for deadlocks.
    Waiting waiting =
        new Waiting(via, request, bytes, timeLeft, verdict, read.newIncompleteFuture());
    synchronized (queue) {
      waiting.retrial = trial;
      waiting.seenChanges = seenChanges;
      queue.add(waiting);
      waitingBytes += bytes;
    }
    follow(read, waiting);
    drain();
    return waiting.result;
  }

  private void follow(CompletableFuture<Effect> read, Waiting waiting) {
    var _ =
        read.whenComplete(
            (any, failure) -> {
              if (failure != null && withdraw(waiting)) {
                waiting.result.completeExceptionally(failure);
              }
              drain();
            });
  }

  /** Returns false if the request has been taken to be proposed. */
  private boolean withdraw(Waiting waiting) {
    synchronized (queue) {
      boolean wasWaiting = queue.remove(waiting);
      waitingBytes -= wasWaiting ? waiting.bytes : 0;
      return wasWaiting;
    }
  }

  /** Passes on the requests at the head of the queue, on one thread at a time. */
  private void drain() {
    Runnable step = nextStep(false);
    while (step != null) {
      step.run();
      step = nextStep(true);
    }
  }

  private @Nullable Runnable nextStep(boolean isDrainer) {
    synchronized (queue) {
      if (isDraining && !isDrainer) {
        return null;
      }
      Waiting next = queue.isEmpty() ? null : queue.iterator().next();
      isDraining = next != null && next.trial.isDone() && !next.trial.isCompletedExceptionally();
      if (next == null || !isDraining) {
        return null;
      }
      Supplier<CompletableFuture<Effect>> retrial = next.retrial;
      if (retrial == null
          || next.seenChanges == sentChanges.get()
          || !needsRetrial(next.trial.join())) {
        queue.remove(next);
        return () -> send(next);
      }
      // The command may depend on those before it, so it is tried again when they are applied.
      CompletableFuture<Effect> second = new CompletableFuture<>();
      next.retrial = null;
      next.trial = second;
      return () -> {
        follow(second, next);
        var _ = lastChange.whenComplete((any, failure) -> pass(retrial.get(), second));
      };
    }
  }

  private boolean needsRetrial(Effect effect) {
    Capacity capacity = subject == null ? null : subject.capacity();
    return effect == Effect.NOTHING || (capacity != null && capacity.isOverrun());
  }

  /** A request counts as waiting until it is proposed, so that no new one overtakes it. */
  private void send(Waiting passed) {
    CompletableFuture<T> outcome;
    try {
      Duration left = passed.timeLeft.get();
      outcome =
          left.isNegative()
              ? CompletableFuture.failedFuture(
                  new RejectedException(
                      ErrorCodes.DEADLINE,
                      "the request timed out behind the trials of a full cluster; retry"))
              : passed.via.propose(passed.request, left);
    } catch (RuntimeException | Error e) { // The requests behind it must not wait for ever.
      outcome = CompletableFuture.failedFuture(e);
    }
    if (passed.trial.join() != Effect.NOTHING) {
      sentChanges.incrementAndGet();
      lastChange = outcome.handle((any, failure) -> endedChanges.incrementAndGet());
    }
    synchronized (queue) {
      waitingBytes -= passed.bytes;
    }
    pass(outcome, passed.result);
  }

  private static <V> void pass(CompletableFuture<V> from, CompletableFuture<V> to) {
    var _ =
        from.handle(
            (value, failure) ->
                failure == null ? to.complete(value) : to.completeExceptionally(failure));
  }
}
