package io.github.multipaxos.codec.cbor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Spliterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A list or a queue, stored as an array.
 *
 * @param element the type of the elements
 * @param create returns a value of the declared type with these elements
 */
record ListType(Element element, Function<List<@Nullable Object>, Object> create)
    implements StoredType {

  @Override
  public Object capture(Object value, ValuePath path) {
    if (value instanceof PriorityQueue || value instanceof PriorityBlockingQueue) {
      throw path.error(
          "a priority queue would be read as a plain queue; use a SortedSet, in a new component if there is data");
    } else if (path.order() == ValuePath.Order.DEFINED && isSpecialQueue(value)) {
      throw path.error(
          "the queue has a bound or adds at its head, which a restored one would not; begin with an"
              + " ArrayDeque, and check its size or call push() in apply()");
    }
    return captureAll(element, (Collection<?>) value, path);
  }

  @Override
  public boolean losesOrder(Object value) {
    return value instanceof Queue<?> queue
        && (isSpecialQueue(value) || !queue.spliterator().hasCharacteristics(Spliterator.ORDERED));
  }

  private static boolean isSpecialQueue(Object value) {
    return value instanceof BlockingQueue<?> queue
        ? queue.remainingCapacity() < Integer.MAX_VALUE - queue.size()
        : value.getClass().getName().equals("java.util.Collections$AsLIFOQueue");
  }

  /** Captures the elements in the order of the collection. */
  static @Nullable Object[] captureAll(Element element, Collection<?> values, ValuePath path) {
    @Nullable Object[] elements = values.toArray(new Object[0]);
    for (int i = 0; i < elements.length; i++) {
      elements[i] = element.capture(elements[i], path);
    }
    return elements;
  }

  @Override
  public void write(Object captured, CborWriter out) {
    writeAll(element, (Object[]) captured, out);
  }

  /** Writes captured elements as an array, in their order. */
  static void writeAll(Element element, @Nullable Object[] elements, CborWriter out) {
    out.startArray(elements.length);
    for (Object each : elements) {
      element.write(each, out);
    }
    out.end();
  }

  /**
   * Reads the elements into a list that grows with them. Nested arrays could otherwise claim the
   * remaining bytes again and again, each with a list of that size.
   */
  @Override
  public Object read(CborReader in) {
    int count = in.startArray();
    List<@Nullable Object> list = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      list.add(element.read(in));
    }
    in.end();
    return create(list, in.path());
  }

  @Override
  public Object readBack(Object captured, ValuePath path) {
    List<@Nullable Object> list = new ArrayList<>();
    for (Object each : (Object[]) captured) {
      list.add(element.readBack(each, path));
    }
    return create(list, path);
  }

  private Object create(List<@Nullable Object> elements, ValuePath path) {
    try {
      return create.apply(elements);
    } catch (NullPointerException e) {
      throw path.error("an ArrayDeque cannot have the stored null; declare a Deque", e);
    }
  }

  @Override
  public Object adopt(Object value, @Nullable Object previous) {
    return Views.formOf(value) == Views.Form.VALUE
        ? new Adopted.OfList((Collection<?>) value)
        : value;
  }

  @Override
  public String sets() {
    return element.type().sets().isEmpty() ? "" : "[" + element.type().sets() + "]";
  }

  @Override
  public Object empty() {
    return create.apply(List.of());
  }

  @Override
  public String form() {
    return TypeNames.form("List", element.type());
  }

  @Override
  public String describe(TypeNames names) {
    return names.list(element);
  }

  @Override
  public boolean visitParts(Object value, Parts parts) {
    return visitAll(element, (Collection<?>) value, parts);
  }

  static boolean visitAll(Element element, Collection<?> values, Parts parts) {
    int index = 0;
    for (Object each : values) {
      if (!parts.visit(index++, element.type(), each)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return JsonArray.of(this, shapes);
  }
}
