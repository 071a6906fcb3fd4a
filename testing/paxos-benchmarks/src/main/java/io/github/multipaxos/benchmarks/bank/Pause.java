package io.github.multipaxos.benchmarks.bank;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Holds the calls of one transaction over two databases at a {@link Step}, whether its coordinator
 * makes them in turn or side by side.
 */
final class Pause {

  /** A call of an {@link XAResource}. */
  interface Call {
    @Nullable Object make() throws Throwable;
  }

  private final Step step;
  private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
  private final CountDownLatch resumed = new CountDownLatch(1);
  private final AtomicInteger begun = new AtomicInteger();
  private final AtomicInteger returned = new AtomicInteger();

  Pause(Step step) {
    this.step = step;
  }

  /** Makes a call of the transaction, and waits before or after it if it is at the step. */
  @Nullable Object around(String method, Call call) throws Throwable {
    if (!method.equals(step.isDecided() ? "commit" : "prepare")) {
      return call.make();
    }
    int allowed =
        switch (step) {
          case DECISION -> 0;
          case FIRST_PREPARE, FIRST_COMMIT -> 1;
          case ALL_PREPARES -> 2;
        };
    if (begun.incrementAndGet() > allowed) {
      if (allowed == 0) {
        reached.complete(true);
      }
      resumed.await();
      return call.make();
    }
    Object result = call.make();
    if (returned.incrementAndGet() == allowed) {
      reached.complete(true);
      resumed.await();
    }
    return result;
  }

  /** Completes with true at the step, or with false if {@link #resume} comes first. */
  CompletableFuture<Boolean> reached() {
    return reached;
  }

  void resume() {
    reached.complete(false);
    resumed.countDown();
  }
}
