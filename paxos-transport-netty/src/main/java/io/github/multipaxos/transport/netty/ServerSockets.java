package io.github.multipaxos.transport.netty;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Opens the listening socket of a node or a host. */
final class ServerSockets {

  private static final Logger LOG = AsyncLogger.of(NettyTransport.class);

  private ServerSockets() {}

  /** Returns the address to listen on, if it is known and the options allow it. */
  static InetSocketAddress addressOf(Member self, NettyOptions options) throws IOException {
    InetSocketAddress address = ListenAddress.of(self, options.listen());
    if (address.isUnresolved()) {
      throw new IOException(
          "cannot listen on "
              + address.getHostString()
              + " as node "
              + self.id()
              + ": unknown host; check the listen address");
    }
    if (options.tls().isEmpty()
        && !options.trustedNetwork()
        && !address.getAddress().isLoopbackAddress()) {
      throw new IOException(
          "refuses to listen on "
              + address
              + " as node "
              + self.id()
              + ": other machines can reach this address, and connections are neither encrypted nor"
              + " authenticated; set tls.cert-file, tls.key-file and tls.ca-cert-file, or"
              + " trusted-network if only trusted machines can reach this one. In code, add"
              + " withTls(Tls.fromPem(...)) to the NettyOptions, or onTrustedNetwork()");
    }
    return address;
  }

  /** Returns a bound socket. {@code accepted} adds the handlers of each connection. */
  static Channel bind(
      EventLoops loops,
      InetSocketAddress address,
      int backlog,
      NodeId self,
      RateLimitedLog log,
      Consumer<ChannelPipeline> accepted)
      throws IOException {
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
    LOG.info("listening node={} address={}", self, server.localAddress());
    return server;
  }
}
