package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.failure.Overflows;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the values of one class through their {@link Converter}. Thread-safe. */
final class ConverterCopies {

  private final Conversion<?> converter;
  private final List<Field> fields;
  private final boolean isOutermost;

  ConverterCopies(Class<?> type, Conversion<?> converter, boolean isOutermost) {
    this.isOutermost = isOutermost;
    this.converter = converter;
    this.fields = fieldsOf(type).stream().filter(Field::trySetAccessible).toList();
  }

  /** Returns a copy, or the value itself if the converter would not give an equal one. */
  Object of(Object value, UnaryOperator<Object> copyOfStored) {
    try {
      Object copy = converter.copy(value, copyOfStored);
      return copy != null && value.getClass().isInstance(copy) && !hasLost(value, copy)
          ? copy
          : value;
    } catch (RuntimeException | IllegalAccessException e) {
      Overflows.passOn(e);
      if (e instanceof Copies.TooDeep cycle && !isOutermost) {
        throw cycle;
      }
      return value; // so no state has it; a result that cannot be encoded must not stop the node
    }
  }

  /** Returns whether the fields show that a converter does not store all of a value. */
  private boolean hasLost(Object value, Object copy) throws IllegalAccessException {
    for (Field field : fields) {
      if (!outline(field.get(value)).equals(outline(field.get(copy)))) {
        return true;
      }
    }
    return false;
  }

  /** Returns what a part has in common with its copy, even if it has no {@code equals}. */
  private static Object outline(@Nullable Object part) {
    if (part instanceof Collection<?> values) {
      return values.size();
    } else if (part instanceof Map<?, ?> map) {
      return map.size();
    } else if (part == null) {
      return Optional.empty();
    }
    ScalarType<?> scalar = ScalarTypes.of(part.getClass());
    return part instanceof Enum || (scalar != null && scalar.isImmutable()) ? part : Object.class;
  }

  static List<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(it -> Stream.of(it.getDeclaredFields()))
        .filter(it -> !Modifier.isStatic(it.getModifiers()))
        .toList();
  }
}
