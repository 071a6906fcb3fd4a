package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.failure.Overflows;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A {@link Converter}, with what the codec needs of it. */
public final class Conversion<T> implements Converter<T> {

  private final Class<T> type;
  private final Class<?> storedType;
  private final Function<Object, ?> toStored;
  private final Function<Object, ?> fromStored;

  private Conversion(
      Class<T> type,
      Class<?> storedType,
      Function<Object, ?> toStored,
      Function<Object, ?> fromStored) {
    this.type = type;
    this.storedType = storedType;
    this.toStored = toStored;
    this.fromStored = fromStored;
  }

  @SuppressWarnings("unchecked") // the codec passes only values of the stored type
  public static <T, S> Converter<T> of(
      Class<T> type,
      Class<S> storedType,
      Function<? super T, ? extends S> toStored,
      Function<? super S, ? extends T> fromStored) {
    if (type.isPrimitive()) {
      throw new IllegalArgumentException(
          "the primitive type " + type + " cannot have a converter; wrap it in a class");
    }
    Objects.requireNonNull(toStored, "toStored");
    Objects.requireNonNull(fromStored, "fromStored");
    return new Conversion<>(
        type,
        Objects.requireNonNull(storedType, "storedType"),
        value -> toStored.apply(type.cast(value)),
        stored -> fromStored.apply((S) stored));
  }

  Class<T> type() {
    return type;
  }

  Class<?> storedType() {
    return storedType;
  }

  /** Returns a value as a restored state would have it, given a way to copy its stored form. */
  @Nullable Object copy(Object value, UnaryOperator<Object> copyStored) {
    return fromStored.apply(copyStored.apply(toStored.apply(value)));
  }

  /** Returns the stored form of the converted type, given that of {@link #storedType}. */
  StoredType around(StoredType stored) {
    return new StoredType() {
      @Override
      public Object capture(Object value, ValuePath path) {
        return stored.capture(convert(toStored, value, path), path);
      }

      @Override
      public void write(Object captured, CborWriter out) {
        stored.write(captured, out);
      }

      @Override
      public Object read(CborReader in) {
        return convert(Conversion.this::restore, stored.read(in), in.path());
      }

      @Override
      public boolean visitParts(Object value, Parts parts) {
        return parts.visit(null, stored, convert(toStored, value, new ValuePath("examine", type)));
      }

      @Override
      public String form() {
        return stored.form();
      }

      @Override
      public String describe(TypeNames names) {
        return names.isMasking() && Secrets.areInClass(type)
            ? names.secret()
            : stored.describe(names);
      }

      @Override
      public JsonShape json(JsonShapes shapes) {
        if (shapes.isForRows() && Secrets.areInClass(type)) {
          return JsonMasked.SECRET;
        }
        return new JsonConverted(
            "the converter of " + type.getSimpleName(),
            shapes.of(stored),
            (value, path) -> convert(toStored, value, path),
            (value, path) -> convert(Conversion.this::restore, value, path));
      }
    };
  }

  private Object restore(Object stored) {
    try {
      return fromStored.apply(stored);
    } catch (StackOverflowError first) {
      Overflows.passOn(first);
      try {
        return LargeStack.repeat(() -> fromStored.apply(stored), first);
      } catch (RuntimeException | Error e) {
        throw e;
      } catch (Throwable e) { // Kotlin throws checked ones too.
        throw new IllegalArgumentException(e);
      }
    }
  }

  private Object convert(Function<Object, ?> function, Object value, ValuePath path) {
    Object converted;
    try {
      converted = function.apply(value);
    } catch (RuntimeException | Error e) {
      path.rethrowIfFatal(e);
      throw path.error("the converter of " + type.getSimpleName() + " fails: " + e, e);
    }
    if (converted == null) {
      throw path.error("the converter of " + type.getSimpleName() + " returns null");
    }
    return converted;
  }

  /** Returns the implementation behind a converter. */
  static <T> Conversion<T> from(Converter<T> converter) {
    return (Conversion<T>) converter;
  }
}
