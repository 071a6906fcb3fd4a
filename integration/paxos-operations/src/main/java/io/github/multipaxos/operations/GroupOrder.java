package io.github.multipaxos.operations;

import java.util.Comparator;

/** Orders the names of groups as people do: {@code orders-2} comes before {@code orders-10}. */
final class GroupOrder implements Comparator<String> {

  static final GroupOrder NATURAL = new GroupOrder();

  private GroupOrder() {}

  @Override
  public int compare(String one, String other) {
    int i = 0;
    while (i < one.length() && i < other.length()) {
      int digits = digitsAt(one, i);
      int otherDigits = digitsAt(other, i);
      if (digits > 0 && otherDigits > 0 && digits != otherDigits) {
        return digits - otherDigits;
      } else if (one.charAt(i) != other.charAt(i)) {
        return one.charAt(i) - other.charAt(i);
      }
      i++;
    }
    return one.length() - other.length();
  }

  private static int digitsAt(String name, int start) {
    int end = start;
    while (end < name.length() && name.charAt(end) >= '0' && name.charAt(end) <= '9') {
      end++;
    }
    return end - start;
  }
}
