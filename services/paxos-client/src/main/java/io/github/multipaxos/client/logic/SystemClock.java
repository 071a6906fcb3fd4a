package io.github.multipaxos.client.logic;

import io.github.multipaxos.Registration;
import io.github.multipaxos.task.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The clock of this machine, with one timer thread for all clients, which ends when it is idle. */
public final class SystemClock implements ClientClock {

  private static final long PACE_NANOS = 100_000_000;

  public static final ClientClock INSTANCE = new SystemClock();

  private final ScheduledExecutorService timer = Daemons.timer("paxos-client-timer");
  private final Leaps leaps = new Leaps(this);

  /**
   * Whether an empty task is due soon. A task that is due before all others wakes the thread, and
   * without this one that would be the timeout of every query that finds no other in flight.
   */
  private final AtomicBoolean isPaced = new AtomicBoolean();

  private SystemClock() {}

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public Registration after(long nanos, Runnable task) {
    if (nanos > PACE_NANOS && !isPaced.get() && isPaced.compareAndSet(false, true)) {
      var _ = timer.schedule(() -> isPaced.set(false), PACE_NANOS, TimeUnit.NANOSECONDS);
    }
    ScheduledFuture<?> scheduled = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  @Override
  public long wallNanos() {
    return System.currentTimeMillis() * 1_000_000;
  }

  @Override
  public Registration onLeap(Runnable task) {
    return leaps.add(task);
  }

  @Override
  public Executor signals() {
    return Daemons.withCallersLoader(Daemons.POOL);
  }

  /** A full executor may block its caller, or have it run the task. */
  @Override
  public Executor callbacks(Executor executor) {
    Executor own = signals();
    if (executor.equals(Daemons.POOL)) {
      return new Callbacks(own, this);
    }
    Serial inOrder = new Serial(own);
    return task ->
        inOrder.execute(
            () -> {
              try {
                executor.execute(task);
              } catch (RejectedExecutionException e) {
                own.execute(task);
              }
            });
  }
}
