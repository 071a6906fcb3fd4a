package io.github.multipaxos.node.host;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations that wait while a {@link NodeSlot} has no replica. Thread-safe.
 *
 * @param <N> the type of the replica
 */
final class HeldOperations<N> {

  static final Duration FOR_EVER = Duration.ofDays(36_500);

  /** An operation, which may be given to several replicas in turn. */
  record Operation<N, T>(
      BiFunction<N, Duration, CompletableFuture<T>> call,
      long deadlineNanos,
      CompletableFuture<T> result) {

    /** A rejected operation has had no effect, so the next replica may repeat it. */
    void follow(CompletableFuture<T> attempt, BooleanSupplier hasGivenWay, Runnable repeat) {
      var unused =
          attempt.whenComplete(
              (value, failure) -> {
                if (failure == null) {
                  result.complete(value);
                } else if (failure instanceof RejectedException && hasGivenWay.getAsBoolean()) {
                  repeat.run();
                } else {
                  result.completeExceptionally(failure);
                }
              });
      unused =
          result.whenComplete(
              (value, failure) -> {
                if (failure != null && !attempt.isDone()) { // the caller has given up
                  attempt.completeExceptionally(failure);
                }
              });
    }
  }

  private final int limit;
  private final LongSupplier nanos;
  private final Executor callbacks;
  private final List<Operation<N, ?>> waiting = new ArrayList<>();
  private boolean isHolding = true;
  private @Nullable Supplier<RejectedException> refusal;

  HeldOperations(int limit, LongSupplier nanos, Executor callbacks) {
    this.callbacks = callbacks;
    this.limit = limit;
    this.nanos = nanos;
  }

  <T> Operation<N, T> create(
      Duration timeout,
      BiFunction<N, Duration, CompletableFuture<T>> call,
      CompletableFuture<T> result) {
    Duration bounded = timeout.compareTo(FOR_EVER) > 0 ? FOR_EVER : timeout;
    return new Operation<>(call, nanos.getAsLong() + bounded.toNanos(), result);
  }

  /** Holds or rejects an operation. Returns false if there is a replica to run it. */
  boolean offer(Operation<N, ?> operation) {
    Supplier<RejectedException> why;
    synchronized (this) {
      if (!isHolding) {
        return false;
      } else if (refusal == null && waiting.size() < limit) {
        waiting.add(operation);
        return true;
      }
      why = refusal;
    }
    operation
        .result()
        .completeExceptionally(
            why != null
                ? why.get()
                : new RejectedException(
                    ErrorCodes.OVERLOADED,
                    "too many operations wait for this node to join its cluster; see its status"));
    return true;
  }

  <T> void run(Operation<N, T> operation, N replica, BooleanSupplier hasGivenWay, Runnable repeat) {
    if (!operation.result().isDone()) {
      Duration left = Duration.ofNanos(Math.max(1, operation.deadlineNanos() - nanos.getAsLong()));
      try {
        operation.follow(operation.call().apply(replica, left), hasGivenWay, repeat);
      } catch (RuntimeException e) { // the caller has returned
        operation.result().completeExceptionally(e);
      }
    }
  }

  /** Gives the operations to a replica, in order, and then has {@code install} publish it. */
  void release(N replica, BiConsumer<N, Operation<N, ?>> attempt, Runnable install) {
    for (List<Operation<N, ?>> next = takeOrOpen(); !next.isEmpty(); next = takeOrOpen()) {
      next.forEach(it -> attempt.accept(replica, it));
    }
    install.run();
  }

  private synchronized List<Operation<N, ?>> takeOrOpen() {
    List<Operation<N, ?>> all = List.copyOf(waiting);
    waiting.clear();
    isHolding = !all.isEmpty();
    return all;
  }

  synchronized void holdAgain() {
    isHolding = true;
  }

  synchronized int size() {
    return waiting.size();
  }

  void failOverdue(Supplier<String> why) {
    long now = nanos.getAsLong();
    List<Operation<N, ?>> overdue;
    synchronized (this) {
      overdue = waiting.stream().filter(it -> now - it.deadlineNanos() >= 0).toList();
      waiting.removeIf(it -> now - it.deadlineNanos() >= 0 || it.result().isDone());
    }
    fail(
        overdue,
        () ->
            new RejectedException(
                ErrorCodes.DEADLINE,
                "the operation timed out before this node had joined its cluster: " + why.get()));
  }

  /** Rejects the waiting operations and all later ones. */
  void close(Supplier<RejectedException> why) {
    List<Operation<N, ?>> all;
    synchronized (this) {
      refusal = why;
      all = takeOrOpen();
      isHolding = true;
    }
    fail(all, why);
  }

  private void fail(List<Operation<N, ?>> operations, Supplier<RejectedException> why) {
    for (Operation<N, ?> operation : operations) { // each apart, because a callback may block
      RejectedException failure = why.get();
      callbacks.execute(() -> operation.result().completeExceptionally(failure));
    }
  }
}
