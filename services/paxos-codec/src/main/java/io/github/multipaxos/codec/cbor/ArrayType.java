package io.github.multipaxos.codec.cbor;

import java.lang.reflect.Array;
import java.util.Arrays;

/**
 * An array other than {@code byte[]}, stored like a list.
 *
 * @param component the class of the elements, which may be primitive
 * @param element the type of the elements
 */
record ArrayType(Class<?> component, Element element) implements StoredType {

  private static final int FIRST_LENGTH = 16;

  @Override
  public Object capture(Object value, ValuePath path) {
    path.useValue(value);
    return value instanceof Object[] objects
        ? ListType.captureAll(element, Arrays.asList(objects), path)
        : copy(value, Array.getLength(value));
  }

  @Override
  public void write(Object captured, CborWriter out) {
    int length = Array.getLength(captured);
    out.startArray(length);
    for (int i = 0; i < length; i++) {
      element.write(Array.get(captured, i), out);
    }
    out.end();
  }

  /** Reads into an array that grows with the elements, because the stored count may be damaged. */
  @Override
  public Object read(CborReader in) {
    int count = in.startArray();
    Object array = Array.newInstance(component, Math.min(count, FIRST_LENGTH));
    for (int i = 0; i < count; i++) {
      if (i == Array.getLength(array)) {
        array = copy(array, (int) Math.min(count, 2L * i));
      }
      Array.set(array, i, element.read(in));
    }
    in.end();
    return array;
  }

  private Object copy(Object array, int length) {
    Object copy = Array.newInstance(component, length);
    System.arraycopy(array, 0, copy, 0, Array.getLength(array));
    return copy;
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
    for (int i = 0; i < Array.getLength(value); i++) {
      if (!parts.visit(i, element.type(), Array.get(value, i))) {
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
