package io.github.multipaxos.client.logic;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A future whose callbacks run in the trace of a call, unless they have an executor of their own.
 * The futures that depend on it do the same.
 *
 * @param <T> the result type
 */
class TracedStage<T> extends CompletableFuture<T> {

  private final CallTracer.Span span;

  TracedStage(CallTracer.Span span) {
    this.span = span;
  }

  /** A timeout of the caller completes the future on a thread of the JDK, which has no trace. */
  @Override
  public final boolean complete(@Nullable T value) {
    return inTrace(() -> super.complete(value));
  }

  @Override
  public final boolean completeExceptionally(Throwable failure) {
    return inTrace(() -> super.completeExceptionally(failure));
  }

  private boolean inTrace(BooleanSupplier completion) {
    AtomicBoolean hasCompleted = new AtomicBoolean();
    span.runInTrace(() -> hasCompleted.set(completion.getAsBoolean()));
    return hasCompleted.get();
  }

  @Override
  public final <U> CompletableFuture<U> newIncompleteFuture() {
    return new TracedStage<>(span);
  }

  @Override
  public final Executor defaultExecutor() {
    Executor pool = super.defaultExecutor();
    return task -> pool.execute(() -> span.runInTrace(task));
  }
}
