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

  /** Returns the content of an {@code Index}, whose class this package does not know. */
  public static IndexRule of(Object index) {
    Objects.requireNonNull(index, "the index is null; keep it in a static final field");
    return ((DeclaredIndex<?, ?>) index).rule;
  }
}
