package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.DefaultValue;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** How the values of one Java type are stored. Implementations are immutable. */
interface StoredType {

  /**
   * Returns what {@link #write} needs of a value, which is not null. Later changes of the value do
   * not affect the result. A collection is captured as an {@code Object[]}.
   */
  Object capture(Object value, ValuePath path);

  /** Writes what {@link #capture} has returned. */
  void write(Object captured, CborWriter out);

  /** Writes a live value, which is not null, to a writer without a stream. */
  default void encode(Object value, CborWriter out) {
    write(capture(value, out.path()), out);
  }

  /** Reads a value of this type. */
  Object read(CborReader in);

  /**
   * Returns the value that a restore would make of what {@link #capture} has returned. A type with
   * parts reads them back one by one, so that the bytes of a whole state are never in the heap. An
   * immutable value that comes back equal is returned itself, for the same reason.
   */
  default Object readBack(Object captured, ValuePath path) {
    CborWriter out = new CborWriter(path);
    write(captured, out);
    Object value = read(new CborReader(ByteBuffer.wrap(out.finish()), path));
    return isImmutable() && value.equals(captured) ? captured : value;
  }

  /**
   * Returns a live value whose outermost collections can be changed, as those of a restored one
   * can. The value is returned itself if they already can.
   *
   * @param previous the value that it replaces, whose collections were treated so before
   */
  default Object adopt(Object value, @Nullable Object previous) {
    return value;
  }

  /** Returns which of the collections in a value, down to the next record, are sets. */
  default String sets() {
    return "";
  }

  /**
   * Returns the kinds of the collections in a value, down to the next record, as far as they decide
   * its meaning or its order. Empty if it has none.
   */
  default String form() {
    return "";
  }

  /** Receives the parts of a value. */
  interface Parts {

    /**
     * Receives one part, and returns whether to go on.
     *
     * @param step the {@link RecordField}, the index, or the {@code Map.Entry} of a value; null for
     *     a key, and for another form of the whole value
     */
    boolean visit(@Nullable Object step, StoredType type, @Nullable Object part);
  }

  /** Shows the parts of a live value, in their order. Returns false if that was stopped. */
  default boolean visitParts(Object value, Parts parts) {
    return true;
  }

  /** Returns whether the type shows that no value can change. */
  default boolean isImmutable() {
    return false;
  }

  /** Returns whether values have no parts, and are compared by {@code equals}. */
  default boolean isLeaf() {
    return false;
  }

  /** Returns whether a map or set would iterate or grow in another order on another replica. */
  default boolean losesOrder(Object value) {
    return false;
  }

  /** Adds what this type can read to the names, and returns its label. */
  default String describe(TypeNames names) {
    return TypeNames.ANY;
  }

  /**
   * Returns the value of a component in commands that are older than the component, or null if it
   * needs a {@link DefaultValue}.
   */
  default @Nullable Object empty() {
    return null;
  }

  /**
   * Parses the text of a {@link DefaultValue}.
   *
   * @throws IllegalArgumentException if the text is not a value of this type
   */
  default Object parse(String text) {
    throw new IllegalArgumentException("its type cannot have a default; declare it as Optional");
  }

  /** Returns how the values look in plain JSON. Only {@link JsonShapes#of} calls this. */
  default JsonShape json(JsonShapes shapes) {
    throw new IllegalStateException("a table is no value");
  }
}
