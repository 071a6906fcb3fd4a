package io.github.multipaxos.codec.cbor;

/**
 * The first byte of a CBOR value: its upper three bits are the major type, and the lower five are
 * the argument, or say in how many of the following bytes it is.
 */
final class MajorType {

  static final int UNSIGNED = 0;
  static final int NEGATIVE = 1;
  static final int BYTES = 2;
  static final int TEXT = 3;
  static final int ARRAY = 4;
  static final int MAP = 5;
  static final int TAG = 6;

  /** The position of the major type in the first byte. */
  static final int SHIFT = 5;

  /** The bits of the argument in the first byte. */
  static final int ARGUMENT = 0x1F;

  /** The argument is in the next byte. The next larger values stand for 2, 4 and 8 bytes. */
  static final int ONE_BYTE = 24;

  /** The argument is in the next eight bytes. */
  static final int EIGHT_BYTES = 27;

  /** The whole first byte of {@code false}. */
  static final int FALSE = 0xF4;

  /** The whole first byte of {@code true}. */
  static final int TRUE = 0xF5;

  /** The whole first byte of {@code null}. */
  static final int NULL = 0xF6;

  /** The whole first byte of a 64-bit float. */
  static final int DOUBLE = 0xFB;

  private MajorType() {}

  /** Describes the value that starts with the given byte, for errors. */
  static String describe(int first) {
    return switch (first >> SHIFT) {
      case UNSIGNED, NEGATIVE -> "an integer";
      case BYTES -> "a byte string";
      case TEXT -> "a text";
      case ARRAY -> "an array";
      case MAP -> "a map";
      default ->
          switch (first) {
            case FALSE, TRUE -> "a boolean";
            case NULL -> "null";
            case DOUBLE -> "a floating-point number";
            default -> "the unknown type 0x" + Integer.toHexString(first);
          };
    };
  }
}
