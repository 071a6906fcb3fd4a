package io.github.multipaxos.replica.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Real tables in a fake heap, which gives each large row 2 MiB (rule BD5). */
class FullProcessTest {

  record State(Table<Integer, String> rows) {}

  private static final long MIB = 1 << 20;

  private static final class PagedHeap implements HeapGauge.Heap {
    @Override
    public long maxBytes() {
      return 200 * MIB;
    }

    @Override
    public long workableBytes() {
      return maxBytes();
    }

    @Override
    public long usedBytes() {
      return maxBytes();
    }

    @Override
    public long survivingBytes() {
      return 0;
    }

    @Override
    public long collections() {
      return 0;
    }

    @Override
    public long paddingOf(long length) {
      return length > 1000 ? 2 * MIB - length : 0;
    }
  }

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

  @Test
  void largeRowsCountWithTheirPages() {
    Table<Integer, String> rows = store.state().rows();
    while (rows.size() < 100 && gauge.reachedDefaultLimit(true) == 0) {
      rows.put(rows.size(), "x".repeat(2000));
    }

    assertThat(rows).hasSize(85);
    assertThat(heap.warning().orElseThrow().toString()).contains("State.rows (85 rows, 170 MiB)");
  }
}
