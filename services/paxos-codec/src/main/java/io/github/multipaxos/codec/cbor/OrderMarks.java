package io.github.multipaxos.codec.cbor;

import java.util.Arrays;

/**
 * Gives equal rows or commands equal bytes, whatever order their plain sets and maps have. That
 * order may differ between processes, so no hash must depend on it (rules TB8 and SV6).
 *
 * <p>A set or map whose order is not that of its encoded keys has a <em>mark</em>: its length takes
 * eight bytes, which no other length needs. Every release reads such a length, and finds the marks
 * without knowing the types.
 */
final class OrderMarks {

  private final byte[] in;
  private int position;

  private OrderMarks(byte[] in) {
    this.in = in;
  }

  /** Returns a well-formed value with each marked set and map sorted; itself if it has none. */
  static byte[] sorted(byte[] value) {
    if (!new OrderMarks(value).findsMark()) {
      return value;
    }
    CborWriter out = new CborWriter(new ValuePath("sort", Object.class), value.length);
    new OrderMarks(value).copyValue(out);
    return out.finish();
  }

  private boolean findsMark() {
    while (position < in.length && !isAtMark()) {
      var _ = skipHead();
    }
    return position < in.length;
  }

  private boolean isAtMark() {
    return (in[position] & MajorType.ARGUMENT) == MajorType.EIGHT_BYTES
        && (major() == MajorType.ARRAY || major() == MajorType.MAP);
  }

  private int major() {
    return (in[position] & 0xFF) >> MajorType.SHIFT;
  }

  /** Skips a value up to its first part. Returns how many elements or entries follow. */
  private int skipHead() {
    int major = major();
    long argument = in[position++] & MajorType.ARGUMENT;
    if (argument >= MajorType.ONE_BYTE) {
      int end = position + (1 << (argument - MajorType.ONE_BYTE));
      for (argument = 0; position < end; position++) {
        argument = argument << Byte.SIZE | (in[position] & 0xFF);
      }
    }
    if (major == MajorType.BYTES || major == MajorType.TEXT) {
      position += (int) argument;
    }
    return major == MajorType.ARRAY || major == MajorType.MAP ? (int) argument : 0;
  }

  private void copyValue(CborWriter out) {
    int start = position;
    int major = major();
    boolean isMarked = isAtMark();
    int count = skipHead();
    if (!isMarked) {
      out.writeEncoded(Arrays.copyOfRange(in, start, position));
      for (int i = 0; i < count; i++) {
        copyEntry(major, out);
      }
      return;
    }
    out.start(major, count, /* isMarked= */ false);
    int[] starts = new int[count + 1];
    starts[0] = out.size();
    for (int i = 0; i < count; i++) {
      copyEntry(major, out);
      starts[i + 1] = out.size();
    }
    out.sortPieces(starts, count);
    out.end();
  }

  private void copyEntry(int major, CborWriter out) {
    copyValue(out);
    if (major == MajorType.MAP) {
      copyValue(out);
    }
  }
}
