package io.github.multipaxos.table.store;

import io.github.multipaxos.table.Cell;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A cell, which is a table with at most one row. */
final class CellView<V> implements Cell<V>, Component {

  private final Place place;

  CellView(Place place) {
    this.place = place;
  }

  @Override
  @SuppressWarnings("unchecked") // the format is that of V
  public Optional<V> get() {
    return Optional.ofNullable((V) place.get(Rows.CELL_KEY));
  }

  @Override
  public void set(V value) {
    place.put(Rows.CELL_KEY, value);
  }

  @Override
  public void clear() {
    place.replace(Rows.CELL_KEY, null);
  }

  @Override
  public Place place() {
    return place;
  }

  @Override
  public Object version() {
    return new CellView<>(place.version());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CellView<?> that
        && place.rows().size() == that.place.rows().size()
        && get().equals(that.get());
  }

  @Override
  public int hashCode() {
    return get().hashCode();
  }

  @Override
  public String toString() {
    return get().map(it -> "Cell[" + it + "]").orElse("Cell.empty");
  }
}
