package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A map in plain JSON. It is an object if its keys are strings or integers there, and otherwise an
 * array of objects with the fields {@code key} and {@code value}.
 *
 * @param type the stored form
 * @param key the place of the keys
 * @param value the place of the values
 */
record JsonMap(MapType type, JsonSlot key, JsonSlot value) implements JsonShape {

  private static final String KEY = "key";
  private static final String VALUE = "value";
  private static final List<String> ENTRY = List.of(KEY, VALUE);
  private static final Pattern DIGITS = Pattern.compile("^(0|-?[1-9][0-9]{0,999})$");

  private boolean isObject() {
    return !key.takesNull() && key.shape().asName() != AsName.NEVER;
  }

  @Override
  public Object write(Object live, JsonPath path) {
    Map<?, ?> map = (Map<?, ?>) live;
    Object object = isObject() ? writeObject(map, path) : null;
    if (object != null) {
      return object;
    }
    List<Map.Entry<?, ?>> entries = new ArrayList<>(map.entrySet());
    return path.array(entries.size(), i -> writeEntry(entries.get(i), path.index(i)));
  }

  private Object writeEntry(Map.Entry<?, ?> live, JsonPath at) {
    Map<String, @Nullable Object> entry = new LinkedHashMap<>();
    entry.put(KEY, key.write(live.getKey(), at.field(KEY)));
    entry.put(VALUE, value.write(live.getValue(), at.field(VALUE)));
    return entry;
  }

  /** Returns null if an object would lose an entry: a key is null, or two have one name. */
  private @Nullable Object writeObject(Map<?, ?> map, JsonPath path) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    for (Map.Entry<?, ?> each : map.entrySet()) {
      Object tree = key.write(each.getKey(), path);
      if (tree == null || object.containsKey(tree.toString())) {
        return null;
      }
      String name = tree.toString();
      Object live = each.getValue();
      Supplier<@Nullable Object> part = () -> value.write(live, path.key(name));
      object.put(name, path.isLazy ? part : part.get());
    }
    return object;
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    Map<@Nullable Object, @Nullable Object> map = type.create().get();
    if (isObject()) {
      for (Map.Entry<?, ?> each : path.asObject(tree).entrySet()) {
        String name = each.getKey().toString();
        JsonPath at = path.key(name);
        put(map, key.read(treeOf(name, at), at), value.read(each.getValue(), at), at);
      }
    } else {
      for (Object each : path.asArray(tree)) {
        JsonPath at = path.index(map.size());
        Map<?, ?> entry = at.asObject(each);
        at.requireOnly(entry, ENTRY);
        put(map, readField(entry, KEY, key, at), readField(entry, VALUE, value, at), at);
      }
    }
    return type.isReadOnly() ? Collections.unmodifiableMap(map) : map;
  }

  private Object treeOf(String name, JsonPath path) {
    if (key.shape().asName() == AsName.TEXT) {
      return name;
    } else if (!DIGITS.matcher(name).matches()) {
      throw path.refusal("the name is no integer; send one such as \"42\"");
    }
    return new BigInteger(name);
  }

  private static @Nullable Object readField(
      Map<?, ?> entry, String name, JsonSlot slot, JsonPath path) {
    if (!entry.containsKey(name)) {
      throw path.field(name).refusal("the field is missing; add it");
    }
    return slot.read(entry.get(name), path.field(name));
  }

  private static void put(
      Map<@Nullable Object, @Nullable Object> map,
      @Nullable Object key,
      @Nullable Object value,
      JsonPath path) {
    int before = map.size();
    JsonArray.requireNew(
        () -> {
          map.put(key, value);
          return map.size() > before;
        },
        KEY,
        path);
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    if (!isObject()) {
      Map<String, Object> fields =
          JsonShape.object(KEY, key.schema(named), VALUE, value.schema(named));
      return JsonShape.object("type", "array", "items", JsonRecord.schemaOf(fields, ENTRY, named));
    }
    Map<String, Object> schema =
        JsonShape.object("type", "object", "additionalProperties", value.schema(named));
    Map<String, Object> names =
        key.shape().asName() == AsName.TEXT
            ? key.schema(named)
            : JsonShape.object("type", "string", "pattern", DIGITS.pattern());
    if (!names.equals(Map.of("type", "string"))) {
      schema.put("propertyNames", names);
    }
    return schema;
  }

  @Override
  public Object example(JsonExample making) {
    Object oneKey = making.ofOptional(key.shape());
    Object oneValue = making.ofOptional(value.shape());
    if (oneKey == null || oneValue == null) {
      return isObject() ? Map.of() : List.of();
    }
    return isObject()
        ? Map.of(oneKey.toString(), oneValue)
        : List.of(JsonShape.object(KEY, oneKey, VALUE, oneValue));
  }
}
