package io.github.multipaxos.benchmarks.limit;

import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Creates the sockets of a replica on one event loop. Uses native epoll if available. */
final class Sockets implements AutoCloseable {

  private static final long RETRY_MILLIS = 50;
  private static final int READ_BYTES = 1 << 20;

  /** Limits of the send buffer. They allow more than one batch, so that a socket is never idle. */
  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(2 << 20, 4 << 20);

  private final IoEventLoop loop;

  Sockets(String threadName) {
    IoHandlerFactory factory =
        Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    ThreadFactory threads = task -> new FastThreadLocalThread(task, threadName);
    loop = new SingleThreadIoEventLoop(null, threads, factory);
  }

  IoEventLoop loop() {
    return loop;
  }

  void listen(int port, Supplier<ChannelHandler> handler) {
    new ServerBootstrap()
        .group(loop)
        .channel(
            Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
        .childHandler(initializer(handler))
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.RECVBUF_ALLOCATOR, largeReads())
        .bind(ReplicaPlacement.HOST, port)
        .syncUninterruptibly();
  }

  /** Connects to a port and retries until the connection succeeds. */
  void dial(int port, Supplier<ChannelHandler> handler) {
    new Bootstrap()
        .group(loop)
        .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
        .handler(initializer(handler))
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT)
        .connect(ReplicaPlacement.HOST, port)
        .addListener(
            dialled -> {
              if (!dialled.isSuccess() && !loop.isShuttingDown()) {
                loop.schedule(() -> dial(port, handler), RETRY_MILLIS, TimeUnit.MILLISECONDS);
              }
            });
  }

  private static ChannelInitializer<Channel> initializer(Supplier<ChannelHandler> handler) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        channel.pipeline().addLast(handler.get());
      }
    };
  }

  /** Returns an allocator for large reads, so that a batch is not synced in many small parts. */
  private static RecvByteBufAllocator largeReads() {
    return new AdaptiveRecvByteBufAllocator(1 << 12, 1 << 16, READ_BYTES);
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
