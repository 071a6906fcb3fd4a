package io.github.multipaxos.transport.netty.credentials;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Encrypts a connection, and limits the memory and CPU time that an unknown peer can use before it
 * has completed the TLS handshake. Without these limits, Netty would buffer all data that arrives
 * during an expensive step of the handshake. Netty would also run expensive handshake steps for
 * connections that are already closed, and delay closing a connection until those steps had
 * finished.
 */
public final class BoundedSslHandler extends SslHandler {

  /**
   * The maximum number of bytes that a peer may send during the TLS handshake. A valid handshake
   * stays below this limit, because the JDK limits each handshake message to 32 KiB.
   */
  static final int MAX_HANDSHAKE_BYTES = 128 << 10;

  private int received;

  /**
   * Creates the handler of one connection.
   *
   * @param threads the executor for the expensive steps of the handshake
   */
  public BoundedSslHandler(SslContext context, Channel channel, Executor threads) {
    this(context.newEngine(channel.alloc()), channel, threads);
  }

  /**
   * Creates the handler of one connection with an engine that is configured already.
   *
   * @param threads the executor for the expensive steps of the handshake
   */
  public BoundedSslHandler(SSLEngine engine, Channel channel, Executor threads) {
    super(engine, step -> threads.execute(() -> run(step, channel)));
  }

  private static void run(Runnable step, Channel channel) {
    if (channel.isOpen()) {
      step.run();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (!handshakeFuture().isDone()) {
      received += ((ByteBuf) message).readableBytes();
      if (received > MAX_HANDSHAKE_BYTES) {
        ReferenceCountUtil.release(message);
        context.fireExceptionCaught(
            new SSLException("it exceeds " + MAX_HANDSHAKE_BYTES + " bytes"));
        context.close();
        return;
      }
    }
    super.channelRead(context, message);
  }

  /**
   * Closes the connection. Sends {@code close_notify} first only if the TLS handshake has finished.
   */
  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
    if (handshakeFuture().isDone()) {
      super.close(context, promise);
    } else {
      context.close(promise);
    }
  }
}
