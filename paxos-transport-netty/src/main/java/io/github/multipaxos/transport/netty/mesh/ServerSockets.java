package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.loop.CallingThread;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Opens the listening socket of a node or a host. */
final class ServerSockets {

  private static final Logger LOG = AsyncLogger.of(NettyTransport.class);

  private ServerSockets() {}

  /**
   * Returns the first of the bound sockets, with which the others close.
   *
   * @param later gives the addresses again after each {@code period}, if they may change
   */
  static Channel bind(
      EventLoops loops,
      List<InetSocketAddress> addresses,
      Optional<AddressWatch.Source> later,
      Duration period,
      int backlog,
      NodeId self,
      RateLimitedLog log,
      Consumer<ChannelPipeline> accepted)
      throws IOException {
    Channel first = bind(loops, addresses.get(0), backlog, self, log, accepted);
    AddressWatch.Opener further =
        address -> closeWith(first, bind(loops, address, backlog, self, log, accepted));
    try {
      for (InetSocketAddress address : addresses.subList(1, addresses.size())) {
        further.open(address);
      }
    } catch (IOException e) {
      first.close().awaitUninterruptibly();
      throw e;
    }
    later.ifPresent(it -> new AddressWatch(first, addresses, it, further, period).start());
    return first;
  }

  private static void closeWith(Channel first, Channel further) {
    first
        .closeFuture()
        .addListener(
            closed -> {
              var _ = further.close();
            });
  }

  /** Returns a bound socket. {@code accepted} adds the handlers of each connection. */
  private static Channel bind(
      EventLoops loops,
      InetSocketAddress address,
      int backlog,
      NodeId self,
      RateLimitedLog log,
      Consumer<ChannelPipeline> accepted)
      throws IOException {
    CallingThread caller = new CallingThread();
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops.loop(), loops.loop())
            .channel(loops.server())
            .option(ChannelOption.SO_BACKLOG, backlog)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, Connections.WATER_MARK)
            .childHandler(Connections.pipeline(accepted))
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      caller.clear();
      throw new IOException(
          "cannot listen on "
              + address
              + " as node "
              + self
              + ": "
              + bound.cause().getMessage()
              + "; check that the address belongs to this machine and that no other process uses"
              + " the port, or set another listen address",
          bound.cause());
    }
    Channel server = bound.channel();
    server.pipeline().addLast(new AcceptErrors(self, log));
    caller.clear();
    LOG.info("listening node={} address={}", self, server.localAddress());
    return server;
  }
}
