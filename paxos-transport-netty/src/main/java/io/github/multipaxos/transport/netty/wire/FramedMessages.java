package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.encoding.MessageCodec;
import io.github.multipaxos.message.Message;
import java.nio.ByteBuffer;

/** Converts a message to one whole frame and back, for other transports. Uses no class of Netty. */
public final class FramedMessages extends MessageCodec {

  /** A short frame may have as many parts as under the default limit of frames. */
  private static final int USUAL_LIMIT_BYTES = 16 << 20;

  /** Called by the service loader. */
  public FramedMessages() {}

  @Override
  public byte[] toBytes(Message message) {
    return EncodedFrame.of(message).toArray();
  }

  @Override
  public Message fromBytes(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      byte[] body = new FrameReader(bytes.length - FrameReader.HEADER_BYTES).read(in);
      if (body == null || in.hasRemaining()) {
        throw new MalformedFrameException("not exactly one frame");
      }
      Frame frame = new FrameDecoder(Math.max(USUAL_LIMIT_BYTES, body.length)).decode(body);
      if (frame instanceof Frame.MessageFrame carrier) {
        return carrier.message();
      }
      throw new MalformedFrameException("a frame without a message");
    } catch (MalformedFrameException e) {
      throw new IllegalArgumentException(
          bytes.length
              + " bytes are no message ("
              + e.getMessage()
              + "); pass exactly the bytes of one Message.toBytes()",
          e);
    }
  }
}
