package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.StoredRows;
import io.github.multipaxos.table.format.Versioned;

/** A table, a cell or some deadlines. */
interface Component extends Versioned, StoredRows.Holder {

  Place place();

  @Override
  default StoredRows storedRows() {
    return place().version().rows();
  }

  static Component at(Place place, RowFormat.Kind kind) {
    return switch (kind) {
      case TABLE -> new TableView<>(place);
      case CELL -> new CellView<>(place);
      case DEADLINES -> new DeadlinesView<>(place);
    };
  }
}
