package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How the values of one Java type look in plain JSON. {@link JsonSlot} deals with nulls. */
interface JsonShape {

  /** Returns the tree of a value. */
  Object write(Object value, JsonPath path);

  /** Returns the value of a tree, or throws a refusal of the path. */
  Object read(Object tree, JsonPath path);

  /** Returns a new, changeable JSON Schema. */
  Map<String, Object> schema(PlainSchemas named);

  /** Returns the tree of an example, or null if each would contain one that is being made. */
  @Nullable Object example(JsonExample making);

  /** Returns the names and shapes of all fields that an object of a fixed form can have. */
  default List<Map.Entry<String, JsonShape>> fields() {
    return List.of();
  }

  /** Returns how a value becomes the name of a field, if it is the key of a map. */
  default AsName asName() {
    return AsName.NEVER;
  }

  /** How a key of a map becomes the name of a field. */
  enum AsName {
    /** It does not, so the map is an array of entries. */
    NEVER,
    /** Its tree is a text. */
    TEXT,
    /** Its tree is an integer, which is written in decimal digits. */
    DIGITS
  }

  /** Returns a changeable object with these names and values, which alternate. */
  static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      object.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return object;
  }
}
