package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.WireFormat;
import io.github.multipaxos.model.Bytes;
import java.nio.ByteBuffer;

/**
 * Writes a message in the protobuf wire format, with the lengths that a {@link FieldMeasure} has
 * computed.
 */
final class FieldWriter implements FieldSink {

  private final ByteBuffer target;
  private final int[] lengths;
  private int submessages;

  /**
   * Creates a writer to {@code target}, which must be big-endian and have enough space.
   *
   * @param lengths the lengths of the submessages, in the order in which they begin
   */
  FieldWriter(ByteBuffer target, int[] lengths) {
    this.target = target;
    this.lengths = lengths;
  }

  @Override
  public void number(int field, long value) {
    if (value != 0) {
      varint(tag(field, WireFormat.WIRETYPE_VARINT));
      varint(value);
    }
  }

  @Override
  public void fixed64(int field, long value) {
    if (value != 0) {
      varint(tag(field, WireFormat.WIRETYPE_FIXED64));
      target.putLong(Long.reverseBytes(value));
    }
  }

  @Override
  public void fixed32(int field, int value) {
    if (value != 0) {
      varint(tag(field, WireFormat.WIRETYPE_FIXED32));
      target.putInt(Integer.reverseBytes(value));
    }
  }

  @Override
  public void bytes(int field, Bytes value) {
    if (value.size() > 0) {
      varint(tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED));
      varint(value.size());
      value.copyTo(target);
    }
  }

  @Override
  public int begin(int field) {
    varint(tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED));
    varint(lengths[submessages]);
    return submessages++;
  }

  @Override
  public void end(int submessage) {
    // The length was written at the beginning of the submessage.
  }

  private static int tag(int field, int wireType) {
    return field << 3 | wireType;
  }

  private void varint(long value) {
    varint(target, value);
  }

  /** Writes a varint: groups of seven bits, least significant first. */
  static void varint(ByteBuffer target, long value) {
    long left = value;
    while ((left & ~0x7fL) != 0) {
      target.put((byte) (left | 0x80));
      left >>>= 7;
    }
    target.put((byte) left);
  }
}
