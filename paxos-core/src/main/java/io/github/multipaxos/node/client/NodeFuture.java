package io.github.multipaxos.node.client;

import io.github.multipaxos.node.base.UserCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The future returned by the asynchronous methods of a node. While the future is incomplete,
 * calling {@code get} or {@code join} on one of the node's own threads throws an exception instead
 * of deadlocking. Derived futures, such as the result of {@code thenApply}, have the same deadlock
 * check.
 *
 * @param <T> the result type
 */
public final class NodeFuture<T> extends CompletableFuture<T> {

  private final UserCode userCode;

  public NodeFuture(UserCode userCode) {
    this.userCode = userCode;
  }

  /** Returns a future that completes with the result or the unwrapped failure of another. */
  public static <T> CompletableFuture<T> of(CompletableFuture<T> other, UserCode userCode) {
    NodeFuture<T> future = new NodeFuture<>(userCode);
    other.whenComplete(
        (result, failure) -> {
          if (failure == null) {
            future.complete(result);
          } else {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
            future.completeExceptionally(cause == null ? failure : cause);
          }
        });
    return future;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new NodeFuture<>(userCode);
  }

  /**
   * Completes the future. If called on one of the node's threads, this method also clears the
   * interrupt flag and restores the context class loader, because callbacks may have changed them.
   */
  @Override
  public boolean complete(T value) {
    Executor elsewhere = userCode.callbackExecutor();
    if (elsewhere != null) {
      return defer(elsewhere, () -> complete(value));
    }
    @Nullable ClassLoader before = UserCode.contextClassLoader();
    boolean isCompleted = super.complete(value);
    userCode.clean(before);
    return isCompleted;
  }

  /**
   * Fails the future, then resets the interrupt flag and context class loader as {@link #complete}
   * does.
   */
  @Override
  public boolean completeExceptionally(Throwable failure) {
    Executor elsewhere = userCode.callbackExecutor();
    if (elsewhere != null) {
      return defer(elsewhere, () -> completeExceptionally(failure));
    }
    @Nullable ClassLoader before = UserCode.contextClassLoader();
    boolean isCompleted = super.completeExceptionally(failure);
    userCode.clean(before);
    return isCompleted;
  }

  /** Keeps the callbacks off a thread that other groups need. */
  private boolean defer(Executor elsewhere, Runnable completion) {
    boolean isOpen = !isDone();
    elsewhere.execute(completion);
    return isOpen;
  }

  @Override
  public T join() {
    checkThread();
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    checkThread();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    checkThread();
    return super.get(timeout, unit);
  }

  private void checkThread() {
    if (!isDone() && userCode.isOnNodeThread()) {
      throw new IllegalStateException(
          "join() or get() was called on a thread that the node needs to complete this future: in a"
              + " callback, a query or the state machine. Chain the next step with thenCompose(…),"
              + " or run the callback on an executor of your own with an …Async method");
    }
    userCode.beforeWaiting(this);
  }
}
