package io.github.multipaxos.transport.netty;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.transport.netty.loop.LoopFactory;
import io.netty.channel.Channel;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.SelectStrategyFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The event loop of a transport, and the matching socket classes. Uses native epoll if its library
 * is on the class path, and NIO otherwise.
 *
 * <p>One thread is enough for the few connections of a node, and makes locks unnecessary.
 *
 * @param threadName the name of the thread
 * @param loop the thread that owns all connections
 * @param server the class of the listening socket
 * @param client the class of outbound sockets
 * @param onError receives each {@link Error} that a task throws
 */
record EventLoops(
    String threadName,
    EventLoop loop,
    Class<? extends ServerChannel> server,
    Class<? extends Channel> client,
    Consumer<Throwable> onError) {

  private static final Logger LOG = AsyncLogger.of(EventLoops.class);
  private static final long CLOSE_SECONDS = 5;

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
    ThreadFactory threads = task -> thread(threadName, task);
    LoopFactory loops = LoopFactory.forThisNetty();
    if (Epoll.isAvailable()) {
      LOG.debug("uses native epoll thread={}", threadName);
      return new EventLoops(
          threadName,
          loops.epoll(threads, strategy),
          EpollServerSocketChannel.class,
          EpollSocketChannel.class,
          onError);
    }
    LOG.debug(
        "uses NIO, because native epoll is not available thread={} reason=\"{}\"",
        threadName,
        String.valueOf(Epoll.unavailabilityCause()));
    return new EventLoops(
        threadName,
        loops.nio(threads, strategy),
        NioServerSocketChannel.class,
        NioSocketChannel.class,
        onError);
  }

  private static Thread thread(String name, Runnable task) {
    Thread thread = new FastThreadLocalThread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /** Runs a task on the event loop. Returns false if the loop has shut down. */
  boolean execute(Runnable task) {
    try {
      loop.execute(() -> run(task));
      return true;
    } catch (RejectedExecutionException e) {
      LOG.debug("skips a task because the transport is closed thread={}", threadName);
      return false;
    }
  }

  /** Runs a task on the event loop after a delay. */
  Future<?> schedule(long millis, Runnable task) {
    return loop.schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
  }

  /** Runs a task on the event loop periodically, with a fixed delay. */
  void repeat(long millis, Runnable task) {
    loop.scheduleWithFixedDelay(() -> run(task), millis, millis, TimeUnit.MILLISECONDS);
  }

  /**
   * Runs a task, logs any exception from it, and passes any {@link Error} to {@code onError}. Netty
   * cancels a periodic task that throws, so without this wrapper one exception could stop all
   * keep-alive frames, and idle connections would time out.
   */
  private void run(Runnable task) {
    try {
      task.run();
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
    loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
    if (loop.inEventLoop()) {
      return;
    }
    try {
      if (!loop.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn(
            "the event loop did not end in time, the shutdown continues thread={}", threadName);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
