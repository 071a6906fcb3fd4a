package io.github.multipaxos.coordination;

import io.github.multipaxos.Registration;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The process of a client: its clock drifts, it can be paused or sleep, and it can die. */
final class ClientProcess implements ClientClock {

  private final SimulatedWorld world;
  private final int number;
  private final RandomSource random;
  private final double rate;
  private final long originNanos;
  private final List<Runnable> checks = new ArrayList<>();
  private long pausedUntilNanos;
  private long awakeAtNanos;
  private long sleptNanos;
  private final Set<Runnable> onLeap = new LinkedHashSet<>();
  private boolean isDead;

  ClientProcess(SimulatedWorld world, int number, RandomSource random) {
    this.world = world;
    this.number = number;
    this.random = random;
    // Mostly the slowest clock that is allowed, by which a session is safe for longest.
    double drift = random.chance(0.6) ? -1 : 2 * random.fraction() - 1;
    this.rate = 1 + drift * world.clocks.clientDrift;
    this.originNanos = random.nextLong();
  }

  @Override
  public long nanos() {
    return originNanos + (long) ((Math.max(world.nanos(), awakeAtNanos) - sleptNanos) * rate);
  }

  @Override
  public long wallNanos() {
    return (long) (world.nanos() * rate);
  }

  @Override
  public Registration onLeap(Runnable task) {
    onLeap.add(task);
    return () -> onLeap.remove(task);
  }

  /** Works like a pause, during which the monotonic clock and the timers stand still. */
  void sleep(long nanos) {
    if (world.nanos() >= awakeAtNanos) {
      awakeAtNanos = world.nanos() + nanos;
      sleptNanos += nanos;
      pause(nanos);
      after(100 * SimulatedWorld.MILLIS, () -> List.copyOf(onLeap).forEach(Runnable::run));
    }
  }

  @Override
  public Registration after(long nanos, Runnable task) {
    boolean[] isClosed = new boolean[1];
    runAt(
        nanos() + nanos,
        () -> {
          if (!isClosed[0]) {
            task.run();
          }
        });
    return () -> isClosed[0] = true;
  }

  private void runAt(long dueNanos, Runnable task) {
    long asleep = Math.max(0, awakeAtNanos - world.nanos());
    world.after(
        asleep + (long) Math.ceil((dueNanos - nanos()) / rate) + 1,
        () -> {
          if (dueNanos - nanos() > 0) {
            runAt(dueNanos, task);
          } else {
            run(task);
          }
        });
  }

  /** Runs a task now. What a pause has held up runs in any order, as threads wake up in any. */
  void run(Runnable task) {
    if (isDead) {
      return;
    }
    if (world.nanos() < pausedUntilNanos) {
      world.after(
          pausedUntilNanos - world.nanos() + random.below(SimulatedWorld.MILLIS), () -> run(task));
      return;
    }
    // The client logs what its callbacks throw, and carries on.
    AsyncLogger.diverted(
        line -> world.require(!line.startsWith("ERROR"), "Q7", () -> this + " logs " + line),
        () -> {
          task.run();
          return this;
        });
    world.grants.check();
    checks.forEach(Runnable::run);
  }

  void afterEachTask(Runnable check) {
    checks.add(check);
  }

  void pause(long nanos) {
    pausedUntilNanos = Math.max(pausedUntilNanos, world.nanos() + nanos);
  }

  void die() {
    isDead = true;
  }

  boolean isDead() {
    return isDead;
  }

  @Override
  public String toString() {
    return "client " + number;
  }
}
