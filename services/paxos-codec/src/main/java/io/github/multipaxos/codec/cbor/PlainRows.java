package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Splits one stored state into the rows of {@link CborView#readRows}, and keeps none of them. */
final class PlainRows {

  private final TypeGraph types;
  private final PlainValues values;
  private final boolean hasTables;
  private final CborReader in;
  private final Consumer<Map<String, @Nullable Object>> rows;

  PlainRows(
      TypeGraph types,
      boolean hasTables,
      CborReader in,
      Consumer<Map<String, @Nullable Object>> rows) {
    this.types = types;
    this.values = new PlainValues(types);
    this.hasTables = hasTables;
    this.in = in;
    this.rows = rows;
  }

  void readState() {
    variant("", types.type(types.root()));
  }

  private void variant(String path, @Nullable Composite type) {
    String name = PlainValues.startVariant(in);
    if (!path.isEmpty() || (type != null && type.parts.size() > 1)) {
      value(within(path, PlainValues.TYPE), name);
    }
    String label = PlainValues.part(type, name);
    Composite content = types.type(label);
    if (content == null ? in.nextMajorType() == MajorType.MAP : content.kind.equals("record")) {
      components(path, content);
    } else {
      component(within(path, PlainValues.VALUE), label);
    }
    in.end();
  }

  private void components(String path, @Nullable Composite type) {
    Map<String, String> defaults = new LinkedHashMap<>(type == null ? Map.of() : type.defaults());
    for (int left = in.startMap(); left > 0; left--) {
      String name = in.readText();
      defaults.remove(name);
      component(within(path, PlainValues.escaped(name)), PlainValues.part(type, name));
    }
    in.end();
    defaults.forEach(
        (name, hex) ->
            value(
                within(path, PlainValues.escaped(name)),
                values.readDefault(PlainValues.part(type, name), hex, in.path())));
  }

  private void component(String path, String label) {
    Composite type = types.type(label);
    switch (in.peek() == MajorType.NULL ? "" : shapeOf(label, type)) {
      case "map" -> entries(path, type);
      case "list" -> elements(path, type);
      case "record" -> components(path, type);
      case "sealed" -> variant(path, type);
      default -> value(path, values.read(label, in));
    }
  }

  /** Returns how a component is split; an empty text if it is one row. */
  private String shapeOf(String label, @Nullable Composite type) {
    if (type == null) {
      int major = label.equals(TypeGraph.ANY) ? in.nextMajorType() : CborReader.OTHER;
      return major == MajorType.MAP ? "map" : major == MajorType.ARRAY ? "list" : "";
    }
    // A record in the state of a TableMachine is a cell, which is one row.
    return isCollection(type) || (!hasTables && hasCollection(label, new HashSet<>()))
        ? type.kind
        : "";
  }

  private static boolean isCollection(Composite type) {
    return type.kind.equals("map") || type.kind.equals("list");
  }

  private boolean hasCollection(String label, Set<String> seen) {
    Composite type = types.type(label);
    return type != null
        && seen.add(label)
        && (isCollection(type)
            || type.parts.values().stream().anyMatch(it -> hasCollection(it, seen)));
  }

  private void entries(String path, @Nullable Composite type) {
    String keyLabel = PlainValues.part(type, "element");
    String valueLabel = PlainValues.part(type, "value");
    int count = in.startMap();
    for (int i = 0; i < count; i++) {
      Map<String, @Nullable Object> row = row(path);
      row.put("key", values.read(keyLabel, in));
      row.put("value", values.read(valueLabel, in));
      rows.accept(row);
    }
    in.end();
    if (count == 0) {
      value(path, Map.of());
    }
  }

  private void elements(String path, @Nullable Composite type) {
    String label = PlainValues.part(type, "element");
    int count = in.startArray();
    for (int i = 0; i < count; i++) {
      Map<String, @Nullable Object> row = row(path);
      row.put("index", i);
      row.put("value", values.read(label, in));
      rows.accept(row);
    }
    in.end();
    if (count == 0) {
      value(path, List.of());
    }
  }

  private void value(String path, @Nullable Object value) {
    Map<String, @Nullable Object> row = row(path);
    row.put("value", value);
    rows.accept(row);
  }

  private static Map<String, @Nullable Object> row(String path) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("table", path);
    return row;
  }

  private static String within(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }
}
