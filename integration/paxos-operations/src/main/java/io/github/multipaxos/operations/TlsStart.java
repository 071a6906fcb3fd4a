package io.github.multipaxos.operations;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Begins TLS when a client has sent something, so that idle connections cost no work. Holds these
 * bytes while another thread asks for the context, whose supplier may read files.
 */
final class TlsStart extends ChannelInboundHandlerAdapter {

  private final Supplier<SSLContext> tls;
  private final Executor threads;
  private final List<ByteBuf> held = new ArrayList<>();

  TlsStart(Supplier<SSLContext> tls, Executor threads) {
    this.tls = tls;
    this.threads = threads;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    held.add((ByteBuf) bytes);
    if (held.size() == 1) {
      InetSocketAddress client = (InetSocketAddress) context.channel().remoteAddress();
      var _ =
          CompletableFuture.supplyAsync(() -> engine(client), threads)
              .whenCompleteAsync((engine, failure) -> begin(context, engine), context.executor());
    }
  }

  private SSLEngine engine(InetSocketAddress client) {
    SSLEngine engine =
        tls.get().createSSLEngine(client.getAddress().getHostAddress(), client.getPort());
    engine.setUseClientMode(false);
    engine.setWantClientAuth(true); // probes and browsers may have none
    return engine;
  }

  private void begin(ChannelHandlerContext context, @Nullable SSLEngine engine) {
    Channel channel = context.channel();
    if (engine == null || !channel.isOpen()) {
      HttpConnection.abort(channel);
      return;
    }
    SslHandler handler = new SslHandler(engine, step -> threads.execute(ifOpen(channel, step)));
    handler.setHandshakeTimeoutMillis(0); // the time limit of the request includes the handshake
    List<ByteBuf> first = List.copyOf(held);
    held.clear();
    context.pipeline().replace(this, null, handler);
    first.forEach(context::fireChannelRead);
    context.fireChannelReadComplete();
  }

  private static Runnable ifOpen(Channel channel, Runnable step) {
    return () -> {
      if (channel.isOpen()) {
        step.run();
      }
    };
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    held.forEach(ByteBuf::release);
    held.clear();
  }
}
