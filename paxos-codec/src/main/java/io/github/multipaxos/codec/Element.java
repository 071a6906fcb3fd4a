package io.github.multipaxos.codec;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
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
    DECLARED;

    /** Returns what the annotations of a place say. Any library's {@code Nullable} counts. */
    static Nulls of(Class<?> type, AnnotatedElement... places) {
      if (type.isPrimitive()) {
        return NEVER;
      }
      return Arrays.stream(places)
              .flatMap(it -> Arrays.stream(it.getAnnotations()))
              .anyMatch(it -> it.annotationType().getSimpleName().equals("Nullable"))
          ? DECLARED
          : UNDECLARED;
    }
  }

  boolean isDeclared() {
    return nulls == Nulls.DECLARED;
  }

  /** Returns whether the place takes a null in this kind of value. */
  boolean takesNull(ValuePath path) {
    return isDeclared() || (nulls == Nulls.UNDECLARED && path.hasNulls());
  }

  @Nullable Object capture(@Nullable Object value, ValuePath path) {
    if (value != null) {
      return type.capture(value, path);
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
      type.write(captured, out);
    }
  }

  @Nullable Object read(CborReader in) {
    return takesNull(in.path()) && in.skipNull() ? null : type.read(in);
  }
}
