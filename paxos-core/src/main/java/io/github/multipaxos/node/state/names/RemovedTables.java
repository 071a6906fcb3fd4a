package io.github.multipaxos.node.state.names;

import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what happens to the rows of a table that a release has removed (rule RL3). */
public final class RemovedTables {

  /** Begins the fact that a release gives up the rows of a table. The table's name follows. */
  public static final String DISCARD = TypeGraph.MEANING + "-discard";

  /** The tables are the first part of a state. */
  private static final String PART = "0 ";

  private RemovedTables() {}

  /** Returns the stored names of the tables that a release with this state discards. */
  public static Set<String> discardedBy(Set<String> state) {
    String start = PART + DISCARD + " ";
    return state.stream()
        .filter(it -> it.startsWith(start))
        .map(it -> it.substring(start.length()))
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Describes the rows that a restore has dropped, if it has dropped any.
   *
   * @param entries the number of entries in each removed component that is stored as a map
   * @param written the names of the state in the snapshot. A cell with a record is stored as a map
   *     too, and only these names tell it from a table
   */
  public static Optional<String> loss(Map<String, Integer> entries, Set<String> written) {
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    TypeGraph types =
        new TypeGraph(
            written.stream()
                .filter(it -> it.startsWith(PART))
                .map(it -> it.substring(PART.length()))
                .toList());
    List<String> tables = entries.keySet().stream().filter(it -> !isRecord(types, it)).toList();
    return tables.stream()
        .map(it -> describe(it, entries.getOrDefault(it, 0)))
        .reduce((one, other) -> one + " and " + other)
        .map(it -> "this release has removed " + it + ". " + remedy(tables));
  }

  private static String describe(String table, int rows) {
    return "the table " + table + " with " + rows + (rows == 1 ? " row" : " rows");
  }

  private static boolean isRecord(TypeGraph types, String component) {
    Composite root = types.type(types.root());
    return root != null
        && root.parts.values().stream()
            .map(types::type)
            .map(
                state -> state == null ? null : types.type(state.parts.getOrDefault(component, "")))
            .anyMatch(it -> it != null && it.kind.equals("record"));
  }

  private static String remedy(List<String> tables) {
    return "If a table was only renamed, give it its old name with @StoredName. Otherwise, to keep"
        + " the rows, start the previous release, let it delete them or move them with declareMigration(…), and run"
        + " 'paxos snapshot' on every member before you deploy this release. To give them up,"
        + " write @RemovedComponents(discard = {\""
        + String.join("\", \"", tables)
        + "\"}) on the state";
  }
}
