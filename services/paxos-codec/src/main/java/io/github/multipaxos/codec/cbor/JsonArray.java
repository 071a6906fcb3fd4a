package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A list, a queue, a set or an array in plain JSON.
 *
 * @param element the place of the elements
 * @param isSet whether no element may be there twice
 * @param create returns a value of the declared type with these elements
 */
record JsonArray(
    JsonSlot element, boolean isSet, BiFunction<List<@Nullable Object>, JsonPath, Object> create)
    implements JsonShape {

  static JsonShape of(ListType type, JsonShapes shapes) {
    return new JsonArray(
        shapes.of(type.element()),
        /* isSet= */ false,
        (elements, path) -> {
          try {
            return type.create().apply(elements);
          } catch (NullPointerException e) {
            throw path.refusal("this queue cannot have a null; leave it out");
          }
        });
  }

  static JsonShape of(ArrayType type, JsonShapes shapes) {
    return new JsonArray(
        shapes.of(type.element()),
        /* isSet= */ false,
        (elements, path) -> {
          Object array = Array.newInstance(type.component(), elements.size());
          for (int i = 0; i < elements.size(); i++) {
            Array.set(array, i, elements.get(i));
          }
          return array;
        });
  }

  static JsonShape of(SetType type, JsonShapes shapes) {
    return new JsonArray(
        shapes.of(type.element()),
        /* isSet= */ true,
        (elements, path) -> {
          Set<@Nullable Object> set = type.create().get();
          for (int i = 0; i < elements.size(); i++) {
            Object each = elements.get(i);
            requireNew(() -> set.add(each), "element", path.index(i));
          }
          return type.isReadOnly() ? Collections.unmodifiableSet(set) : set;
        });
  }

  /** Inserts into a set or a map, and refuses what it already has or cannot take. */
  static void requireNew(BooleanSupplier insertion, String what, JsonPath path) {
    boolean isNew;
    try {
      isNew = insertion.getAsBoolean();
    } catch (ClassCastException | NullPointerException e) {
      throw path.refusal("the " + what + " cannot be compared with others; leave it out");
    }
    if (!isNew) {
      throw path.refusal("the " + what + " equals an earlier one; send each only once");
    }
  }

  @Override
  public Object write(Object value, JsonPath path) {
    Object elements = value instanceof Collection<?> all ? all.toArray() : value;
    return path.array(
        Array.getLength(elements), i -> element.write(Array.get(elements, i), path.index(i)));
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (Object each : path.asArray(tree)) {
      elements.add(element.read(each, path.index(elements.size())));
    }
    return create.apply(elements, path);
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    Map<String, Object> schema = JsonShape.object("type", "array", "items", element.schema(named));
    if (isSet) {
      schema.put("uniqueItems", true);
    }
    return schema;
  }

  @Override
  public Object example(JsonExample making) {
    Object example = making.ofOptional(element.shape());
    return example == null ? List.of() : List.of(example);
  }
}
