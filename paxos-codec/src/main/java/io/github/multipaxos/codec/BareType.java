package io.github.multipaxos.codec;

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
  @SuppressWarnings("NullAway") // null only where a null was given
  public Object read(CborReader in) {
    return ((Value<?>) holder.read(in)).value();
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
