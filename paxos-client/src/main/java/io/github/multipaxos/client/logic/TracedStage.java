package io.github.multipaxos.client.logic;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A future whose asynchronous callbacks run in the trace of a call, unless they have an executor of
 * their own. The futures that depend on it do the same.
 *
 * @param <T> the result type
 */
class TracedStage<T> extends CompletableFuture<T> {

  private final CallTracer.Span span;

  TracedStage(CallTracer.Span span) {
    this.span = span;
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
