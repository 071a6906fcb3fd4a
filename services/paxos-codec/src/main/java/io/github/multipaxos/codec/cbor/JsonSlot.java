package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The place of a value in plain JSON. Every null is written, but only a declared one is read.
 *
 * @param shape the shape of the values that are not null
 * @param takesNull whether a null is read
 */
record JsonSlot(JsonShape shape, boolean takesNull) {

  @Nullable Object write(@Nullable Object value, JsonPath path) {
    Object tree = value == null ? null : shape.write(value, path);
    path.measure(tree);
    return tree;
  }

  @Nullable Object read(@Nullable Object tree, JsonPath path) {
    if (tree == null && !takesNull) {
      throw path.expected("a value, because it is not optional", null);
    }
    return tree == null ? null : shape.read(tree, path);
  }

  Map<String, Object> schema(PlainSchemas named) {
    Map<String, Object> schema = shape.schema(named);
    Object type = schema.get("type");
    if (!takesNull || type instanceof List) {
      return schema;
    } else if (type == null) {
      return JsonShape.object("anyOf", List.of(schema, Map.of("type", "null")));
    }
    schema.put("type", List.of(type, "null"));
    return schema;
  }
}
