package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.DefaultValue;
import java.time.DateTimeException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A type without components, such as {@code int} or {@code Instant}. {@link ScalarTypes} has all of
 * them.
 *
 * @param type the class, never a primitive one
 * @param writer writes a value
 * @param reader reads what {@code writer} wrote
 * @param parser parses the text of a {@link DefaultValue}, or null if the type has no text form
 * @param copy returns a value that does not change with the given one; null if none can change
 */
record ScalarType<T>(
    Class<T> type,
    BiConsumer<CborWriter, T> writer,
    Function<CborReader, T> reader,
    @Nullable Function<String, T> parser,
    @Nullable UnaryOperator<T> copy)
    implements StoredType {

  @Override
  public Object capture(Object value, ValuePath path) {
    path.useValue(value);
    return copyOf(value);
  }

  Object copyOf(Object value) {
    T checked = type.cast(value);
    return copy == null ? checked : copy.apply(checked);
  }

  @Override
  public boolean isImmutable() {
    return copy == null;
  }

  @Override
  public void write(Object value, CborWriter out) {
    writer.accept(out, type.cast(value));
  }

  @Override
  public void encode(Object value, CborWriter out) {
    write(value, out);
  }

  @Override
  public Object read(CborReader in) {
    try {
      return reader.apply(in);
    } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
      throw in.path().error("not a valid " + type.getSimpleName()); // e may quote the value
    }
  }

  @Override
  public Object parse(String text) {
    if (parser == null) {
      return StoredType.super.parse(text);
    }
    try {
      return parser.apply(text);
    } catch (DateTimeException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "not a valid " + type.getSimpleName() + "; write it as its toString() does", e);
    }
  }

  @Override
  public String describe(TypeNames names) {
    return label();
  }

  String label() {
    return TypeNames.SCALAR + type.getSimpleName();
  }

  @Override
  public boolean isLeaf() {
    return true;
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return JsonScalar.of(type, shapes);
  }
}
