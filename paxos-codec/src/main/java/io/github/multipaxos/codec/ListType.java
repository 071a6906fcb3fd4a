package io.github.multipaxos.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Function;

/**
 * A list or a queue, stored as an array.
 *
 * @param element the type of the elements
 * @param create returns a value of the declared type with these elements
 */
record ListType(StoredType element, Function<List<Object>, Object> create) implements StoredType {

  @Override
  public Object capture(Object value, ValuePath path) {
    if (value instanceof PriorityQueue || value instanceof PriorityBlockingQueue) {
      throw path.error("a priority queue would be read as a plain queue; use a SortedSet");
    }
    return captureAll(element, (Collection<?>) value, path);
  }

  /** Captures the elements in the order of the collection. */
  static Object[] captureAll(StoredType element, Collection<?> values, ValuePath path) {
    Object[] elements = values.toArray(new Object[0]);
    for (int i = 0; i < elements.length; i++) {
      elements[i] = element.capture(checked(elements[i], path), path);
    }
    return elements;
  }

  @Override
  public void write(Object captured, CborWriter out) {
    writeAll(element, (Object[]) captured, out);
  }

  /** Writes captured elements as an array, in their order. */
  static void writeAll(StoredType element, Object[] elements, CborWriter out) {
    out.startArray(elements.length);
    for (Object each : elements) {
      element.write(each, out);
    }
    out.end();
  }

  /** Rejects a null element, because no collection that is read could contain it. */
  static Object checked(Object element, ValuePath path) {
    if (element == null) {
      throw path.error("the collection contains null; leave out the element");
    }
    return element;
  }

  /**
   * Reads the elements into a list that grows with them. Nested arrays could otherwise claim the
   * remaining bytes again and again, each with a list of that size.
   */
  @Override
  public Object read(CborReader in) {
    int count = in.startArray();
    List<Object> list = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      list.add(element.read(in));
    }
    in.end();
    return create.apply(list);
  }

  @Override
  public Object empty() {
    return create.apply(List.of());
  }

  @Override
  public String describe(TypeNames names) {
    return names.list(element);
  }
}
