package io.github.multipaxos.examples.groups;

import io.github.multipaxos.transport.netty.Loopback;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Carries the connections between hosts, and can cut one host off without closing them. Each host
 * resolves all names to a loopback address of its own, which tells who calls.
 */
final class Network implements AutoCloseable {

  /** Where the hosts themselves listen. */
  static final String LISTEN = "127.0.0.1";

  private static final int NOBODY = 0;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final List<Integer> ports;

  // Used on the loop only.
  private final Set<Link> links = new HashSet<>();
  private int cutOff = NOBODY;

  /** Connects the hosts with the ids 1 to {@code hosts}. */
  Network(int hosts) {
    ports = Stream.generate(Loopback::freePort).limit(hosts).toList();
    for (int from = 1; from <= hosts; from++) {
      for (int to = 1; to <= hosts; to++) {
        listen(from, to);
      }
    }
  }

  /** Returns the address of a host in a member list. */
  String address(int id) {
    return "host-" + id + ":" + ports.get(id - 1);
  }

  /** Returns the content of the file with which a host resolves names. */
  String hostsFile(int id) {
    return IntStream.rangeClosed(1, ports.size())
        .mapToObj(other -> gateway(id) + " host-" + other + "\n")
        .collect(Collectors.joining());
  }

  private static String gateway(int id) {
    return "127.0.1." + id;
  }

  private void listen(int from, int to) {
    new ServerBootstrap()
        .group(loop)
        .channel(NioServerSocketChannel.class)
        .childOption(ChannelOption.AUTO_READ, false)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel caller) {
                connect(from, to, caller);
              }
            })
        .bind(gateway(from), ports.get(to - 1))
        .syncUninterruptibly();
  }

  private void connect(int from, int to, Channel caller) {
    ChannelFutureListener whenConnected =
        connected -> {
          if (!connected.isSuccess() || !caller.isOpen()) {
            close(caller);
            close(connected.channel());
            return;
          }
          Link link = new Link(from, to, caller, connected.channel());
          caller.pipeline().addLast(new Forwarder(link.called()));
          links.add(link);
          caller.closeFuture().addListener(closed -> links.remove(link));
          update(link);
        };
    new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .option(ChannelOption.AUTO_READ, false)
        .handler(new Forwarder(caller))
        .connect(LISTEN, ports.get(to - 1))
        .addListener(whenConnected);
  }

  /** Holds back all bytes from and to a host. Returns when that has taken effect. */
  void cutOff(int id) {
    loop.submit(
            () -> {
              cutOff = id;
              links.forEach(this::update);
            })
        .syncUninterruptibly();
  }

  /** Delivers what was held back, however old it is. */
  void heal() {
    cutOff(NOBODY);
  }

  private void update(Link link) {
    boolean carries = link.from() != cutOff && link.to() != cutOff;
    link.caller().config().setAutoRead(carries);
    link.called().config().setAutoRead(carries);
  }

  private static void close(Channel channel) {
    var unused = channel.close();
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private record Link(int from, int to, Channel caller, Channel called) {}

  private static final class Forwarder extends ChannelInboundHandlerAdapter {
    private final Channel other;

    Forwarder(Channel other) {
      this.other = other;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      var unused = other.writeAndFlush(bytes);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      close(other);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      close(context.channel()); // a killed host resets its connections
    }
  }
}
