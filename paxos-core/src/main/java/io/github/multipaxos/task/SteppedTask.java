package io.github.multipaxos.task;

import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A leader task that never waits itself. Each of its steps returns when the next one is due, so a
 * simulator can run the same steps as the task's thread does in production.
 */
public interface SteppedTask extends LeaderTask {

  /**
   * The next step of a task, and when it is due.
   *
   * @param awaited must have succeeded or failed before the pause begins; null if there is nothing
   *     to wait for
   * @param step null if the task has no more work in this term
   */
  record Next(
      @Nullable CompletableFuture<?> awaited, long pauseNanos, @Nullable Supplier<Next> step) {

    public static final Next END = new Next(null, 0, null);

    public static Next after(long pauseNanos, Supplier<Next> step) {
      return new Next(null, pauseNanos, step);
    }

    public static Next when(CompletableFuture<?> awaited, Supplier<Next> step) {
      return new Next(awaited, 0, step);
    }
  }

  /** Takes the place of the threads of leader tasks, and can run these tasks without one. */
  interface Simulator extends Executor {

    /** Returns an executor that runs quick tasks where the steps run. */
    Executor steps();

    /** Does what {@link SteppedTask#run} does without waiting, and calls {@code onReturn} last. */
    void run(SteppedTask task, Grant grant, Runnable onReturn);
  }

  /** Takes the first step of a term. */
  Next begin(Grant grant);

  /** Forgets the term. No step of it follows. */
  void end();

  @Override
  default void run(Grant grant) throws InterruptedException {
    // A grant can be invalid for a moment within its term, and the task would not be run again.
    Future<Void> lost = grant.lost();
    try {
      for (Next next = begin(grant); next.step != null; next = next.step.get()) {
        await(next, lost);
        if (lost.isDone()) {
          return;
        }
      }
    } finally {
      end();
    }
  }

  private static void await(Next next, Future<Void> lost) throws InterruptedException {
    try {
      if (next.awaited != null) {
        next.awaited.get();
      }
    } catch (ExecutionException | CancellationException e) {
      // The next step looks at the outcome.
    }
    try {
      lost.get(next.pauseNanos, TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // The pause is over, and the term goes on.
    }
    if (Thread.interrupted()) { // A future that is done and a pause of zero do not look at this.
      throw new InterruptedException();
    }
  }
}
