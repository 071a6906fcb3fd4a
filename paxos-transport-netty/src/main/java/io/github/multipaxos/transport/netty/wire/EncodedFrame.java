package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.CodedOutputStream;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.io.IOException;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A frame that is ready to be written to a buffer, with its encoded size. The payloads of its
 * message are copied only when the frame is written.
 */
public final class EncodedFrame {

  private final Content content;
  private final int bodyBytes;

  private interface Content {
    /** Writes the body, and adds it to the checksum. */
    void writeTo(ByteBuffer target, CRC32C crc) throws IOException;
  }

  private EncodedFrame(Content content, int bodyBytes) {
    this.content = content;
    this.bodyBytes = bodyBytes;
  }

  /** Returns the encoded form of {@code frame}. */
  public static EncodedFrame of(Frame frame) {
    Wire.Frame content = ToProtobuf.frame(frame);
    // Protobuf's size would overflow, and could then pass for a small one.
    boolean isHuge =
        frame instanceof Frame.MessageFrame carrier
            && carrier.message().bytes() >= Integer.MAX_VALUE;
    return new EncodedFrame(
        (target, crc) -> write(content, target, crc),
        isHuge ? Integer.MAX_VALUE : content.getSerializedSize());
  }

  /** Returns the encoded form of a frame that contains {@code message}. */
  public static EncodedFrame of(Message message) {
    Bytes[] parts = CommonFrames.encode(message);
    if (parts == null) {
      return of(new Frame.MessageFrame(message));
    }
    int bytes = 0;
    for (Bytes part : parts) {
      bytes += part.size();
    }
    return new EncodedFrame((target, crc) -> write(parts, target, crc), bytes);
  }

  private static void write(Bytes[] parts, ByteBuffer target, CRC32C crc) {
    for (Bytes part : parts) {
      part.copyTo(target);
      part.addTo(crc);
    }
  }

  private static void write(Wire.Frame content, ByteBuffer target, CRC32C crc) throws IOException {
    int start = target.position();
    CodedOutputStream out = CodedOutputStream.newInstance(target);
    content.writeTo(out);
    out.flush();
    crc.update(target.slice(start, target.position() - start));
  }

  /** Returns the size of the body in bytes. Frame size limits apply to the body only. */
  public int bodyBytes() {
    return bodyBytes;
  }

  /** Returns the size of header and body in bytes. */
  public int bytes() {
    return Math.addExact(FrameReader.HEADER_BYTES, bodyBytes);
  }

  /** Writes header and body at the position of {@code target}, which must have enough space. */
  public void writeTo(ByteBuffer target) {
    int start = target.position();
    int bodyStart = start + FrameReader.HEADER_BYTES;
    CRC32C crc = new CRC32C();
    for (int shift = 24; shift >= 0; shift -= 8) {
      crc.update(bodyBytes >>> shift);
    }
    target.putLong((long) bodyBytes << Integer.SIZE | crc.getValue());
    crc.reset();
    try {
      content.writeTo(target.position(bodyStart), crc);
    } catch (IOException | BufferOverflowException e) {
      throw new IllegalArgumentException("no space for a frame of " + bytes() + " bytes", e);
    }
    int end = target.position();
    if (end != bodyStart + bodyBytes) {
      throw new IllegalStateException(
          "encoded " + (end - bodyStart) + " bytes, but measured " + bodyBytes);
    }
    target.putInt(bodyStart - Integer.BYTES, (int) crc.getValue());
  }

  /** Returns header and body in a new array. */
  public byte[] toArray() {
    ByteBuffer buffer = ByteBuffer.allocate(bytes());
    writeTo(buffer);
    return buffer.array();
  }
}
