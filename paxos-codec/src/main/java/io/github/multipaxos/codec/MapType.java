package io.github.multipaxos.codec;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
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
    Map.Entry<?, ?>[] entries = ((Map<?, ?>) map).entrySet().toArray(new Map.Entry<?, ?>[0]);
    @Nullable Object[] pairs = new Object[2 * entries.length];
    for (int i = 0; i < entries.length; i++) {
      pairs[2 * i] = key.capture(entries[i].getKey(), path);
      pairs[2 * i + 1] = value.capture(entries[i].getValue(), path);
    }
    return pairs;
  }

  @Override
  public void write(Object captured, CborWriter out) {
    Object[] pairs = (Object[]) captured;
    out.startMap(pairs.length / 2);
    if (order == KeyOrder.ENCODED) {
      writeSorted(pairs, out);
    } else {
      for (int i = 0; i < pairs.length; i += 2) {
        key.write(pairs[i], out);
        value.write(pairs[i + 1], out);
      }
    }
    out.end();
  }

  private void writeSorted(Object[] pairs, CborWriter out) {
    Map<byte[], Object> sorted = new TreeMap<>(Arrays::compareUnsigned);
    for (int i = 0; i < pairs.length; i += 2) {
      CborWriter encoded = new CborWriter(out.path());
      key.write(pairs[i], encoded);
      sorted.put(encoded.toByteArray(), pairs[i + 1]);
      if (sorted.size() <= i / 2) {
        throw out.path().error("the map contains two keys with the same content");
      }
    }
    sorted.forEach(
        (encoded, each) -> {
          out.writeEncoded(encoded);
          value.write(each, out);
        });
  }

  @Override
  public Object read(CborReader in) {
    int count = in.startMap();
    Map<@Nullable Object, @Nullable Object> map = create.get();
    for (int i = 0; i < count; i++) {
      Object readKey = key.read(in);
      Object readValue = value.read(in);
      int before = map.size();
      order.add(
          () -> {
            map.put(readKey, readValue);
            return map.size() > before;
          },
          in.path());
    }
    in.end();
    return isReadOnly ? Collections.unmodifiableMap(map) : map;
  }

  @Override
  public Object empty() {
    return isReadOnly ? Map.of() : create.get();
  }

  @Override
  public String describe(TypeNames names) {
    return names.map(key, value);
  }
}
