package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.log.file.LogScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the work of a log's threads in virtual time. Each iteration takes as long as a sync. Not
 * thread-safe.
 */
public final class TimelineThreads implements LogScheduler {

  private static final long IDLE_NANOS = 50_000_000;

  /** An iteration that takes no longer runs immediately if the log calls {@link #writeNow}. */
  private static final long QUICK_NANOS = 100_000;

  private final Timeline timeline;
  private final LongSupplier latencyNanos;
  private final List<Runnable> tasks = new ArrayList<>();
  private @Nullable Work work;
  private boolean isStopped;
  private boolean isPlanned;
  private long turns;

  /**
   * Creates a scheduler that is not started.
   *
   * @param latencyNanos returns how long the next iteration takes
   */
  public TimelineThreads(Timeline timeline, LongSupplier latencyNanos) {
    this.timeline = timeline;
    this.latencyNanos = latencyNanos;
  }

  @Override
  public void start(String name, Work work) {
    this.work = work;
    wake();
  }

  @Override
  public void wake() {
    if (!isPlanned && !isStopped) {
      isPlanned = true;
      timeline.after(latencyNanos.getAsLong(), this::iterate);
    }
  }

  @Override
  public void writeNow() {
    if (!isPlanned && !isStopped) {
      isPlanned = true;
      long latency = latencyNanos.getAsLong();
      if (latency <= QUICK_NANOS) {
        iterate();
      } else {
        timeline.after(latency, this::iterate);
      }
    }
  }

  /** Runs all delayed tasks and the planned iteration immediately. */
  public void runPendingNow() {
    List.copyOf(tasks).forEach(this::run);
    if (isPlanned) {
      iterate();
    }
  }

  private void iterate() {
    if (!isPlanned || isStopped || work == null) {
      return;
    }
    isPlanned = false;
    turns++;
    if (work.writePending()) {
      wake();
    } else {
      long seen = turns;
      timeline.after(IDLE_NANOS, () -> idle(seen));
    }
  }

  private void idle(long seen) {
    if (!isStopped && !isPlanned && seen == turns && work != null) {
      work.onIdle();
    }
  }

  @Override
  public void runInBackground(Runnable task) {
    schedule(Duration.ofNanos(latencyNanos.getAsLong()), task);
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    tasks.add(task);
    timeline.after(delay.toNanos(), () -> run(task));
  }

  private void run(Runnable task) {
    if (tasks.remove(task) && !isStopped) {
      task.run();
    }
  }

  @Override
  public void stop() {
    isStopped = true;
  }
}
