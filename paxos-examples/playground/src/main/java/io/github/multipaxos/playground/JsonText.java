package io.github.multipaxos.playground;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes JSON. */
final class JsonText {

  private JsonText() {}

  static String object(String... members) {
    return "{" + String.join(",", members) + "}";
  }

  /** Returns a member whose value is a number, a truth value, or JSON already. */
  static String member(String name, Object value) {
    return '"' + name + "\":" + value;
  }

  static <T> String array(List<T> elements, Function<T, String> writer) {
    return elements.stream().map(writer).collect(Collectors.joining(",", "[", "]"));
  }

  static String text(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      if (letter == '"' || letter == '\\') {
        quoted.append('\\').append(letter);
      } else if (letter < ' ') {
        quoted.append("\\u00").append(Character.forDigit(letter >> 4, 16));
        quoted.append(Character.forDigit(letter & 15, 16));
      } else {
        quoted.append(letter);
      }
    }
    return quoted.append('"').toString();
  }
}
