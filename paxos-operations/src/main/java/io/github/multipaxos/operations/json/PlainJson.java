package io.github.multipaxos.operations.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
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

  /** Up to so many decimal places, a number is written without an exponent. */
  private static final int MAX_PLAIN_SCALE = 100;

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
    StringBuilder to = new StringBuilder();
    write(tree, to);
    return to.toString();
  }

  private static void write(@Nullable Object tree, StringBuilder to) {
    String separator = "";
    if (tree instanceof Map<?, ?> object) {
      to.append('{');
      for (Map.Entry<?, ?> field : object.entrySet()) {
        Json.writeExactly(field.getKey().toString(), to.append(separator));
        write(field.getValue(), to.append(':'));
        separator = ",";
      }
      to.append('}');
    } else if (tree instanceof Iterable<?> array) {
      to.append('[');
      for (Object element : array) {
        write(element, to.append(separator));
        separator = ",";
      }
      to.append(']');
    } else if (tree instanceof String text) {
      Json.writeExactly(text, to);
    } else if (tree instanceof BigDecimal number) {
      // A negative scale survives only in an exponent.
      boolean isPlain = number.scale() >= 0 && number.scale() <= MAX_PLAIN_SCALE;
      to.append(isPlain ? number.toPlainString() : number.toString());
    } else if (tree == null
        || tree instanceof Boolean
        || tree instanceof BigInteger
        || (tree instanceof Number number && Double.isFinite(number.doubleValue()))) {
      to.append(tree);
    } else {
      throw new IllegalArgumentException("cannot write as JSON: " + tree.getClass());
    }
  }
}
