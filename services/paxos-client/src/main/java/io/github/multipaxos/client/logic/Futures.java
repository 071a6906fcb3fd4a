package io.github.multipaxos.client.logic;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Chains futures without wrapping their exceptions, whose types callers check. */
public final class Futures {

  private Futures() {}

  /** Calls one of two functions on an executor when a future completes. */
  public static <T> void when(
      CompletableFuture<T> future,
      Executor executor,
      Consumer<? super T> onSuccess,
      Consumer<Throwable> onFailure) {
    var _ =
        future.whenComplete(
            (value, failure) ->
                Serial.handOver(
                    executor,
                    () -> {
                      if (failure == null) {
                        onSuccess.accept(value);
                      } else {
                        onFailure.accept(unwrapped(failure));
                      }
                    }));
  }

  /** Returns a future that completes on an executor. Cancelling it cancels {@code future}. */
  public static <T, U> CompletableFuture<U> map(
      CompletableFuture<T> future, Executor executor, Function<? super T, ? extends U> function) {
    CompletableFuture<U> result =
        new CompletableFuture<>() {
          @Override
          public boolean cancel(boolean mayInterrupt) {
            boolean isCancelled = super.cancel(mayInterrupt);
            future.cancel(mayInterrupt);
            return isCancelled;
          }
        };
    when(
        future,
        executor,
        value -> {
          try {
            result.complete(function.apply(value));
          } catch (RuntimeException e) {
            result.completeExceptionally(e);
          }
        },
        result::completeExceptionally);
    return result;
  }

  public static Throwable unwrapped(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }
}
