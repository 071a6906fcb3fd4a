package io.github.multipaxos.codec.cbor;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A map. A map that is read has the same order on every node.
 *
 * @param key the type of the keys
 * @param value the type of the values
 * @param order the order in which the entries are stored
 * @param create returns an empty map of the declared type
 * @param isReadOnly whether a map that is read cannot be changed
 */
record MapType(
    Element key,
    Element value,
    KeyOrder order,
    Supplier<Map<@Nullable Object, @Nullable Object>> create,
    boolean isReadOnly)
    implements StoredType {

  /** Returns an array in which each key is followed by its value. */
  @Override
  public Object capture(Object map, ValuePath path) {
    order.requireRestorable(map, path);
    if (UnreadRows.suits(map, path)) {
      return UnreadRows.capture(((Map<?, ?>) map).entrySet());
    } else if (order.hidesEnumOrder(map, key, path)) {
      return capture(new TreeMap<Object, @Nullable Object>((Map<?, ?>) map), path);
    }
    @Nullable Object[] pairs = pairs((Map<?, ?>) map);
    for (int i = 0; i < pairs.length; i += 2) {
      pairs[i] = key.capture(pairs[i], path);
      pairs[i + 1] = value.capture(pairs[i + 1], path);
    }
    if (order.isSortedAtCapture(map, path)) {
      KeyOrder.sort(key, pairs, 2, path);
    }
    return pairs;
  }

  /** Returns each key followed by its value. A concurrent map may change its size meanwhile. */
  static @Nullable Object[] pairs(Map<?, ?> map) {
    @Nullable Object[] pairs = new Object[2 * map.size()];
    int size = 0;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      if (size == pairs.length) {
        pairs = Arrays.copyOf(pairs, 2 * size + 2);
      }
      pairs[size++] = entry.getKey();
      pairs[size++] = entry.getValue();
    }
    return size == pairs.length ? pairs : Arrays.copyOf(pairs, size);
  }

  @Override
  public void write(Object captured, CborWriter out) {
    Object[] pairs = (Object[]) captured;
    if (pairs.length == 1 && pairs[0] instanceof UnreadRows rows) {
      rows.write(key, value, order, out);
      return;
    }
    if (order.isSortedAtWrite(pairs.length / 2, out.path())) {
      pairs = pairs.clone(); // a sample is also written in its own order
    }
    byte[][] keys = order.start(key, pairs, 2, out);
    for (int i = 0; i < pairs.length; i += 2) {
      if (keys == null) {
        key.write(pairs[i], out);
      } else {
        out.writeEncoded(keys[i / 2]);
      }
      value.write(pairs[i + 1], out);
    }
    out.end();
  }

  @Override
  public Object read(CborReader in) {
    int count = in.startMap();
    Map<@Nullable Object, @Nullable Object> map = create.get();
    for (int i = 0; i < count; i++) {
      put(map, key.read(in), value.read(in), in.path());
    }
    in.end();
    if (order == KeyOrder.NATURAL_IN_ROW) {
      return Collections.unmodifiableNavigableMap((NavigableMap<?, ?>) map);
    }
    return isReadOnly ? Collections.unmodifiableMap(map) : map;
  }

  @Override
  public Object readBack(Object captured, ValuePath path) {
    Object[] pairs = (Object[]) captured;
    Map<@Nullable Object, @Nullable Object> map = create.get();
    for (int i = 0; i < pairs.length; i += 2) {
      put(map, key.readBack(pairs[i], path), value.readBack(pairs[i + 1], path), path);
    }
    return map;
  }

  private void put(
      Map<@Nullable Object, @Nullable Object> map,
      @Nullable Object readKey,
      @Nullable Object readValue,
      ValuePath path) {
    int before = map.size();
    order.add(
        () -> {
          map.put(readKey, readValue);
          return map.size() > before;
        },
        path);
  }

  @Override
  public Object adopt(Object live, @Nullable Object previous) {
    Map<?, ?> given = (Map<?, ?>) live;
    return KeyOrder.isAdopted(live)
        ? new Adopted.OfMap(given, KeyOrder.inDefinedOrder(key, given.keySet()))
        : live;
  }

  @Override
  public String sets() {
    String parts = key.type().sets() + "=" + value.type().sets();
    return parts.length() == 1 ? "" : "{" + parts + "}";
  }

  @Override
  public Object empty() {
    if (order == KeyOrder.NATURAL_IN_ROW) {
      return Collections.emptyNavigableMap();
    }
    return isReadOnly ? Map.of() : create.get();
  }

  @Override
  public String form() {
    return TypeNames.form(
        order == KeyOrder.NATURAL_IN_ROW ? "SortedMap" : "Map", key.type(), value.type());
  }

  @Override
  public String describe(TypeNames names) {
    return names.keyed(names.map(key, value), key, KeyOrder.isSorted(create.get()));
  }

  @Override
  public boolean visitParts(Object map, Parts parts) {
    for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
      if (!parts.visit(null, key.type(), entry.getKey())
          || !parts.visit(entry, value.type(), entry.getValue())) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean losesOrder(Object map) {
    return (order == KeyOrder.ENCODED && KeyOrder.isLost(map, create.get()))
        || (order != KeyOrder.NATURAL
            && (CacheMaps.evicts(map) || CacheMaps.willMoveKeys((Map<?, ?>) map)));
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return new JsonMap(this, shapes.of(key), shapes.of(value));
  }
}
