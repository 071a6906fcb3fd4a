package io.github.multipaxos.table.store;

/** A table, a cell or some deadlines. */
interface Component extends Versioned {

  Place place();

  static Component at(Place place, RowFormat.Kind kind) {
    return switch (kind) {
      case TABLE -> new TableView<>(place);
      case CELL -> new CellView<>(place);
      case DEADLINES -> new DeadlinesView<>(place);
    };
  }
}
