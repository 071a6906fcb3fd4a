package io.github.multipaxos.client.logic;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The future of a call that is a span. It ends the span, and then runs its callbacks in the
 * caller's trace.
 *
 * @param <T> the result type
 */
final class TracedCall<T> extends TracedStage<T> {

  private final CompletableFuture<T> untraced;

  private TracedCall(CompletableFuture<T> untraced, CallTracer.Span span) {
    super(span);
    this.untraced = untraced;
  }

  /**
   * Makes a call within a span.
   *
   * @param call gets the headers that each of its attempts must carry
   */
  static <T> CompletableFuture<T> within(
      CallTracer.Span span, Function<@Nullable TraceHeaders, CompletableFuture<T>> call) {
    TracedCall<T> traced;
    try {
      traced = new TracedCall<>(call.apply(span.headers()), span);
    } catch (RuntimeException | Error e) {
      span.end(e);
      throw e;
    }
    var _ =
        traced.untraced.handle(
            (value, failure) -> {
              span.end(failure);
              traced.settle(value, failure);
              return null;
            });
    return traced;
  }

  private void settle(@Nullable T value, @Nullable Throwable failure) {
    if (failure == null) {
      complete(value);
    } else {
      completeExceptionally(failure);
    }
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    boolean isCancelled = super.cancel(mayInterrupt);
    untraced.cancel(mayInterrupt);
    return isCancelled;
  }
}
