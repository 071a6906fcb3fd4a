package io.github.multipaxos.operations.json;

import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON whose numbers are exact. A tree consists of maps with texts as keys, lists,
 * texts, booleans, nulls and numbers.
 */
public final class PlainJson {

  /** The most bytes that are read. */
  public static final int MAX_BYTES = 1 << 20;

  /**
   * The most objects and arrays within each other that are read. The codec stores a hundred levels,
   * and may need two for each of these.
   */
  public static final int MAX_DEPTH = 48;

  /** The most characters of a number that is read, and the largest exponent of either sign. */
  public static final int MAX_NUMBER = 1000;

  private PlainJson() {}

  /**
   * Returns the tree of one value in UTF-8, which may begin with a byte order mark. An integer
   * becomes a {@code Long} or a {@code BigInteger}, and another number a {@code BigDecimal} with
   * its scale. Only a zero with a minus is a {@code Number} of another class.
   *
   * @throws IllegalArgumentException if it is not strictly JSON, has a name twice in an object, or
   *     exceeds a limit. The message has the line and the column, and nothing of the text.
   */
  public static @Nullable Object read(byte[] json) {
    return StrictParser.parse(json);
  }

  /**
   * Returns a tree as one line. Characters that are not visible become escapes.
   *
   * @throws IllegalArgumentException if the tree contains an object of another type
   */
  public static String write(@Nullable Object tree) {
    return Json.of(tree, text -> text);
  }
}
