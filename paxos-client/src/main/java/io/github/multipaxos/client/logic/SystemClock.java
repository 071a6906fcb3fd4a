package io.github.multipaxos.client.logic;

import io.github.multipaxos.Registration;
import io.github.multipaxos.task.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The clock of this machine, with one timer thread for all clients, which ends when it is idle. */
public final class SystemClock implements ClientClock {

  public static final ClientClock INSTANCE = new SystemClock();

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Daemons.named("paxos-client-timer"));
  private final Leaps leaps = new Leaps(this);

  private SystemClock() {
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(10, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public Registration after(long nanos, Runnable task) {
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
