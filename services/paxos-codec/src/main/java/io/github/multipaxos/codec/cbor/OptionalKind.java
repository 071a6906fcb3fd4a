package io.github.multipaxos.codec.cbor;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The types of a component that may have no value. Only the value is stored, if there is one. */
enum OptionalKind {
  OBJECT(Optional.class),
  INT(OptionalInt.class),
  LONG(OptionalLong.class),
  DOUBLE(OptionalDouble.class);

  private final Class<?> type;

  OptionalKind(Class<?> type) {
    this.type = type;
  }

  /** Returns the kind of a class, or null if it is not an optional. */
  static @Nullable OptionalKind of(Class<?> type) {
    for (OptionalKind kind : values()) {
      if (kind.type == type) {
        return kind;
      }
    }
    return null;
  }

  /** Returns the stored form of the value of a component that is declared with this kind. */
  StoredType valueType(Declared declared, TypeResolver resolver, String place) {
    return switch (this) {
      case OBJECT ->
          declared.arguments().isEmpty()
              ? resolver.resolve(Object.class, place)
              : resolver.resolve(declared.arguments().get(0), place);
      case INT -> resolver.resolve(int.class, place);
      case LONG -> resolver.resolve(long.class, place);
      case DOUBLE -> resolver.resolve(double.class, place);
    };
  }

  Object empty() {
    return switch (this) {
      case OBJECT -> Optional.empty();
      case INT -> OptionalInt.empty();
      case LONG -> OptionalLong.empty();
      case DOUBLE -> OptionalDouble.empty();
    };
  }

  Object wrap(Object value) {
    return switch (this) {
      case OBJECT -> Optional.of(value);
      case INT -> OptionalInt.of((Integer) value);
      case LONG -> OptionalLong.of((Long) value);
      case DOUBLE -> OptionalDouble.of((Double) value);
    };
  }

  Object unwrap(Object present) {
    return switch (this) {
      case OBJECT -> ((Optional<?>) present).orElseThrow();
      case INT -> ((OptionalInt) present).orElseThrow();
      case LONG -> ((OptionalLong) present).orElseThrow();
      case DOUBLE -> ((OptionalDouble) present).orElseThrow();
    };
  }
}
