package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Line;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Keeps commands outstanding at a replica, and adds others at a fixed rate. */
final class Load {

  private static final String NOTE = "n".repeat(90);

  private final Replica<?, Machines.Add, Long> replica;
  private final int rows;
  private final AtomicLong succeeded = new AtomicLong();
  private final AtomicLong thrown = new AtomicLong();
  private final AtomicLong errors = new AtomicLong();
  private final AtomicLong unknown = new AtomicLong();
  private final AtomicLong outstanding = new AtomicLong();
  private final long startNanos = System.nanoTime();
  private volatile boolean isStopped;

  Load(Replica<?, Machines.Add, Long> replica, int rows) {
    this.replica = replica;
    this.rows = rows;
  }

  void start(int window) {
    outstanding.addAndGet(window);
    for (int i = 0; i < window; i++) {
      next();
    }
  }

  private CompletableFuture<Long> propose(long amount) {
    int row = ThreadLocalRandom.current().nextInt(rows);
    return replica.propose(new Machines.Add(row, 1, amount, NOTE));
  }

  private void next() {
    if (isStopped) {
      outstanding.decrementAndGet();
      return;
    }
    var _ = propose(1).whenComplete((result, failure) -> onResult(failure));
  }

  private void onResult(@Nullable Throwable failure) {
    if (failure == null) {
      succeeded.incrementAndGet();
      next();
    } else {
      errors.incrementAndGet();
      if (isUnknown(failure)) {
        unknown.incrementAndGet();
      }
      CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS).execute(this::next);
    }
  }

  /** Waits, and meanwhile proposes so many commands a second with another amount. */
  void await(long millis, int extraPerSecond, long amount) throws InterruptedException {
    long sent = 0;
    for (long now = 0; now < millis; now = (System.nanoTime() - startNanos) / 1_000_000) {
      for (; sent < now * extraPerSecond / 1000; sent++) {
        outstanding.incrementAndGet();
        var _ = propose(amount).whenComplete((result, failure) -> onExtra(failure));
      }
      Thread.sleep(1);
    }
  }

  private static boolean isUnknown(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof OutcomeUnknownException;
  }

  private void onExtra(@Nullable Throwable failure) {
    if (failure != null) {
      (isUnknown(failure) ? thrown : errors).incrementAndGet();
    }
    outstanding.decrementAndGet();
  }

  /** Returns the rates until now, once the outstanding commands have ended. */
  Line stop() throws InterruptedException {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    Line rates =
        Line.of("figures")
            .with("rate", Math.round(succeeded.get() / seconds))
            .with("thrown", Math.round(thrown.get() / seconds));
    isStopped = true;
    while (outstanding.get() > 0) {
      Thread.sleep(1);
    }
    return rates
        .with("errors", errors.get())
        .with("succeeded", succeeded.get())
        .with("unknown", unknown.get());
  }
}
