package io.github.multipaxos.replica.capacity;

import io.github.multipaxos.table.store.EndedSessions;
import io.github.multipaxos.table.store.Store.Size;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells people what takes the room. No command can remove the rows of a hidden table, so those are
 * named by their purpose, and have their own remedy.
 *
 * @param sizes in descending order
 */
record LargestTables(List<Size> sizes) {

  private static final int NAMED_TABLES = 3;

  private static final String KEYS = "the idempotency keys";
  private static final String ENDS = "the failed calls of onSessionEnd()";
  private static final String MIGRATIONS = "the progress of migrations";

  /** The rows of these tables are no further keys. */
  private static final Set<String> PARTS_OF_KEYS =
      Set.of("paxos:expiring", "paxos:outcomes", "paxos:codes", "paxos:replies");

  static LargestTables of(List<Size> tables) {
    Map<String, Size> byName = new LinkedHashMap<>();
    for (Size it : tables) {
      int rows = PARTS_OF_KEYS.contains(it.place()) ? 0 : it.rows();
      byName.merge(
          nameOf(it.place()),
          new Size(nameOf(it.place()), rows, 0, it.heapBytes()),
          LargestTables::sum);
    }
    return new LargestTables(
        byName.values().stream()
            .filter(it -> it.heapBytes() > 0)
            .sorted(Comparator.comparingLong(Size::heapBytes).reversed())
            .toList());
  }

  private static String nameOf(String place) {
    return switch (place) {
      case "paxos:used", "paxos:keys" -> KEYS;
      case EndedSessions.NAME -> ENDS;
      case "paxos:migrations", "paxos:empty", "paxos:newer" -> MIGRATIONS;
      default -> PARTS_OF_KEYS.contains(place) ? KEYS : place;
    };
  }

  private static Size sum(Size one, Size other) {
    return new Size(one.place(), one.rows() + other.rows(), 0, one.heapBytes() + other.heapBytes());
  }

  long bytes() {
    return sizes.stream().mapToLong(Size::heapBytes).sum();
  }

  String names() {
    return sizes.stream()
        .limit(NAMED_TABLES)
        .map(it -> it.place() + " (" + it.rows() + " rows, " + (it.heapBytes() >> 20) + " MiB)")
        .collect(Collectors.joining(", "));
  }

  String remedy() {
    return switch (sizes.isEmpty() ? "" : sizes.get(0).place()) {
      case KEYS ->
          "shorten the retention of idempotency keys, which take the most room until they expire";
      case ENDS -> "repair onSessionEnd(), whose failed calls take the most room";
      case MIGRATIONS -> "let the migrations finish, whose progress takes the most room";
      default -> "remove rows";
    };
  }
}
