package io.github.multipaxos.transport.netty.loop;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SelectStrategyFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.ThreadFactory;

/**
 * Creates an event loop with the version of Netty that the application has chosen. The rest of the
 * transport uses only what 4.1 and 4.2 have in common.
 */
public interface LoopFactory {

  EventLoop epoll(ThreadFactory threads, SelectStrategyFactory strategy);

  EventLoop nio(ThreadFactory threads, SelectStrategyFactory strategy);

  static LoopFactory forThisNetty() {
    try {
      Class.forName("io.netty.channel.IoEventLoop", false, EventLoop.class.getClassLoader());
      return new Netty42();
    } catch (ClassNotFoundException e) {
      return new Netty41();
    }
  }

  /** Creates a loop without a group, which leaves no thread behind when it ends. */
  final class Netty42 implements LoopFactory {

    /**
     * How long the loop runs tasks before it turns to its sockets and timers. The steps of a busy
     * node follow each other without a gap, and Netty's default is a whole election timeout.
     */
    private static final long TASK_MILLIS = 1;

    @Override
    public EventLoop epoll(ThreadFactory threads, SelectStrategyFactory strategy) {
      return loop(threads, EpollIoHandler.newFactory(0, strategy));
    }

    @Override
    public EventLoop nio(ThreadFactory threads, SelectStrategyFactory strategy) {
      return loop(threads, NioIoHandler.newFactory(SelectorProvider.provider(), strategy));
    }

    private static EventLoop loop(ThreadFactory threads, IoHandlerFactory io) {
      return new SingleThreadIoEventLoop(
          null, threads, io, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), TASK_MILLIS);
    }
  }

  /**
   * Takes the only loop of a group, because 4.1 has no loops without one. The group learns of the
   * loop's end on Netty's global thread, which then runs for another second.
   */
  @SuppressWarnings("deprecation") // in 4.2, against which this is compiled
  final class Netty41 implements LoopFactory {

    @Override
    public EventLoop epoll(ThreadFactory threads, SelectStrategyFactory strategy) {
      return loopOf(new EpollEventLoopGroup(1, threads, strategy));
    }

    @Override
    public EventLoop nio(ThreadFactory threads, SelectStrategyFactory strategy) {
      return loopOf(new NioEventLoopGroup(1, threads, SelectorProvider.provider(), strategy));
    }

    /** Calls through the interface: in 4.2, the classes return a type that 4.1 lacks. */
    private static EventLoop loopOf(EventLoopGroup group) {
      return group.next();
    }
  }
}
