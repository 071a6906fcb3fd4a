package io.github.multipaxos.client.wire;

import io.github.multipaxos.transport.netty.loop.LoopFactory;
import io.netty.channel.Channel;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A few event loops, and threads for the slow steps of TLS. All are daemons. Thread-safe. */
public final class Loops {

  private static final int MAX_LOOPS = 4;
  private static final int TLS_THREADS = 2;
  private static final long CLOSE_SECONDS = 5;

  private final List<EventLoop> loops = new ArrayList<>();
  private final AtomicInteger turn = new AtomicInteger();
  private final ThreadPoolExecutor tls;

  /**
   * Creates the loops, whose threads start with their first task.
   *
   * @param stackBytes the stack size of the loops; 0 for the default
   */
  public Loops(String name, long stackBytes) {
    LoopFactory factory = LoopFactory.forThisNetty();
    ThreadFactory threads = threads(name, stackBytes);
    int count = Math.min(MAX_LOOPS, Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    for (int i = 0; i < count; i++) {
      loops.add(
          Epoll.isAvailable()
              ? factory.epoll(threads, DefaultSelectStrategyFactory.INSTANCE)
              : factory.nio(threads, DefaultSelectStrategyFactory.INSTANCE));
    }
    tls =
        new ThreadPoolExecutor(
            TLS_THREADS,
            TLS_THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            threads(name + "-tls", 0),
            new ThreadPoolExecutor.DiscardPolicy());
    tls.allowCoreThreadTimeOut(true);
  }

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
    return Collections.unmodifiableList(loops);
  }

  public EventLoop next() {
    return loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
  }

  public Executor tls() {
    return tls;
  }

  /** Has the threads end after the tasks that they have. */
  public void shutDown() {
    for (EventLoop loop : loops) {
      var unused = loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
    }
    tls.shutdownNow();
  }

  /** Waits a few seconds at most for the loops to end, unless one of them calls. */
  public void awaitEnd() {
    if (loops.stream().anyMatch(EventLoop::inEventLoop)) {
      return;
    }
    boolean isInterrupted = Thread.interrupted();
    try {
      for (EventLoop loop : loops) {
        loop.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
