package io.github.multipaxos.codec;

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

  /** Reads a value of this type. */
  Object read(CborReader in);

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
}
