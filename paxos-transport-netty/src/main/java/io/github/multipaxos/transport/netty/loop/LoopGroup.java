package io.github.multipaxos.transport.netty.loop;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.SelectStrategyFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Event loops, and the matching socket classes. Uses native epoll if its library is on the class
 * path, and NIO otherwise. Thread-safe.
 */
public class LoopGroup {

  private static final long CLOSE_SECONDS = 5;

  static {
    AllocatorEvents.disableInDeployments();
  }

  private final List<EventLoop> loops;
  private final AtomicInteger turn = new AtomicInteger();

  /** Creates the loops, whose threads start with their first task. */
  public LoopGroup(int count, ThreadFactory threads, SelectStrategyFactory strategy) {
    LoopFactory factory = LoopFactory.forThisNetty();
    loops =
        Stream.generate(
                () ->
                    Epoll.isAvailable()
                        ? factory.epoll(threads, strategy)
                        : factory.nio(threads, strategy))
            .limit(count)
            .toList();
  }

  /**
   * Returns a factory of daemons.
   *
   * @param stackBytes their stack size; 0 for the default
   */
  public static ThreadFactory threads(String name, long stackBytes) {
    return task -> {
      Thread thread = new FastThreadLocalThread(null, task, name, stackBytes);
      thread.setDaemon(true);
      return thread;
    };
  }

  public static Class<? extends Channel> socket() {
    return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  public static Class<? extends ServerChannel> serverSocket() {
    return Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  /**
   * Frees the port of a socket whose loop is blocked. With NIO that is impossible, because only the
   * selector's thread completes a close.
   */
  public static void release(Channel server) {
    if (server instanceof UnixChannel socket) {
      try {
        socket.fd().close(); // at most once, also if the loop closes it later
      } catch (IOException e) {
        // The descriptor is released even then.
      }
    }
  }

  /** Runs a task on a loop, later. Returns false if the loop has shut down. */
  public static boolean execute(EventLoop loop, Runnable task) {
    try {
      loop.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  public List<EventLoop> all() {
    return loops;
  }

  public EventLoop next() {
    return loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
  }

  /** Has the threads end after the tasks that they have. */
  public void shutDown() {
    for (EventLoop loop : loops) {
      var _ = loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
    }
  }

  /**
   * Waits a few seconds at most for the loops to end, unless one of them calls. Returns false if
   * that time was not enough.
   */
  public boolean awaitEnd() {
    if (loops.stream().anyMatch(EventLoop::inEventLoop)) {
      return true;
    }
    boolean isInTime = true;
    boolean isInterrupted = Thread.interrupted();
    try {
      for (EventLoop loop : loops) {
        isInTime &= loop.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    return isInTime;
  }
}
