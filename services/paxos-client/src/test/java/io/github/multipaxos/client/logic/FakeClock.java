package io.github.multipaxos.client.logic;

import io.github.multipaxos.Registration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that moves only when a test says so. Its readings overflow after a second. */
class FakeClock implements ClientClock {

  private static final long MILLIS = 1_000_000;
  private static final long ORIGIN = Long.MAX_VALUE - 1000 * MILLIS;

  private record Timer(long at, long number, Runnable task) {}

  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::at).thenComparingLong(Timer::number));
  private long passed;
  private long numbers;
  private long slept;

  @Override
  public long nanos() {
    return ORIGIN + passed;
  }

  @Override
  public Registration after(long nanos, Runnable task) {
    Timer timer = new Timer(passed + nanos, numbers++, task);
    timers.add(timer);
    return () -> timers.remove(timer);
  }

  @Override
  public long wallNanos() {
    return passed + slept;
  }

  /** Moves only the wall clock, as a sleep of the machine or a step does. */
  void sleep(long millis) {
    slept += millis * MILLIS;
  }

  /** Lets time pass, and runs each timer when it is due. */
  void advance(long millis) {
    long end = passed + millis * MILLIS;
    while (!timers.isEmpty() && timers.peek().at <= end) {
      Timer timer = timers.remove();
      passed = Math.max(passed, timer.at);
      timer.task.run();
    }
    passed = end;
  }

  /** Lets time pass while no thread of the process runs. */
  void pause(long millis) {
    passed += millis * MILLIS;
  }

  int timers() {
    return timers.size();
  }
}
