package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.WireFormat;
import io.github.multipaxos.model.Bytes;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads the fields of a message. The fields must be in the order of the schema; duplicate, unknown
 * and out-of-order fields are errors. If the next field in the input is not the requested one, the
 * reader treats the requested field as omitted: it consumes nothing, and returns 0 or an empty
 * value. Allocates memory only for the returned values.
 */
class FieldReader {

  private final byte[] bytes;
  private int at;
  private int limit; // the end of the current submessage
  private int submessagesLeft;

  /**
   * Creates a reader of {@code bytes}, which may have at most {@code maxSubmessages} submessages.
   */
  FieldReader(byte[] bytes, int maxSubmessages) {
    this.bytes = bytes;
    this.limit = bytes.length;
    this.submessagesLeft = maxSubmessages;
  }

  /** Reads the tag of the next field, which must be a submessage, and returns the field number. */
  int submessageField() throws MalformedFrameException {
    if (at == limit) {
      throw new MalformedFrameException("a frame of an unknown kind: it is empty");
    }
    int start = at;
    long tag = varint();
    if ((tag & 7) != WireFormat.WIRETYPE_LENGTH_DELIMITED || tag >>> 3 > Integer.MAX_VALUE) {
      at = start;
      throw unexpectedField();
    }
    return (int) (tag >>> 3);
  }

  /**
   * Enters the submessage whose tag was just consumed. Returns the end offset of the enclosing
   * message, to be passed to {@link #leave}.
   */
  int enter() throws MalformedFrameException {
    int end = end();
    countSubmessages(1);
    int outer = limit;
    limit = end;
    return outer;
  }

