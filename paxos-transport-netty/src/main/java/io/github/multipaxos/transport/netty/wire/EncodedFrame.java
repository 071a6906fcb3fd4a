package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.message.Message;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A frame that is ready to be written to a buffer, with its encoded size. The payloads of its
 * message are copied only when the frame is written.
 */
public final class EncodedFrame {

  private static final int INITIAL_SUBMESSAGES = 8;

  private final Content content;
  private final int[] lengths;
  private final int bodyBytes;

  /** Emits the fields of the frame to a sink. */
  private interface Content {
    void encode(FieldSink out);
  }

  private EncodedFrame(Content content, int expectedSubmessages) {
    FieldMeasure measure = new FieldMeasure(expectedSubmessages);
    content.encode(measure);
    this.content = content;
    this.lengths = measure.lengths();
    this.bodyBytes = measure.bytes();
  }

  /** Returns the encoded form of {@code frame}. */
  public static EncodedFrame of(Frame frame) {
    return frame instanceof Frame.MessageFrame carrier
        ? of(carrier.message())
        : new EncodedFrame(out -> FrameEncoder.encode(out, frame), INITIAL_SUBMESSAGES);
  }

  /** Returns the encoded form of a frame that contains {@code message}. */
  public static EncodedFrame of(Message message) {
    return new EncodedFrame(
        out -> MessageEncoder.encode(out, message), MessageEncoder.expectedSubmessages(message));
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
    target.putInt(bodyBytes);
    target.putInt(checksumOf(target, start, start + Integer.BYTES));
    content.encode(new FieldWriter(target.position(bodyStart), lengths));
    int end = target.position();
    if (end != bodyStart + bodyBytes) {
      throw new IllegalStateException(
          "encoded " + (end - bodyStart) + " bytes, but measured " + bodyBytes);
    }
    target.putInt(bodyStart - Integer.BYTES, checksumOf(target, bodyStart, end));
  }

  /**
   * Computes the checksum of the bytes between two offsets. Position and limit of the buffer stay
   * the same.
   */
  private static int checksumOf(ByteBuffer buffer, int from, int to) {
    int position = buffer.position();
    int limit = buffer.limit();
    CRC32C crc = new CRC32C();
    crc.update(buffer.limit(to).position(from));
    buffer.limit(limit).position(position);
    return (int) crc.getValue();
  }

  /** Returns header and body in a new array. */
  public byte[] toArray() {
    ByteBuffer buffer = ByteBuffer.allocate(bytes());
    writeTo(buffer);
    return buffer.array();
  }
}
