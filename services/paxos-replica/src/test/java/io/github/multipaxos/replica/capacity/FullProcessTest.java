package io.github.multipaxos.replica.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.replica.keys.IdempotencyKeys;
import io.github.multipaxos.replica.simulation.ModelTrees;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.EndedSessions;
import io.github.multipaxos.table.store.KeyRows;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.Stores;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real tables in a {@link PagedHeap} (rule BD5). */
class FullProcessTest {

  record State(Table<Integer, String> rows) {}

  private static final long MIB = 1 << 20;

  /** The process refers to its groups weakly. */
  private final List<TableWarnings> running = new ArrayList<>();

  private long nanos;
  private final ProcessHeap heap = new ProcessHeap(new PagedHeap(), () -> nanos);
  private final Store<State> store = new Store<>(Store.<State>schemaOf(State.class));
  private final TableGauge gauge = run(store);

  private TableGauge run(Store<State> tables) {
    TableWarnings warnings = new TableWarnings(tables);
    warnings.useHeap(heap);
    warnings.setRunning(true);
    running.add(warnings);
    return new TableGauge(tables, warnings);
  }

  private static void putRows(Store<State> tables, int count) {
    IntStream.range(0, count).forEach(it -> tables.state().rows().put(it, "x".repeat(2000)));
  }

  @Test
  void theStatusNamesTheLargestTablesWellBeforeTheHeapIsFull() {
    putRows(store, 39);
    assertThat(heap.warning()).isEmpty();

    putRows(store, 40);

    assertThat(heap.warning().orElseThrow().toString())
        .contains("LARGE_STATE", "are State.rows (40 rows, 80 MiB). ", "remove rows", "raise -Xmx");
  }

  @Test
  void theKeysOfAnyGroupAreNamedWhenTheyFillTheHeap() {
    Store<State> other =
        new Store<>(
            Store.<State>schemaOf(State.class, IdempotencyKeys.TABLES, new Converter<?>[0]));
    run(other);
    KeyRows keys = other.keyRows();
    for (int i = 0; i < 40; i++) {
      keys.add(
          new UUID(0, i),
          1000,
          new KeyRows.Use(new byte[KeyRows.COMMAND_BYTES], "", new byte[2000]),
          0);
    }
    putRows(store, 1);
    nanos += 1_000_000_000;

    assertThat(heap.warning().orElseThrow().toString())
        .contains("are the idempotency keys (40 rows, 80 MiB), State.rows", "shorten the retention")
        .doesNotContain("remove rows");
    assertThat(gauge.remedy(/* isForHeap= */ true)).contains("retention of idempotency keys");
    assertThat(gauge.remedy(/* isForHeap= */ false)).isEqualTo("remove rows");
  }

  @Test
  void theIndexOfTheKeysFillsTheHeapOfTablesOnDisk() throws IOException {
    Store<State> onDisk =
        new Store<>(
            Store.<State>schemaOf(State.class, IdempotencyKeys.TABLES, new Converter<?>[0]));
    Stores.place(onDisk, new ModelTrees());
    TableGauge its = run(onDisk);
    var use = new KeyRows.Use(new byte[KeyRows.COMMAND_BYTES], "", null);
    putRows(onDisk, 100);
    putRows(store, 84);
    assertThat(gauge.reachedHeapLimit(Long.MAX_VALUE)).isZero();

    int keys = 0;
    for (; keys < 400_000 && its.reachedHeapLimit(Long.MAX_VALUE) == 0; keys++) {
      onDisk.keyRows().add(new UUID(keys, 0), 1000, use, 0);
    }

    assertThat(keys * 16L).isBetween(MIB, 3 * MIB);
    assertThat(running.getLast().all()).asString().contains("LARGE_STATE");
    Store<State> withoutKeys = new Store<>(Store.<State>schemaOf(State.class));
    Stores.place(withoutKeys, new ModelTrees());
    assertThat(run(withoutKeys).reachedHeapLimit(Long.MAX_VALUE)).isZero();
  }

  @Test
  void noHiddenTableShowsItsOwnNameOrAsksForARemoval() {
    List<Class<?>> hidden = new ArrayList<>(IdempotencyKeys.TABLES);
    hidden.add(EndedSessions.TABLES);
    List<Store.Size> all =
        new Store<>(Store.schemaOf(State.class, hidden, new Converter<?>[0])).sizes();

    assertThat(all)
        .filteredOn(it -> !it.place().equals("State.rows"))
        .hasSize(10)
        .allSatisfy(
            it -> {
              LargestTables one = LargestTables.of(List.of(new Store.Size(it.place(), 1, 0, MIB)));
              assertThat(one.names()).doesNotContain(it.place());
              assertThat(one.remedy()).doesNotContain("remove");
            });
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
