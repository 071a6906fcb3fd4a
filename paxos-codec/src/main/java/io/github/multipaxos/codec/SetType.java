package io.github.multipaxos.codec;

import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A set, stored as an array. A set that is read has the same order on every node.
 *
 * @param element the type of the elements
 * @param order the order in which the elements are stored
 * @param create returns an empty set of the declared type
 * @param isReadOnly whether a set that is read cannot be changed
 */
record SetType(
    Element element, KeyOrder order, Supplier<Set<@Nullable Object>> create, boolean isReadOnly)
    implements StoredType {

  @Override
  public Object capture(Object value, ValuePath path) {
    order.requireRestorable(value, path);
    return ListType.captureAll(element, (Set<?>) value, path);
  }

  @Override
  public void write(Object captured, CborWriter out) {
    Object[] elements = (Object[]) captured;
    if (order != KeyOrder.ENCODED) {
      ListType.writeAll(element, elements, out);
      return;
    }
    out.startArray(elements.length);
    Set<byte[]> sorted = new TreeSet<>(Arrays::compareUnsigned);
    for (Object each : elements) {
      CborWriter encoded = new CborWriter(out.path());
      element.write(each, encoded);
      if (!sorted.add(encoded.toByteArray())) {
        throw out.path().error("the set contains two elements with the same content");
      }
    }
    sorted.forEach(out::writeEncoded);
    out.end();
  }

  @Override
  public Object read(CborReader in) {
    int count = in.startArray();
    Set<@Nullable Object> set = create.get();
    for (int i = 0; i < count; i++) {
      Object each = element.read(in);
      order.add(() -> set.add(each), in.path());
    }
    in.end();
    return isReadOnly ? Collections.unmodifiableSet(set) : set;
  }

  @Override
  public Object empty() {
    return isReadOnly ? Set.of() : create.get();
  }

  @Override
  public String describe(TypeNames names) {
    return names.list(element);
  }
}
