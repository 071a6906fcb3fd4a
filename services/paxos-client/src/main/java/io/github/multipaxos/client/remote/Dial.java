package io.github.multipaxos.client.remote;

import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.transport.netty.credentials.BoundedSslHandler;
import io.github.multipaxos.transport.netty.credentials.CertificateNames;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect: resolves the name, tries its addresses, and starts TLS. Used only by the
 * client's event loop.
 */
final class Dial {

  private static final long TIMEOUT_SECONDS = 10;
  private static final int CONNECT_MILLIS = 2000;

  final long startedNanos = System.nanoTime();
  final Route route;
  private final DialOptions options;
  private final SharedThreads threads;
  private final EventLoop loop;
  private final ServerConnection.Listener listener;
  private final BiConsumer<Dial, Throwable> onFailure;
  private final Runnable ticket = this::onTurn;
  private @Nullable Future<?> deadline;
  private @Nullable Channel channel;
  private long askedNanos;
  private boolean isOver;

  /**
   * Creates an attempt.
   *
   * @param listener hears of the connection once its socket is open
   * @param onFailure hears of a failure before that, and of the timeout
   */
  Dial(
      Route route,
      DialOptions options,
      SharedThreads threads,
      EventLoop loop,
      ServerConnection.Listener listener,
      BiConsumer<Dial, Throwable> onFailure) {
    this.route = route;
    this.options = options;
    this.threads = threads;
    this.loop = loop;
    this.listener = listener;
    this.onFailure = onFailure;
  }

  void start() {
    threads.handshakes.enter(route.address, ticket);
  }

  /** Returns how long the attempt has waited for the server, and not for its turn or the name. */
  long waitedNanos(long nowNanos) {
    return channel == null ? 0 : nowNanos - askedNanos;
  }

  private void onTurn() {
    later(this::resolve);
  }

  private void resolve() {
    deadline =
        loop.schedule(
            () -> fail(new IOException("no answer within " + TIMEOUT_SECONDS + " s")),
            TIMEOUT_SECONDS,
            TimeUnit.SECONDS);
    Futures.when(
        threads.resolve(options.lookup(), route.address.host()),
        this::later,
        this::onResolved,
        failure -> fail(new IOException("unknown host")));
  }

  private void later(Runnable step) {
    Loops.execute(
        loop,
        () -> {
          if (!isOver) {
            step.run();
          }
        });
  }

  private void onResolved(List<InetAddress> addresses) {
    Supplier<SSLContext> tls = options.tls();
    if (tls != null) {
      Futures.when(
          CompletableFuture.supplyAsync(
              () -> engine(tls.get()),
              task -> threads.loops.tls().execute(() -> Daemons.runWith(options.loader(), task))),
          this::later,
          engine -> connect(addresses, addresses.size(), engine),
          failure ->
              fail(
                  RefusedException.invalid(
                      "the client needs an initialized SSLContext with TLS 1.3: " + failure)));
    } else if (options.isTrusted() || addresses.stream().allMatch(InetAddress::isLoopbackAddress)) {
      connect(addresses, addresses.size(), null);
    } else {
      fail(
          RefusedException.invalid(
              "the client sends plain text only to loopback addresses; set tls.ca-cert-file, or"
                  + " trusted-network if nobody else can reach or read the network. In code, call"
                  + " tls(…), or onTrustedNetwork()"));
    }
  }

  /** The engine is not given the address, with which it would resume sessions unchecked. */
  private SSLEngine engine(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(new String[] {Protocol.TLS});
    String host = HostNames.relative(route.address.host());
    if (NetUtil.createByteArrayFromIpAddressString(host) == null) {
      try {
        parameters.setServerNames(List.of(new SNIHostName(host)));
      } catch (IllegalArgumentException e) {
        // SNI cannot carry a name with an underscore, and only proxies need it.
      }
    }
    engine.setSSLParameters(parameters);
    return engine;
  }

  private void connect(List<InetAddress> addresses, int left, @Nullable SSLEngine engine) {
    InetAddress address = addresses.get(Math.floorMod(route.turn, addresses.size()));
    ChannelFuture connected =
        new Bootstrap()
            .group(loop)
            .channel(Loops.socket())
            .disableResolver()
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(new InetSocketAddress(address, route.address.port()));
    channel = connected.channel();
    askedNanos = System.nanoTime();
    connected.addListener(
        done -> {
          if (!loop.inEventLoop()) { // no socket could be created, so it has no loop
            later(() -> fail(new IOException("cannot open a socket: " + done.cause())));
          } else if (done.isSuccess() && !isOver) {
            open(connected.channel(), engine);
          } else if (left > 1 && !isOver) {
            route.turn++;
            connect(addresses, left - 1, engine);
          } else if (!isOver) {
            fail(new IOException("cannot connect: " + done.cause().getMessage()));
          }
        });
  }

  private void open(Channel connected, @Nullable SSLEngine engine) {
    ServerConnection connection =
        new ServerConnection(connected, route, this, options, listener, System::nanoTime);
    connected.pipeline().addLast(connection);
    if (engine == null) {
      connection.send(options.hello());
      return;
    }
    SslHandler tls = new BoundedSslHandler(engine, connected, threads.loops.tls());
    tls.setHandshakeTimeoutMillis(0);
    tls.handshakeFuture()
        .addListener(
            done -> {
              if (done.isSuccess()) {
                greet(connection, engine);
              } else {
                connection.onFailure(done.cause());
              }
            });
    connected.pipeline().addFirst(tls);
  }

  private void greet(ServerConnection connection, SSLEngine engine) {
    try {
      X509Certificate certificate = (X509Certificate) engine.getSession().getPeerCertificates()[0];
      if (HostNames.match(certificate, route.address.host())) {
        connection.send(options.hello());
      } else {
        connection.close(
            RefusedException.denied(
                "the certificate of the server does not name "
                    + route.address.host()
                    + ", but '"
                    + Messages.harmless(CertificateNames.describe(certificate))
                    + "'; dial one of those names, or issue a certificate with this one"));
      }
    } catch (SSLPeerUnverifiedException e) {
      connection.onFailure(e);
    }
  }

  private void fail(Throwable why) {
    if (!isOver) {
      cancel();
      onFailure.accept(this, why);
    }
  }

  /** Ends the attempt, and leaves its connection open. */
  void finish() {
    if (!isOver) {
      threads.handshakes.leave(route.address, ticket);
    }
    isOver = true;
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  void cancel() {
    finish();
    if (channel != null && channel.isRegistered()) {
      Channel open = channel;
      // Later, so that the owner has forgotten this attempt when it hears of the close.
      Loops.execute(
          loop,
          () -> {
            var _ = open.close();
          });
    }
  }
}
