package io.github.multipaxos.table.format;

import io.github.multipaxos.failure.Codes;
import io.github.multipaxos.table.index.Index;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** An {@link Index} as the application has declared it. */
public final class DeclaredIndex<V, I> implements Index<V, I> {

  final IndexRule rule;

  private DeclaredIndex(IndexRule rule) {
    this.rule = rule;
  }

  @SuppressWarnings("unchecked") // the function gets only the values of its table
  public static <V, I> Index<V, I> of(
      String name, Class<I> type, Function<V, ? extends @Nullable I> function) {
    Objects.requireNonNull(name, "an index needs a name, which is null");
    Objects.requireNonNull(type, "an index needs a type, which is null");
    Objects.requireNonNull(function, "an index needs a function, which is null");
    if (!Codes.FORM.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' cannot name an index; use 1 to 64 ASCII letters, digits, '_', '.' and '-'");
    }
    return new DeclaredIndex<>(
        new IndexRule(name, type, (Function<Object, @Nullable Object>) function, null));
  }

  @Override
  public Index<V, I> unique() {
    return uniqueWhen(version -> true);
  }

  @Override
  public Index<V, I> uniqueWhen(IntPredicate versions) {
    Objects.requireNonNull(versions, "uniqueWhen(…) needs a condition, which is null");
    return new DeclaredIndex<>(new IndexRule(rule.name(), rule.type(), rule.function(), versions));
  }

  @Override
  public String toString() {
    return rule.name();
  }
}
