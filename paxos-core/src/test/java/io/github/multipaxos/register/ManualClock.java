package io.github.multipaxos.register;

import io.github.multipaxos.retry.RetryTimer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** A clock that the test controls. It starts at a value at which sums overflow. */
final class ManualClock implements RetryTimer {

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<Duration> timer = new ArrayList<>();
  private long nanos = Long.MAX_VALUE - 1;

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public void after(long pauseNanos, Runnable task) {
    timer.add(Duration.ofNanos(pauseNanos));
    tasks.add(
        () -> {
          nanos += pauseNanos;
          task.run();
        });
  }

  /** Lets time pass without ending a pause. */
  void pass(Duration time) {
    nanos += time.toNanos();
  }

  /** Ends the current pause. */
  void endPause() {
    tasks.remove().run();
  }

  boolean isPausing() {
    return !tasks.isEmpty();
  }

  /** Returns the requested duration of each pause. */
  List<Duration> timer() {
    return timer;
  }
}
