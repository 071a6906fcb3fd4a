package io.github.multipaxos.table.store;

import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Uses a store once in each JVM, before an application can do so at the bottom of a recursion (rule
 * BD2). A class whose initializer overflows the stack stays unusable, also for a second run.
 */
final class Rehearsal {

  private record Row(
      List<String> list,
      Set<Long> set,
      Map<String, Double> map,
      Optional<BigDecimal> number,
      LocalDate day,
      ZonedDateTime time) {}

  private record State(Table<Long, Row> rows, Deadlines<Long> timers) {}

  private static volatile boolean isDone;

  private Rehearsal() {}

  /** Threads that arrive together each rehearse, which does no harm. */
  static void ensure() {
    if (isDone) {
      return;
    }
    Schema<Object> schema =
        StateExaminer.schemaOf(State.class, List.of(MigrationCursors.Tables.class), Rows::empty);
    Store<Object> store = new Store<>(schema);
    State state = (State) store.state();
    Index<Row, LocalDate> days = Index.of("days", LocalDate.class, Row::day);
    store.declareIndex(state.rows(), days, () -> 1);
    Row row =
        new Row(
            List.of("a", "€"),
            Set.of(1L, 2L),
            Map.of("a", 0.5, "b", 0.1),
            Optional.of(BigDecimal.TEN),
            LocalDate.EPOCH,
            Instant.EPOCH.atZone(ZoneOffset.UTC));
    state.rows().put(1L, row);
    state.rows().put(2L, StoredBytes.copying(1, () -> schema.type().detach(row)));
    state.rows().tailMap(1L).forEach((key, value) -> state.timers().schedule(key, 1));
    state.rows().remove(state.rows().by(days, LocalDate.EPOCH).firstKey().key());
    var unusedNatural = state.rows().descendingMap().comparator();
    var unusedOfRecords = state.rows().by(days).descendingMap().comparator();
    state.rows().clear();
    // The JVM reads a stack trace when it records an overflow in the linking of a lambda.
    var _ = Thread.currentThread().getStackTrace();
    isDone = true;
  }
}
