package io.github.multipaxos.task;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A warning that is given once, and for which nobody waits behind another's callback. A plain
 * future runs its callbacks, and wakes its waiters, one after the other. Thread-safe.
 */
public final class Signal {

  private final Executor threads;
  private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private int sweepAt = 16;
  private boolean isGiven;

  /**
   * Creates a signal that has not been given.
   *
   * @param threads begins each task at once, however many others block
   */
  public Signal(Executor threads) {
    this.threads = threads;
  }

  /** Returns a future that completes with the signal. Completing it affects no other. */
  public synchronized CompletableFuture<Void> future() {
    if (isGiven) {
      return CompletableFuture.completedFuture(null);
    }
    if (waiting.size() >= sweepAt) {
      waiting.removeIf(CompletableFuture::isDone);
      sweepAt = 2 * waiting.size() + 16;
    }
    CompletableFuture<Void> future = new Apart();
    waiting.add(future);
    return future;
  }

  /** Completes the futures. Runs no code of the application. */
  public void give() {
    List<CompletableFuture<Void>> all;
    synchronized (this) {
      isGiven = true;
      all = List.copyOf(waiting);
      waiting.clear();
    }
    // A task that polls leaves many futures for which nobody waits, and those need only one thread.
    List<CompletableFuture<Void>> polled = new ArrayList<>();
    for (CompletableFuture<Void> future : all) {
      if (future.getNumberOfDependents() == 0) {
        polled.add(future);
      } else {
        threads.execute(() -> future.complete(null));
      }
    }
    if (!polled.isEmpty()) {
      threads.execute(() -> polled.forEach(it -> it.complete(null)));
    }
  }

  /** Runs each callback that has to wait as a task of its own. */
  private final class Apart extends CompletableFuture<Void> {

    private Executor executor() {
      return isDone() ? Runnable::run : threads;
    }

    @Override
    public CompletableFuture<Void> thenRun(Runnable action) {
      return thenRunAsync(action, executor());
    }

    @Override
    public CompletableFuture<Void> thenAccept(Consumer<? super Void> action) {
      return thenAcceptAsync(action, executor());
    }

    @Override
    public <U> CompletableFuture<U> thenApply(Function<? super Void, ? extends U> function) {
      return thenApplyAsync(function, executor());
    }

    @Override
    public <U> CompletableFuture<U> thenCompose(
        Function<? super Void, ? extends CompletionStage<U>> function) {
      return thenComposeAsync(function, executor());
    }

    @Override
    public CompletableFuture<Void> whenComplete(
        BiConsumer<? super Void, ? super Throwable> action) {
      return whenCompleteAsync(action, executor());
    }

    @Override
    public <U> CompletableFuture<U> handle(
        BiFunction<? super Void, Throwable, ? extends U> function) {
      return handleAsync(function, executor());
    }
  }
}
