package io.github.multipaxos.transport.netty.mesh;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Checks the first byte on an accepted connection, which differs between TLS and plain text.
 * Refuses the peer if one node uses TLS and the other does not. The refusal is in plain text: a
 * peer without TLS can read it, and a peer with TLS detects that it is not a TLS message.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {

  /**
   * The first byte of every TLS connection. A plain-text connection begins with the length of a
   * short frame, which has a different first byte.
   */
  private static final int HANDSHAKE = 22;

  private final @Nullable TlsSockets tls;
  private final Connection connection;
  private boolean isRefused;

  /**
   * Creates the first handler of an accepted socket.
   *
   * @param tls encrypts the connection; null if this node does not use TLS
   */
  TlsDetector(@Nullable TlsSockets tls, Connection connection) {
    this.tls = tls;
    this.connection = connection;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    boolean isTls = bytes.getUnsignedByte(bytes.readerIndex()) == HANDSHAKE;
    if (isRefused) {
      bytes.release();
    } else if (bytes.readableBytes() >= Integer.BYTES
        && bytes.getInt(bytes.readerIndex()) == Preface.MAGIC) {
      isRefused = true;
      bytes.release();
      connection.close(
          CloseReason.Kind.REFUSED,
          "the peer is a host that calls a group, and this node has no groups; start it as a"
              + " PaxosHost with the groups of its peers");
    } else if (isTls == (tls == null)) {
      isRefused = true;
      bytes.release();
      connection.refuseEncryption();
    } else {
      replaceBy(tls, context);
      context.fireChannelRead(bytes);
    }
  }

  private void replaceBy(@Nullable TlsSockets tls, ChannelHandlerContext context) {
    if (tls == null) {
      context.pipeline().remove(this);
    } else {
      context.pipeline().replace(this, "tls", tls.accepted(context.channel()));
    }
  }
}
