package io.github.multipaxos.client.member;

import io.github.multipaxos.client.RefusedException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts TLS when the first byte arrives. A client that speaks plain text is told so in plain text,
 * and a socket that stays silent costs no engine.
 */
final class TlsSwitch extends ChannelInboundHandlerAdapter {

  static final int TLS_HANDSHAKE = 0x16;

  private final Supplier<SslHandler> handler;
  private final Consumer<Throwable> dismiss;

  TlsSwitch(Supplier<SslHandler> handler, Consumer<Throwable> dismiss) {
    this.handler = handler;
    this.dismiss = dismiss;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (bytes.isReadable() && bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE) {
      context.pipeline().addAfter(context.name(), null, handler.get());
      context.fireChannelRead(bytes);
      context.pipeline().remove(this);
    } else {
      bytes.release();
      dismiss.accept(
          RefusedException.denied(
              "the server uses TLS, and the client does not; give the client TLS"));
    }
  }
}
