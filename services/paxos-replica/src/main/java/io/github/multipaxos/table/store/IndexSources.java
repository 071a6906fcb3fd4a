package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.PlainFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an index of rows with secrets has only what those rows show (rule SV13). Nobody
 * can tell what a function reads. But if each part of its result has equalled the same shown
 * component in every row, the index is one over those components. Thread-safe.
 */
final class IndexSources {

  private final Keys values;
  private final List<Function<Object, @Nullable Object>> shown;

  /**
   * For each part of the indexed value, and last for the whole, a bit for each shown component that
   * it always equals.
   */
  private final AtomicLongArray sources;

  IndexSources(PlainFormat rows, Keys values) {
    this.values = values;
    this.shown = rows.shownComponents().stream().limit(Long.SIZE - 1).toList();
    this.sources = new AtomicLongArray(values.partCount() + 1);
    for (int part = 0; part < sources.length(); part++) {
      sources.set(part, (1L << shown.size()) - 1);
    }
  }

  /** Notes the result of the function, which is null for no entry, before the index changes. */
  void note(Object row, @Nullable Object indexed) {
    try {
      for (int part = 0; part < values.partCount(); part++) {
        note(row, part, indexed == null ? null : values.partOf(indexed, part));
      }
      note(row, values.partCount(), indexed);
    } catch (RuntimeException e) {
      noteFailure(); // An accessor that throws here must not decide the outcome of a command.
    }
  }

  private void note(Object row, int part, @Nullable Object value) {
    for (long left = sources.get(part); left != 0; left &= left - 1) {
      int component = Long.numberOfTrailingZeros(left);
      Object own = shown.get(component).apply(row);
      if (value == null ? own != null : !value.equals(own)) {
        sources.accumulateAndGet(part, ~(1L << component), (bits, kept) -> bits & kept);
      }
    }
  }

  /** Notes that a row has no entry because the function has thrown, perhaps for its secret. */
  void noteFailure() {
    sources.set(0, 0);
    sources.set(values.partCount(), 0);
  }

  /** Returns whether all entries that the index has ever had are made of shown components. */
  boolean areShown() {
    return sources.get(values.partCount()) != 0
        || (values.partCount() > 0
            && IntStream.range(0, values.partCount()).allMatch(part -> sources.get(part) != 0));
  }
}
