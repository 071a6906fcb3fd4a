package io.github.multipaxos.replica.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real tables in a {@link PagedHeap} (rule BD5). */
class FullProcessTest {

  record State(Table<Integer, String> rows) {}

  private static final long MIB = 1 << 20;

  /** The process refers to its groups weakly. */
  private final List<TableWarnings> running = new ArrayList<>();

  private final ProcessHeap heap = new ProcessHeap(new PagedHeap(), () -> 0);
  private final Store<State> store = new Store<>(Store.<State>schemaOf(State.class));
  private final TableGauge gauge = run(store);

  private TableGauge run(Store<State> tables) {
    TableWarnings warnings = new TableWarnings(tables::sizes, () -> false);
    warnings.useHeap(heap);
    warnings.setRunning(true);
    running.add(warnings);
    return new TableGauge(tables, warnings);
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MAX_VALUE, MIB})
  void largeRowsCountWithTheirPages(long ownLimit) {
    Table<Integer, String> rows = store.state().rows();
    while (rows.size() < 100 && gauge.reachedHeapLimit(ownLimit) == 0) {
      rows.put(rows.size(), "x".repeat(2000));
    }

    assertThat(rows).hasSize(85);
    assertThat(heap.warning().orElseThrow().toString()).contains("State.rows (85 rows, 170 MiB)");
  }
}
