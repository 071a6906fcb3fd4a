package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.model.Bytes;
import java.util.Arrays;

/** Computes the encoded size of a message and of each of its submessages. */
final class FieldMeasure implements FieldSink {

  private int[] lengths; // holds the start offset while a submessage is still open
  private int submessages;
  private long bytes;

  /**
   * Creates an instance with initial capacity for {@code expectedSubmessages} submessage lengths.
   * The capacity grows as needed.
   */
  FieldMeasure(int expectedSubmessages) {
    lengths = new int[Math.max(1, expectedSubmessages)];
  }

  /**
   * Returns the size of the message in bytes, or {@link Integer#MAX_VALUE} if it is larger than
   * that.
   */
  int bytes() {
    return (int) Math.min(bytes, Integer.MAX_VALUE);
  }

  /**
   * Returns the lengths of all submessages, in the order in which they begin. The array may have
   * unused entries at the end.
   */
  int[] lengths() {
    return lengths;
  }

  @Override
  public void number(int field, long value) {
    if (value != 0) {
      bytes += tagBytes(field) + varintBytes(value);
    }
  }

  @Override
  public void fixed64(int field, long value) {
    if (value != 0) {
      bytes += tagBytes(field) + Long.BYTES;
    }
  }

  @Override
  public void fixed32(int field, int value) {
    if (value != 0) {
      bytes += tagBytes(field) + Integer.BYTES;
    }
  }

  @Override
  public void bytes(int field, Bytes value) {
    int size = value.size();
    if (size > 0) {
      bytes += tagBytes(field) + varintBytes(size) + (long) size;
    }
  }

  @Override
  public int begin(int field) {
    if (submessages == lengths.length) {
      lengths = Arrays.copyOf(lengths, 4 * submessages);
    }
    bytes += tagBytes(field);
    lengths[submessages] = (int) bytes;
    return submessages++;
  }

  @Override
  public void end(int submessage) {
    int length = (int) bytes - lengths[submessage];
    lengths[submessage] = length;
    bytes += varintBytes(length);
  }

  /**
   * Returns the size of a tag. The schema has no field number above 2047, so one or two bytes are
   * enough.
   */
  private static int tagBytes(int field) {
    return field < 16 ? 1 : 2;
  }

  /**
   * Returns the size of {@code value} as a varint: one byte per seven significant bits, and at
   * least one. Uses no division.
   */
  private static int varintBytes(long value) {
    return (Long.SIZE * 10 - Long.numberOfLeadingZeros(value) * 9) >>> 6;
  }
}
