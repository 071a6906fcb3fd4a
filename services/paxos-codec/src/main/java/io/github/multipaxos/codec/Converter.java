package io.github.multipaxos.codec;

import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.failure.Overflows;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores a type that {@link CborCodec} does not support as one that it supports:
 *
 * <pre>{@code
 * CborCodec.of(
 *     Payment.class,
 *     Converter.of(Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance));
 * }</pre>
 *
 * <p>A converter applies wherever exactly its type is declared, also within collections, and takes
 * precedence over the codec's own way to store that type. To store several values, convert to a
 * record.
 *
 * <p>Both functions must be thread-safe and give the same result on every node. The second must
 * accept everything that the first has ever returned.
 *
 * @param <T> the type of the application
 */
public final class Converter<T> {

  private final Class<T> type;
  private final Class<?> storedType;
  private final Function<Object, ?> toStored;
  private final Function<Object, ?> fromStored;

  private Converter(
      Class<T> type,
      Class<?> storedType,
      Function<Object, ?> toStored,
      Function<Object, ?> fromStored) {
    this.type = type;
    this.storedType = storedType;
    this.toStored = toStored;
    this.fromStored = fromStored;
  }

  /**
   * Creates a converter.
   *
   * @param type the class to convert, which must not be primitive
   * @param storedType a class that the codec supports, or that has a converter itself
   * @param toStored converts a value before it is written
   * @param fromStored converts it back after it was read
   */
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
    return new Converter<>(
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
        return convert(Converter.this::restore, stored.read(in), in.path());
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
        if (shapes.isMasking() && Secrets.areInClass(type)) {
          return JsonMasked.SECRET;
        }
        return new JsonConverted(
            "the converter of " + type.getSimpleName(),
            shapes.of(stored),
            (value, path) -> convert(toStored, value, path),
            (value, path) -> convert(Converter.this::restore, value, path));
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
}
