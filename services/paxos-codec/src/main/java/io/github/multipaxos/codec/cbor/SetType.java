package io.github.multipaxos.codec.cbor;

import java.util.Collections;
import java.util.NavigableSet;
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
    if (UnreadRows.suits(value, path)) {
      return UnreadRows.capture((Set<?>) value);
    } else if (order.hidesEnumOrder(value, element, path)) {
      return capture(new TreeSet<Object>((Set<?>) value), path);
    }
    @Nullable Object[] elements = ListType.captureAll(element, (Set<?>) value, path);
    if (order.isSortedAtCapture(value, path)) {
      KeyOrder.sort(element, elements, 1, path);
    }
    return elements;
  }

  @Override
  public void write(Object captured, CborWriter out) {
    Object[] elements = (Object[]) captured;
    if (elements.length == 1 && elements[0] instanceof UnreadRows rows) {
      rows.write(element, null, order, out);
      return;
    } else if (order.isSortedAtWrite(elements.length, out.path())) {
      elements = elements.clone(); // a sample is also written in its own order
    }
    byte[][] encoded = order.start(element, elements, 1, out);
    for (int i = 0; i < elements.length; i++) {
      if (encoded == null) {
        element.write(elements[i], out);
      } else {
        out.writeEncoded(encoded[i]);
      }
    }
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
    if (order == KeyOrder.NATURAL_IN_ROW) {
      return Collections.unmodifiableNavigableSet((NavigableSet<?>) set);
    }
    return isReadOnly ? Collections.unmodifiableSet(set) : set;
  }

  @Override
  public Object readBack(Object captured, ValuePath path) {
    Set<@Nullable Object> set = create.get();
    for (Object stored : (Object[]) captured) {
      Object each = element.readBack(stored, path);
      order.add(() -> set.add(each), path);
    }
    return set;
  }

  @Override
  public Object adopt(Object value, @Nullable Object previous) {
    return KeyOrder.isAdopted(value)
        ? new Adopted.OfSet(value, KeyOrder.inDefinedOrder(element, (Set<?>) value))
        : value;
  }

  @Override
  public String sets() {
    return "set[" + element.type().sets() + "]";
  }

  @Override
  public Object empty() {
    if (order == KeyOrder.NATURAL_IN_ROW) {
      return Collections.emptyNavigableSet();
    }
    return isReadOnly ? Set.of() : create.get();
  }

  @Override
  public String form() {
    return TypeNames.form(order == KeyOrder.NATURAL_IN_ROW ? "SortedSet" : "Set", element.type());
  }

  @Override
  public String describe(TypeNames names) {
    return names.keyed(names.list(element), element, KeyOrder.isSorted(create.get()));
  }

  @Override
  public boolean visitParts(Object value, Parts parts) {
    return ListType.visitAll(element, (Set<?>) value, parts);
  }

  @Override
  public boolean losesOrder(Object value) {
    return (order == KeyOrder.ENCODED && KeyOrder.isLost(value, create.get()))
        || (order != KeyOrder.NATURAL && CacheMaps.isSetOfOne((Set<?>) value));
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return JsonArray.of(this, shapes);
  }
}
