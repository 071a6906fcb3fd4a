package io.github.multipaxos.table.format;

import io.github.multipaxos.table.index.Index;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The content of an {@link Index}.
 *
 * @param uniqueness tells in which command versions the index is unique; null for none
 */
public record IndexRule(
    String name,
    Class<?> type,
    Function<Object, @Nullable Object> function,
    @Nullable IntPredicate uniqueness) {

  /** {@link Index} registers this, because a public method in its package would be API. */
  private static volatile @Nullable Function<Index<?, ?>, IndexRule> reader;

  public static void register(Function<Index<?, ?>, IndexRule> read) {
    reader = read;
  }

  public static IndexRule of(Index<?, ?> index) {
    Objects.requireNonNull(index, "the index is null; keep it in a static final field");
    return Objects.requireNonNull(reader).apply(index);
  }
}
