package io.github.multipaxos.task;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Threads that serve all applications of a process. They belong to none: a new thread inherits its
 * creator's class loader in several ways, and would keep that deployment in memory.
 */
public final class Daemons {

  /** It grows as needed, so that a callback that blocks holds up no other. */
  public static final Executor POOL =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          named("paxos-client-callbacks"));

  private Daemons() {}

  /** Returns a factory of daemons that inherit nothing. */
  public static ThreadFactory named(String name) {
    return task -> {
      Thread thread = new Thread(null, task, name, 0, false);
      thread.setDaemon(true);
      thread.setContextClassLoader(Daemons.class.getClassLoader());
      return thread;
    };
  }

  /** Returns a timer whose thread ends when it is idle. The JDK's would keep a deployment. */
  public static ScheduledExecutorService timer(String name) {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, named(name));
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(10, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  /** Returns an executor whose tasks have the context class loader that the caller has. */
  public static Executor withCallersLoader(Executor executor) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task -> executor.execute(() -> runWith(loader, task));
  }

  /** Runs a task with a context class loader. */
  public static void runWith(@Nullable ClassLoader loader, Runnable task) {
    var _ =
        callWith(
            loader,
            () -> {
              task.run();
              return true;
            });
  }

  /** Computes something with a context class loader. */
  public static <T> T callWith(@Nullable ClassLoader loader, Supplier<T> task) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return task.get();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
