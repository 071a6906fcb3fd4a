package io.github.multipaxos.client.logic;

import io.github.multipaxos.Registration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The clock of this machine, with one timer thread for all clients, which ends when it is idle. */
public final class SystemClock implements ClientClock {

  public static final ClientClock INSTANCE = new SystemClock();

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1,
          task -> {
            Thread thread = new Thread(task, "paxos-client-timer");
            thread.setDaemon(true);
            return thread;
          });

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
}
