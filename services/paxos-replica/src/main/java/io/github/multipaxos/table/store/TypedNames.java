package io.github.multipaxos.table.store;

import java.util.List;
import java.util.stream.IntStream;

/** Finds the table, index, component or constant whose name a person has typed. */
final class TypedNames {
  private TypedNames() {}

  /**
   * Returns the position of a name, or -1. A present name wins over a stored one, which an export
   * shows. The letter case counts only if several names would match otherwise.
   */
  static int find(String typed, List<String> present, List<String> stored) {
    String name = typed.strip();
    if (present.contains(name)) {
      return present.indexOf(name);
    } else if (stored.contains(name)) {
      return stored.indexOf(name);
    }
    int[] similar =
        IntStream.range(0, present.size())
            .filter(i -> present.get(i).equalsIgnoreCase(name))
            .toArray();
    return similar.length == 1 ? similar[0] : -1;
  }
}
