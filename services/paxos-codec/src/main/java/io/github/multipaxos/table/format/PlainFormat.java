package io.github.multipaxos.table.format;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows the rows of one component in the forms of {@code CborView}, but under their present names.
 * It shows the stored bytes, so it reveals nothing that an accessor has masked. It hides each
 * {@code Masked} component. Thread-safe.
 */
public interface PlainFormat {

  /**
   * Shows a key.
   *
   * @param meter gets the size of each part as it is read, and may throw to end the read. The sum
   *     is about the length of the JSON, or more, and the heap of the result is proportional to it.
   */
  @Nullable Object key(byte[] encoded, LongConsumer meter);

  /** Shows a value likewise. */
  @Nullable Object value(byte[] encoded, LongConsumer meter);

  /** Shows a decoded key as a {@link PlainType} does. */
  @Nullable Object plainKey(Object key, LongConsumer meter);

  /** Shows a decoded value likewise. */
  @Nullable Object plainValue(Object value, LongConsumer meter);

  /** Returns the paths to the parts of each plain key. They begin with {@code key}. */
  List<List<String>> keyColumns();

  /** Returns those of each plain value, which begin with {@code value}. */
  List<List<String>> valueColumns();

  /** Returns whether a value can have a {@code Masked} component. */
  boolean hasSecrets();

  /** Returns a reader for each component of a value that has no secret. It unwraps an optional. */
  List<Function<Object, @Nullable Object>> shownComponents();

  /** Returns whether each value is a record. */
  boolean hasRecords();

  /** Describes the type of the keys as in Java, with the components of a record. */
  String keyType();

  /** Describes the type of the values likewise. */
  String valueType();
}
