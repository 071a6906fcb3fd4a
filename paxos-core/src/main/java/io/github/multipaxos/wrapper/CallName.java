package io.github.multipaxos.wrapper;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the setting {@code fail-calls} names one transaction of one request (rule BD11).
 *
 * @param number counts the calls of the request, from 1
 */
public record CallName(CommandName request, int number) {

  private static final Pattern FORM =
      Pattern.compile("([1-9][0-9]{0,17}-\\p{XDigit}{16})-([1-9][0-9]{0,8})");

  /**
   * Parses names that are separated by commas or white space.
   *
   * @throws IllegalArgumentException if one is malformed
   */
  public static List<CallName> parseAll(String text) {
    List<CallName> names = new ArrayList<>();
    for (String word : text.split("[,\\s]+", -1)) {
      Matcher name = FORM.matcher(word);
      if (name.matches()) {
        names.add(
            new CallName(
                CommandName.parseAll(name.group(1)).get(0), Integer.parseInt(name.group(2))));
      } else if (!word.isEmpty()) {
        throw new IllegalArgumentException(
            "expected a slot, 16 hexadecimal digits and a number for each call, such as"
                + " 812-3f9c01d2a47be650-1; copy the value from the log");
      }
    }
    return List.copyOf(names);
  }

  @Override
  public String toString() {
    return request + "-" + number;
  }
}
