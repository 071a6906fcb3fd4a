package io.github.multipaxos.node.state.names;

import io.github.multipaxos.node.state.names.TypeGaps.Gap;
import io.github.multipaxos.node.state.names.TypeGaps.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the keys and indexes that sort the same rows in another way (rules BD10 and RL1). */
final class OrderGaps {

  private static final String NEW_TABLE = "move the rows to a new table" + TypeGaps.BY_MIGRATION;

  private static final String NEW_INDEX =
      "declare the changed index under another name. If commands read the old index or it is"
          + " unique, keep it too, and switch to the new one with a command version";

  private final TypeGraph writer;
  private final TypeGraph reader;
  private final List<Gap> gaps = new ArrayList<>();

  private OrderGaps(TypeGraph writer, TypeGraph reader) {
    this.writer = writer;
    this.reader = reader;
  }

  static List<Gap> between(TypeGraph writer, TypeGraph reader) {
    OrderGaps search = new OrderGaps(writer, reader);
    writer.orders().forEach(search::compareKey);
    writer.kinds().forEach(search::compareKind);
    return search.gaps;
  }

  /** Returns the names in their order, without those that the other release lacks. */
  static List<String> common(Map<Integer, String> own, Map<Integer, String> other) {
    return own.values().stream().filter(other::containsValue).toList();
  }

  /**
   * A new component of a key has the same default value in all stored rows, so it may be anywhere.
   */
  private void compareKey(String key, Map<Integer, String> written) {
    Map<Integer, String> read = reader.orders().getOrDefault(key, Map.of());
    compareOrder(key, common(written, read), common(read, written));
  }

  private void compareKind(String path, String written) {
    String read = reader.kinds().get(path);
    if (read == null) {
      return;
    } else if (!read.equals(written)) {
      add(path, " as " + read + " where it was " + written, "keep its type");
      return;
    }
    Map<Integer, String> from = writer.indexOrders().getOrDefault(path, Map.of());
    Map<Integer, String> to = reader.indexOrders().getOrDefault(path, Map.of());
    if (read.equals("enum")) {
      compareOrder(path, common(from, to), common(to, from));
    } else if (!from.equals(to)) { // The function of an index fills every component.
      add(
          path,
          " with the components " + to.values(),
          "keep the components " + from.values() + ", with @StoredName on any that is renamed");
    }
  }

  private void compareOrder(String path, List<String> written, List<String> read) {
    if (!written.equals(read)) {
      add(path, " in the order " + read, "keep the order " + written);
    }
  }

  private void add(String path, String change, String keep) {
    boolean isIndex = path.contains("[");
    gaps.add(
        new Gap(
            Kind.MISREAD,
            TypeGraph.use(writer.root(), ""), // every snapshot uses its root
            (isIndex ? "the index " : "the key ")
                + path
                + change
                + ", which sorts the rows differently",
            keep + ", or " + (isIndex ? NEW_INDEX : NEW_TABLE)));
  }
}
