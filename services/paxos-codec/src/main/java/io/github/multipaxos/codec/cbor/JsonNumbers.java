package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.cbor.JsonShape.AsName;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Year;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of plain JSON. Each is read with or without quotes. Those for which most languages
 * have no type are written in quotes, because generated clients would round them.
 */
final class JsonNumbers {

  /**
   * The most characters of a number, and its largest exponent, as in the parser. Calculating with a
   * far larger number would take minutes.
   */
  private static final int LIMIT = 1000;

  /** Up to so many decimal places, a decimal is written without an exponent. */
  private static final int MAX_PLAIN_SCALE = 100;

  /** A number of RFC 8259. The group is its exponent. */
  private static final Pattern NUMBER =
      Pattern.compile("-?(?:0|[1-9][0-9]*+)(?:\\.[0-9]++)?(?:[eE][+-]?([0-9]++))?");

  private static final String TOO_LARGE =
      "the exponent is too large; send a number of ordinary size";

  private static final List<String> NOT_FINITE = List.of("NaN", "Infinity", "-Infinity");

  private static final Map<Class<?>, JsonScalar> BARE = new HashMap<>();
  private static final Map<Class<?>, JsonScalar> QUOTED = new HashMap<>();

  static {
    addInteger(Byte.class, Byte.MIN_VALUE, Byte.MAX_VALUE, it -> (byte) it, it -> it, 1);
    addInteger(Short.class, Short.MIN_VALUE, Short.MAX_VALUE, it -> (short) it, it -> it, 1);
    addInteger(Integer.class, Integer.MIN_VALUE, Integer.MAX_VALUE, it -> (int) it, it -> it, 1);
    addInteger(Long.class, Long.MIN_VALUE, Long.MAX_VALUE, it -> it, it -> it, 1);
    addInteger(
        Year.class, Year.MIN_VALUE, Year.MAX_VALUE, it -> Year.of((int) it), Year::getValue, 2030);
    BARE.put(
        BigInteger.class,
        new JsonScalar(
            value -> value, JsonNumbers::integer, Map.of("type", "integer"), 1L, AsName.DIGITS));
    BARE.put(
        BigDecimal.class,
        new JsonScalar(
            value -> value,
            (tree, path) -> exact(tree, "a number", path),
            Map.of("type", "number"),
            new BigDecimal("2.50"),
            AsName.NEVER));
    addBinary(Double.class, "double", Double::valueOf);
    addBinary(Float.class, "float", Float::valueOf);
    addQuoted(BigInteger.class, "An integer of any size.");
    // With the format decimal or number, OpenAPI Generator makes a float64 of it in Go.
    addQuoted(BigDecimal.class, "A decimal number, such as 2.50.");
  }

  private JsonNumbers() {}

  /** Returns the shape of a class, or null if its values are no numbers. */
  static @Nullable JsonShape of(Class<?> type, boolean mayQuote) {
    return (mayQuote && QUOTED.containsKey(type) ? QUOTED : BARE).get(type);
  }

  private static void addQuoted(Class<?> type, String description) {
    JsonScalar bare = Objects.requireNonNull(BARE.get(type));
    QUOTED.put(
        type,
        new JsonScalar(
            JsonNumbers::textOf,
            bare.reader(),
            JsonShape.object("type", "string", "description", description),
            String.valueOf(bare.sample()),
            bare.asName()));
  }

  /** A negative scale survives only in an exponent. */
  private static String textOf(Object number) {
    return number instanceof BigDecimal it && it.scale() >= 0 && it.scale() <= MAX_PLAIN_SCALE
        ? it.toPlainString()
        : number.toString();
  }

  private static <T> void addInteger(
      Class<T> type, long min, long max, LongFunction<T> from, ToLongFunction<T> to, long sample) {
    Map<String, Object> schema =
        JsonShape.object("type", "integer", "format", type == Long.class ? "int64" : "int32");
    if (max < Integer.MAX_VALUE) {
      schema.putAll(JsonShape.object("minimum", min, "maximum", max));
    }
    BARE.put(
        type,
        new JsonScalar(
            value -> to.applyAsLong(type.cast(value)),
            (tree, path) -> from.apply(within(tree, min, max, path)),
            schema,
            sample,
            AsName.DIGITS));
  }

  private static long within(Object tree, long min, long max, JsonPath path) {
    BigInteger number = tree instanceof Long it ? BigInteger.valueOf(it) : integer(tree, path);
    if (number.bitLength() >= Long.SIZE || number.longValue() < min || number.longValue() > max) {
      throw path.refusal("the number does not fit; send an integer from " + min + " to " + max);
    }
    return number.longValue();
  }

  private static BigInteger integer(Object tree, JsonPath path) {
    try {
      return exact(tree, "an integer", path).toBigIntegerExact();
    } catch (ArithmeticException e) {
      throw path.refusal("the number has a fraction; send an integer");
    }
  }

  private static BigDecimal exact(Object tree, String wanted, JsonPath path) {
    if (tree instanceof String text) {
      checkQuoted(text, wanted, path);
    } else if (!(tree instanceof Number)) {
      throw path.expected(wanted, tree);
    }
    BigDecimal number = tree instanceof BigDecimal it ? it : new BigDecimal(tree.toString());
    if (number.scale() > 2 * LIMIT || number.scale() < -2 * LIMIT) {
      throw path.refusal(TOO_LARGE);
    }
    return number;
  }

  /** Takes between quotes what the parser takes without them. */
  private static void checkQuoted(String text, String wanted, JsonPath path) {
    if (text.length() > LIMIT) {
      throw path.refusal("the number has more than " + LIMIT + " characters; send a shorter one");
    }
    Matcher number = NUMBER.matcher(text);
    if (!number.matches()) {
      throw path.refusal(
          "the string is no number of JSON; send "
              + wanted
              + " without spaces, commas, a plus or leading zeros");
    } else if (number.group(1) != null && Double.parseDouble(number.group(1)) > LIMIT) {
      throw path.refusal(TOO_LARGE);
    }
  }

  private static void addBinary(Class<?> type, String name, Function<String, Number> parser) {
    BARE.put(
        type,
        new JsonScalar(
            value -> Double.isFinite(((Number) value).doubleValue()) ? value : value.toString(),
            (tree, path) -> binary(tree, name, parser, path),
            // A choice of number and string would give each generated client a class for it.
            JsonShape.object(
                "type",
                "number",
                "format",
                name,
                "description",
                "If it is not finite, it is the string NaN, Infinity or -Infinity."),
            1.5,
            AsName.NEVER));
  }

  /**
   * Returns the nearest double or float, if it agrees with every digit that was sent. So 0.1 is a
   * double, whereas 9007199254740993 and 1e-400 are none.
   */
  private static Number binary(
      Object tree, String name, Function<String, Number> parser, JsonPath path) {
    if (tree instanceof String text && NOT_FINITE.contains(text)) {
      return parser.apply(text);
    }
    BigDecimal sent = exact(tree, "a number", path).stripTrailingZeros();
    Number nearest = parser.apply(tree.toString()); // the text also has the sign of a zero
    if (!Double.isFinite(nearest.doubleValue())) {
      throw path.refusal("the number is too large for a " + name + "; send a smaller one");
    }
    BigDecimal error = new BigDecimal(nearest.doubleValue()).subtract(sent).abs();
    if (error.compareTo(sent.ulp()) >= 0
        && new BigDecimal(nearest.toString()).compareTo(sent) != 0) {
      throw path.refusal("a " + name + " would round the number; send fewer digits");
    }
    return nearest;
  }
}
