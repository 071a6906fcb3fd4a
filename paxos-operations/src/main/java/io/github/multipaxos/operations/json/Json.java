package io.github.multipaxos.operations.json;

import io.github.multipaxos.operations.text.TerminalText;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes maps, lists, strings, finite numbers, booleans and nulls as JSON. Characters that are not
 * visible become escapes, so that no text can control a terminal.
 */
public final class Json {

  private static final int REPLACEMENT = 0xFFFD;

  /** The command prints UTF-8 in place of ASCII. */
  private static final boolean IS_OUTPUT_UNICODE =
      List.of(StandardCharsets.UTF_8, StandardCharsets.US_ASCII).contains(Charset.defaultCharset());

  private Json() {}

  /** Returns a line of JSON in ASCII, if the output could not represent all of its characters. */
  public static String printable(String line) {
    if (IS_OUTPUT_UNICODE) {
      return line;
    }
    StringBuilder ascii = new StringBuilder();
    for (int i = 0; i < line.length(); i++) {
      char next = line.charAt(i);
      ascii.append(next <= '~' ? String.valueOf(next) : "\\u" + HexFormat.of().toHexDigits(next));
    }
    return ascii.toString();
  }

  /**
   * Returns the JSON text of a value.
   *
   * @throws IllegalArgumentException if the value contains an object of another type
   */
  public static String of(Object value) {
    StringBuilder to = new StringBuilder();
    write(value, to);
    return to.toString();
  }

  private static void write(@Nullable Object value, StringBuilder to) {
    if (value instanceof Map<?, ?> map) {
      writeObject(map, to);
    } else if (value instanceof Iterable<?> items) {
      to.append('[');
      for (Iterator<?> left = items.iterator(); left.hasNext(); ) {
        write(left.next(), to);
        to.append(left.hasNext() ? "," : "");
      }
      to.append(']');
    } else if (value instanceof String text) {
      writeString(text, to);
    } else if (value == null
        || value instanceof Long
        || value instanceof Integer
        || value instanceof Boolean) {
      to.append(value);
    } else if ((value instanceof Double || value instanceof Float)
        && Double.isFinite(((Number) value).doubleValue())) {
      to.append(value);
    } else {
      throw new IllegalArgumentException("cannot write as JSON: " + value.getClass());
    }
  }

  private static void writeObject(Map<?, ?> map, StringBuilder to) {
    to.append('{');
    String separator = "";
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      to.append(separator);
      writeString(entry.getKey().toString(), to);
      to.append(':');
      write(entry.getValue(), to);
      separator = ",";
    }
    to.append('}');
  }

  /** Replaces each half of a surrogate pair, which readers such as jq refuse (RFC 7493). */
  private static String withoutHalves(String text) {
    return hasHalves(text)
        ? text.codePoints()
            .map(it -> isHalf(it) ? REPLACEMENT : it)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString()
        : text;
  }

  /** Returns whether a text has half of a surrogate pair, which UTF-8 cannot encode. */
  public static boolean hasHalves(String text) {
    return text.codePoints().anyMatch(Json::isHalf);
  }

  private static boolean isHalf(int codePoint) {
    return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
  }

  /** Returns a value in which each text that would be written with replacements is an object. */
  public static Object withExactTexts(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, @Nullable Object> exact = new LinkedHashMap<>();
      map.forEach((key, part) -> exact.put(key, part == null ? null : withExactTexts(part)));
      return exact;
    } else if (value instanceof Iterable<?> items) {
      List<@Nullable Object> exact = new ArrayList<>();
      items.forEach(it -> exact.add(it == null ? null : withExactTexts(it)));
      return exact;
    } else if (value instanceof String text && hasHalves(text)) {
      StringBuilder units = new StringBuilder();
      text.chars().forEach(it -> units.append(HexFormat.of().toHexDigits((char) it)));
      return Map.of("$utf16", units.toString());
    }
    return value;
  }

  private static void writeString(String text, StringBuilder to) {
    writeExactly(withoutHalves(text), to);
  }

  /** Writes a string in quotes, and half of a surrogate pair as an escape. */
  static void writeExactly(String whole, StringBuilder to) {
    to.append('"');
    for (int i = 0; i < whole.length(); i++) {
      char next = whole.charAt(i);
      if (next == '"' || next == '\\') {
        to.append('\\').append(next);
      } else if ((next < ' ' || next > '~') && !TerminalText.isVisible(next)) {
        to.append("\\u").append(HexFormat.of().toHexDigits(next)); // also each surrogate
      } else {
        to.append(next);
      }
    }
    to.append('"');
  }
}