  /**
   * Enters a submessage, which must be the next field. Returns the end offset of the enclosing
   * message, to be passed to {@link #leave}.
   *
   * @param name a description of the submessage, for the error message
   */
  int enter(int field, String name) throws MalformedFrameException {
    if (!isNext(field, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
      throw new MalformedFrameException("a message without its " + name);
    }
    return enter();
  }

  /** Leaves a submessage, which must have been read completely. */
  void leave(int outer) throws MalformedFrameException {
    requireEnd();
    limit = outer;
  }

  /**
   * Leaves a submessage, skipping any unread fields, such as those added by a later wire protocol
   * version.
   */
  void leaveRest(int outer) {
    at = limit;
    limit = outer;
  }

  /** Returns whether the next field is the submessage {@code field}, without reading it. */
  boolean isSubmessageNext(int field) {
    int here = at;
    boolean isNext = isNext(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    at = here;
    return isNext;
  }

  /**
   * Counts the consecutive submessages with this field number at the current position, without
   * consuming them.
   */
  int count(int field) throws MalformedFrameException {
    int here = at;
    int count = 0;
    while (isNext(field, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
      at = end();
      count++;
    }
    at = here;
    if (count > submessagesLeft) {
      throw tooManySubmessages();
    }
    return count;
  }

  /** Reads the varint {@code field} if it is next in the input; otherwise returns 0. */
  long number(int field) throws MalformedFrameException {
    return isNext(field, WireFormat.WIRETYPE_VARINT) ? varint() : 0;
  }

  /** Reads {@code field} as a {@code fixed64} if it is next in the input; otherwise returns 0. */
  long fixed64(int field) throws MalformedFrameException {
    return isNext(field, WireFormat.WIRETYPE_FIXED64) ? littleEndian(Long.BYTES) : 0;
  }

  /** Reads {@code field} as a {@code fixed32} if it is next in the input; otherwise returns 0. */
  int fixed32(int field) throws MalformedFrameException {
    return isNext(field, WireFormat.WIRETYPE_FIXED32) ? (int) littleEndian(Integer.BYTES) : 0;
  }

  /**
   * Reads {@code field} as bytes if it is next in the input; otherwise returns an empty value. The
   * result is a view of the input, not a copy.
   */
  Bytes bytes(int field) throws MalformedFrameException {
    if (!isNext(field, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
      return Bytes.EMPTY;
    }
    int end = end();
    Bytes view = at == end ? Bytes.EMPTY : Bytes.wrap(bytes, at, end - at);
    at = end;
    return view;
  }

  /**
   * Reads {@code field} as UTF-8 text if it is next in the input; otherwise returns an empty
   * string.
   */
  String text(int field) throws MalformedFrameException {
    Bytes text = bytes(field);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(text.buffer()).toString();
    } catch (CharacterCodingException e) {
      throw new MalformedFrameException("text that is not UTF-8", e);
    }
  }

  /**
   * Reads a packed repeated varint field. To bound memory use, each element counts towards the
   * limit {@code maxSubmessages}.
   */
  long[] numbers(int field) throws MalformedFrameException {
    int end = packed(field);
    int count = 0;
    for (int i = at; i < end; i++) {
      count += bytes[i] >= 0 ? 1 : 0; // the last byte of a number
    }
    countSubmessages(count);
    long[] numbers = new long[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = varint();
    }
    return requireEnd(end, numbers);
  }

  /**
   * Reads a repeated {@code fixed64}. To bound memory use, each element counts towards the limit
   * {@code maxSubmessages}.
   */
  long[] fixed64s(int field) throws MalformedFrameException {
    int end = packed(field);
    int count = (end - at) / Long.BYTES;
    countSubmessages(count);
    long[] numbers = new long[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = littleEndian(Long.BYTES);
    }
    return requireEnd(end, numbers);
  }

  /**
   * Consumes the tag and length of a packed repeated field, and returns the offset at which its
   * numbers end. If the field was omitted, consumes nothing and returns the current offset.
   */
  private int packed(int field) throws MalformedFrameException {
    return isNext(field, WireFormat.WIRETYPE_LENGTH_DELIMITED) ? end() : at;
  }

  private long[] requireEnd(int end, long[] numbers) throws MalformedFrameException {
    if (at != end) {
      throw new MalformedFrameException("a list that ends within a number");
    }
    return numbers;
  }

  /** Checks that the current submessage has been read completely. */
  void requireEnd() throws MalformedFrameException {
    if (at != limit) {
      throw unexpectedField();
    }
  }

  private MalformedFrameException unexpectedField() throws MalformedFrameException {
    return new MalformedFrameException(
        "field "
            + (varint() >>> 3)
            + ", which is unknown in this version, or out of order, or of another type");
  }

  private void countSubmessages(int count) throws MalformedFrameException {
    if (count > submessagesLeft) {
      throw tooManySubmessages();
    }
    submessagesLeft -= count;
  }

  private static MalformedFrameException tooManySubmessages() {
    return new MalformedFrameException("a frame with more submessages than its size allows");
  }

  /**
   * If the next tag has this field number and wire type, consumes it and returns true. Otherwise
   * consumes nothing and returns false. Handles only one-byte and two-byte tags, because the schema
   * has no field number above 2047.
   */
  private boolean isNext(int field, int wireType) {
    int tag = field << 3 | wireType;
    if (tag < 0x80) {
      if (at < limit && bytes[at] == tag) {
        at++;
        return true;
      }
    } else if (limit - at >= 2 && bytes[at] == (byte) (tag | 0x80) && bytes[at + 1] == tag >>> 7) {
      at += 2;
      return true;
    }
    return false;
  }

  /** Reads a length prefix, and returns the offset at which the field's content ends. */
  private int end() throws MalformedFrameException {
    long length = varint();
    if (length < 0 || length > limit - at) {
      throw new MalformedFrameException(
          "a length of "
              + Long.toUnsignedString(length)
              + " bytes where "
              + (limit - at)
              + " are left");
    }
    return at + (int) length;
  }

  private long littleEndian(int size) throws MalformedFrameException {
    if (limit - at < size) {
      throw truncated();
    }
    long value = 0;
    for (int i = 0; i < size; i++) {
      value |= (bytes[at++] & 0xffL) << (Byte.SIZE * i);
    }
    return value;
  }

  private long varint() throws MalformedFrameException {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && at < limit; shift += 7) {
      byte next = bytes[at++];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw truncated();
  }

  private static MalformedFrameException truncated() {
    return new MalformedFrameException("a number that is cut off or too long");
  }
}
