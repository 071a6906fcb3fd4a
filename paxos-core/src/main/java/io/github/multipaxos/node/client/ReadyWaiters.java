package io.github.multipaxos.node.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The callers that wait until a node is ready. Thread-safe. */
public final class ReadyWaiters {

  private final BooleanSupplier isReady;
  private final Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();
  private volatile @Nullable String stopped;

  public ReadyWaiters(BooleanSupplier isReady) {
    this.isReady = isReady;
  }

  /** Completes {@code future} once the node is ready, and returns it. */
  public CompletableFuture<Void> add(CompletableFuture<Void> future) {
    if (isReady.getAsBoolean()) {
      future.complete(null);
      return future;
    }
    waiting.add(future);
    String why = stopped; // read after adding, so that either this call or close() fails it
    if (why != null) {
      close(why);
    }
    return future;
  }

  /** Completes the waiting futures if the node is ready. Called periodically. */
  public void check() {
    waiting.removeIf(CompletableFuture::isDone); // cancelled, or timed out by the caller
    if (!waiting.isEmpty() && isReady.getAsBoolean()) {
      for (var next = waiting.poll(); next != null; next = waiting.poll()) {
        next.complete(null);
      }
    }
  }

  /** Fails the waiting futures and all later ones, because the node has stopped. */
  public void close(String why) {
    stopped = why;
    for (var next = waiting.poll(); next != null; next = waiting.poll()) {
      next.completeExceptionally(new RejectedException(ErrorCodes.STOPPED, why));
    }
  }
}
