package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What both ends of an {@link Inquiry} do alike: they read frames, and end at the first failure.
 * The loop of the listening socket calls all methods.
 */
abstract class InquiryEnd extends ChannelInboundHandlerAdapter {

  private static final long MIN_MILLIS = 3_000;

  final HostPort port;
  final FrameReader reader = new FrameReader(Inquiry.MAX_BYTES);

  InquiryEnd(HostPort port) {
    this.port = port;
  }

  /** Returns how long an inquiry may take. It has a handshake, so it never has less than one. */
  final long timeoutMillis() {
    return Math.max(MIN_MILLIS, port.options().handshakeTimeout().toMillis());
  }

  /** Returns whether further bytes are to be ignored. */
  abstract boolean isOver();

  abstract void received(Channel socket, byte[] body) throws MalformedFrameException;

  /** Ends the inquiry, unless it is over. */
  abstract void broken(CloseReason reason);

  @Override
  public final void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      read(context.channel(), bytes);
    } catch (MalformedFrameException e) {
      broken(new CloseReason(CloseReason.Kind.MALFORMED, "the peer sent " + e.getMessage()));
    } finally {
      bytes.release();
    }
  }

  void read(Channel socket, ByteBuf bytes) throws MalformedFrameException {
    ByteBuffer unread = bytes.nioBuffer();
    while (!isOver()) {
      byte[] body = reader.read(unread);
      if (body == null) {
        return;
      }
      received(socket, body);
    }
  }

  /** Returns the certificate of the other end after the TLS handshake; null without TLS. */
  final @Nullable X509Certificate certificateOn(Channel socket) {
    TlsSockets tls = port.tls();
    return tls == null ? null : TlsSession.of(socket, tls.now()).peer();
  }

  /** TLS skips this check if the other end resumes a session. */
  final boolean isExpired(X509Certificate certificate) {
    TlsSockets tls = port.tls();
    return tls != null && certificate.getNotAfter().toInstant().isBefore(tls.now());
  }

  /** Closes a socket without waiting, as TLS would, for a peer that does not read. */
  static void abort(Channel socket) {
    ChannelHandlerContext first = socket.pipeline().firstContext();
    var _ = first == null ? socket.close() : first.close();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslCloseCompletionEvent) {
      channelInactive(context);
    }
  }

  @Override
  public final void channelInactive(ChannelHandlerContext context) {
    broken(new CloseReason(CloseReason.Kind.LOST, "the peer closed the connection"));
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Optional<CloseReason> failure = TlsFailure.explain(cause);
    if (failure.isPresent()) {
      broken(failure.get());
    } else if (cause instanceof IOException) {
      channelInactive(context);
    } else {
      unexpected(cause);
    }
  }

  final void unexpected(Throwable cause) {
    port.log()
        .error(
            "inquiry failed",
            "ends an inquiry after an unexpected error reason=\""
                + cause
                + "\"; report it, unless it is an OutOfMemoryError");
    broken(new CloseReason(CloseReason.Kind.FAILED, "an error on this host; see its log"));
    if (cause instanceof Error) {
      port.failed(cause);
    }
  }
}
