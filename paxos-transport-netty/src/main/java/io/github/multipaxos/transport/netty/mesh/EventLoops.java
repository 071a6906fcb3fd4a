package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.LogContext;
import io.github.multipaxos.transport.netty.loop.LoopGroup;
import io.netty.channel.Channel;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.SelectStrategyFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The event loop of a transport, whose tasks cannot fail unnoticed.
 *
 * <p>One thread is enough for the few connections of a node, and makes locks unnecessary.
 *
 * @param threadName the name of the thread
 * @param group has the thread that owns all connections
 * @param onError receives each {@link Error} that a task throws
 * @param logContext the name of the group whose tasks these are, if the loop is shared
 */
record EventLoops(
    String threadName, LoopGroup group, Consumer<Throwable> onError, @Nullable String logContext) {

  private static final Logger LOG = AsyncLogger.of(EventLoops.class);

  /**
   * Creates the event loop.
   *
   * @param spin how long the loop polls for work before it sleeps
   * @param onError receives each {@link Error} that a task throws
   */
  static EventLoops open(String threadName, Duration spin, Consumer<Throwable> onError) {
    SelectStrategyFactory strategy =
        spin.isZero()
            ? DefaultSelectStrategyFactory.INSTANCE
            : () -> new SpinStrategy(spin, System::nanoTime);
    if (Epoll.isAvailable()) {
      LOG.debug("uses native epoll thread={}", threadName);
    } else {
      LOG.debug(
          "uses NIO, because native epoll is not available thread={} reason=\"{}\"",
          threadName,
          String.valueOf(Epoll.unavailabilityCause()));
    }
    return new EventLoops(
        threadName, new LoopGroup(1, LoopGroup.threads(threadName, 0), strategy), onError, null);
  }

  EventLoop loop() {
    return group.all().get(0);
  }

  Class<? extends ServerChannel> server() {
    return LoopGroup.serverSocket();
  }

  Class<? extends Channel> client() {
    return LoopGroup.socket();
  }

  /** Runs a task on the event loop. Returns false if the loop has shut down. */
  boolean execute(Runnable task) {
    return LoopGroup.execute(loop(), () -> run(task));
  }

  /** Runs a task on the event loop after a delay. */
  Future<?> schedule(long millis, Runnable task) {
    return loop().schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
  }

  /**
   * Runs a task on the event loop periodically. Tasks with the same period are due together, so
   * that a loop with many replicas wakes up once for all.
   */
  Future<?> repeat(long millis, Runnable task) {
    long period = TimeUnit.MILLISECONDS.toNanos(millis);
    long first = period - Math.floorMod(System.nanoTime(), period);
    return loop().scheduleAtFixedRate(() -> run(task), first, period, TimeUnit.NANOSECONDS);
  }

  /**
   * Runs a task, logs any exception from it, and passes any {@link Error} to {@code onError}. Netty
   * cancels a periodic task that throws, so without this wrapper one exception could stop all
   * keep-alive frames, and idle connections would time out.
   */
  private void run(Runnable task) {
    try {
      if (logContext == null) {
        task.run();
      } else {
        LogContext.run(logContext, task);
      }
    } catch (RuntimeException e) {
      LOG.error("a task failed thread={}; report it with the stack trace", threadName, e);
    } catch (Error e) {
      onError.accept(e);
    }
  }

  /**
   * Shuts down the event loop. If called from another thread, also waits up to five seconds for the
   * loop to end.
   */
  void close() {
    group.shutDown();
    if (!group.awaitEnd()) {
      LOG.warn("the event loop did not end in time, the shutdown continues thread={}", threadName);
    }
  }
}
