package io.github.multipaxos.codec.cbor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Splits the plain JSON of a type into columns, which no value changes. Each is the path to a
 * field. A collection is one column, and so is a record within itself.
 */
final class JsonColumns {

  /** Each level of records could multiply the columns. */
  private static final int MAX_LEVELS = 4;

  private JsonColumns() {}

  static List<List<String>> of(String name, JsonShape shape) {
    return of(List.of(name), List.of(shape), List.of());
  }

  /** The variants of a sealed interface can give one field several shapes. */
  private static List<List<String>> of(
      List<String> path, List<JsonShape> shapes, List<JsonShape> outer) {
    Map<String, List<JsonShape>> fields = new LinkedHashMap<>();
    for (JsonShape shape : shapes) {
      if (shape.fields().isEmpty() || outer.contains(shape) || path.size() > MAX_LEVELS) {
        return List.of(path);
      }
      shape
          .fields()
          .forEach(
              it ->
                  fields.computeIfAbsent(it.getKey(), any -> new ArrayList<>()).add(it.getValue()));
    }
    List<List<String>> columns = new ArrayList<>();
    fields.forEach(
        (name, all) -> columns.addAll(of(joined(path, List.of(name)), all, joined(outer, shapes))));
    return List.copyOf(columns);
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
