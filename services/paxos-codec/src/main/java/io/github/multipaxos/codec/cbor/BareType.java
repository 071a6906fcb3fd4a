package io.github.multipaxos.codec.cbor;

import org.jspecify.annotations.Nullable;

/**
 * A whole value that is no record, such as a {@code Boolean} or a {@code Map}. It is stored as the
 * only component of a record, so it has names like any other value and can become a record later.
 *
 * @param holder the stored form of {@link Value}
 */
record BareType(StoredType holder) implements StoredType {

  /** Its name and that of its component are stored. */
  record Value<T>(T value) {}

  @Override
  public Object capture(Object value, ValuePath path) {
    return holder.capture(new Value<>(value), path);
  }

  @Override
  public void write(Object captured, CborWriter out) {
    holder.write(captured, out);
  }

  @Override
  public Object read(CborReader in) {
    return valueIn(holder.read(in));
  }

  @Override
  public Object readBack(Object captured, ValuePath path) {
    return valueIn(holder.readBack(captured, path));
  }

  @Override
  public Object adopt(Object value, @Nullable Object previous) {
    return valueIn(
        holder.adopt(new Value<>(value), previous == null ? null : new Value<>(previous)));
  }

  @SuppressWarnings("NullAway") // null only where a null was given
  private static Object valueIn(Object holder) {
    return ((Value<?>) holder).value();
  }

  @Override
  public boolean visitParts(Object value, Parts parts) {
    return holder.visitParts(new Value<>(value), parts);
  }

  @Override
  public String describe(TypeNames names) {
    return holder.describe(names);
  }

  @Override
  public void encode(Object value, CborWriter out) {
    holder.encode(new Value<>(value), out);
  }
}
