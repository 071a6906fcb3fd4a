package io.github.multipaxos.testkit.process;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request or reply: a verb and named values, for example {@code drive payload=128 window=16}.
 *
 * @param verb the name of the request or reply
 * @param values the values by name; values may contain any text and are URL-encoded in the line
 */
public record Line(String verb, SortedMap<String, String> values) {

  /** Copies the values. */
  public Line {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /** Returns a line without values. */
  public static Line of(String verb) {
    return new Line(verb, new TreeMap<>());
  }

  /** Returns a copy of this line with one more value. */
  public Line with(String name, Object value) {
    SortedMap<String, String> more = new TreeMap<>(values);
    more.put(name, value.toString());
    return new Line(verb, more);
  }

  /**
   * Parses a line written by {@link #toString}.
   *
   * @throws IllegalArgumentException if the text is not a valid line
   */
  public static Line parse(String text) {
    String[] words = text.split(" ", -1);
    Line line = of(words[0]);
    for (int i = 1; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "expected name=value, was '" + words[i] + "' in the line '" + text + "'");
      }
      String value = words[i].substring(equals + 1);
      line =
          line.with(
              words[i].substring(0, equals), URLDecoder.decode(value, StandardCharsets.UTF_8));
    }
    return line;
  }

  /** Returns the value with the given name, which must be present. */
  public String text(String name) {
    String value = values.get(name);
    if (value == null) {
      throw new IllegalArgumentException("missing value " + name + " in the line '" + this + "'");
    }
    return value;
  }

  /** Returns a value as a 64-bit integer. */
  public long number(String name) {
    String value = text(name);
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "value " + name + " is not an integer in the line '" + this + "'", e);
    }
  }

  /** Returns a value as a 32-bit integer. */
  public int count(String name) {
    return Math.toIntExact(number(name));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(verb);
    values.forEach(
        (name, value) ->
            text.append(' ')
                .append(name)
                .append('=')
                .append(URLEncoder.encode(value, StandardCharsets.UTF_8)));
    return text.toString();
  }
}
