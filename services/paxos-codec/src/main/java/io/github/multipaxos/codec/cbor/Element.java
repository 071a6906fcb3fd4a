package io.github.multipaxos.codec.cbor;

import org.jspecify.annotations.Nullable;

/**
 * The place of a value that may be null: in a collection, in a component, or at the root.
 *
 * @param type the type of the values that are not null
 * @param nulls when the place takes a null
 */
record Element(StoredType type, Nulls nulls) {

  /** When a place takes a null. */
  enum Nulls {
    /** It is primitive. */
    NEVER,
    /** In results, events and states. */
    UNDECLARED,
    /** Also in commands. */
    DECLARED,
    /** As declared, but results, events and states store it, as they did before it was seen. */
    KOTLIN;

    static Nulls of(Declared type) {
      if (type.raw().isPrimitive()) {
        return NEVER;
      }
      return type.isNullable() || type.raw() == Void.class ? DECLARED : UNDECLARED;
    }
  }

  boolean isDeclared() {
    return nulls == Nulls.DECLARED || nulls == Nulls.KOTLIN;
  }

  /** Returns whether the place takes a null in this kind of value. */
  boolean takesNull(ValuePath path) {
    return isDeclared() || (nulls == Nulls.UNDECLARED && path.hasNulls());
  }

  @Nullable Object capture(@Nullable Object value, ValuePath path) {
    if (value != null) {
      return isShared(path) ? value : type.capture(value, path);
    } else if (!takesNull(path)) {
      throw path.error(
          "the collection contains null; leave out the element, or declare its type as "
              + ValuePath.NULLABLE);
    }
    path.onNull();
    return null;
  }

  void write(@Nullable Object captured, CborWriter out) {
    if (captured == null) {
      out.writeNull();
    } else {
      type.write(isShared(out.path()) ? type.capture(captured, out.path()) : captured, out);
    }
  }

  @Nullable Object readBack(@Nullable Object captured, ValuePath path) {
    path.checkHeap();
    if (captured == null || !isShared(path)) {
      return captured == null ? null : type.readBack(captured, path);
    }
    Object value = type.readBack(type.capture(captured, path), path);
    return value.equals(captured) ? captured : value;
  }

  /**
   * Returns whether values are captured only when they are written, which shortens the pause, and
   * copies nothing beyond a budget.
   */
  private boolean isShared(ValuePath path) {
    return path.hasBudget() || (path.isSharing() && type.isImmutable());
  }

  @Nullable Object read(CborReader in) {
    return takesNull(in.path()) && in.skipNull() ? null : type.read(in);
  }
}
