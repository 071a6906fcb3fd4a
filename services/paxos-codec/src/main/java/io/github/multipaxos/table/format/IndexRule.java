package io.github.multipaxos.table.format;

import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The content of an {@code Index}.
 *
 * @param uniqueness tells in which command versions the index is unique; null for none
 */
public record IndexRule(
    String name,
    Class<?> type,
    Function<Object, @Nullable Object> function,
    @Nullable IntPredicate uniqueness) {

  /** {@code Index} registers this, because a public method in its package would be API. */
  private static volatile @Nullable Function<Object, IndexRule> reader;

  public static void register(Function<Object, IndexRule> read) {
    reader = read;
  }

  /** Returns the content of an {@code Index}, whose class this package does not know. */
  public static IndexRule of(Object index) {
    Objects.requireNonNull(index, "the index is null; keep it in a static final field");
    return Objects.requireNonNull(reader).apply(index);
  }
}
