package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job that goes through a table, while a command removes the rows ahead of it (rule BD12). */
class ScanningJobTest {

  private static final long CHEAP_ROWS = 3000;

  enum Order {
    BEGIN,
    TAKE_LONG,
    ARCHIVE_THE_CHEAP_ROWS,
    FILL_THE_ARCHIVE,
    PURGE_A_PART_OF_THE_ARCHIVE
  }

  /** A row says how many nanoseconds it costs. */
  record State(
      Table<Long, Long> rows,
      Table<Long, Long> archive,
      Table<Long, Long> positions,
      Deadlines<Long> timers) {}

  static final class Scan extends TableMachine<State, Order, Integer> {
    private final LongConsumer spend;

    Scan(LongConsumer spend) {
      this.spend = spend;
      onDue(State::timers, this::step);
    }

    private void step(long job, Moment at) {
      Map.Entry<Long, Long> row = state().rows().higherEntry(state().positions().get(job));
      if (row != null) {
        spend.accept(row.getValue());
        state().positions().put(job, row.getKey());
        state().timers().schedule(job, at.timeMillis());
      }
    }

    @Override
    public Integer apply(Order order, Moment at) {
      switch (order) {
        case BEGIN -> {
          for (long key = 0; key < CHEAP_ROWS + 200; key++) {
            state().rows().put(key, key < CHEAP_ROWS ? 500_000L : 100_000_000L);
          }
          state().positions().put(1L, -1L);
          state().timers().schedule(1L, at.timeMillis());
        }
        case TAKE_LONG -> spend.accept(300_000_000L);
        case ARCHIVE_THE_CHEAP_ROWS -> {
          state().archive().putAll(state().rows().headMap(CHEAP_ROWS));
          state().rows().headMap(CHEAP_ROWS).clear();
        }
        case FILL_THE_ARCHIVE ->
            LongStream.range(0, 60_000).forEach(it -> state().archive().put(it, it));
        case PURGE_A_PART_OF_THE_ARCHIVE ->
            state().archive().headMap(state().archive().firstKey() + 500).clear();
      }
      return state().rows().size();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {600, 620, 640, 660, 680, 700, 720, 740})
  void aTurnDoesNotReachTheCostlyRowsBehindThoseOfItsTrial(int afterMillis) {
    try (var cluster = new DrivenReplicas(1, () -> new Scan(_ -> {}))) {
      Map<Long, Long> nanosByInstant = new HashMap<>();
      cluster.start(
          1,
          () ->
              new Scan(
                  nanos -> {
                    cluster.process(1).spend(nanos);
                    nanosByInstant.merge(cluster.driver.nanos(), nanos, Long::sum);
                  }));
      cluster.rest();
      cluster.propose(1, Order.BEGIN);
      cluster.driver.advance(Duration.ofMillis(afterMillis));

      var _ = cluster.replica(1).propose(Order.TAKE_LONG);
      cluster.driver.advance(Duration.ofMillis(1)); // The removal waits in a later slot.
      cluster.propose(1, Order.ARCHIVE_THE_CHEAP_ROWS);
      cluster.driver.advance(Duration.ofSeconds(3));

      // Work that begins at one instant of virtual time is done without a break.
      assertThat(nanosByInstant.values()).allMatch(it -> it < 1_000_000_000L);
      assertThat(positionIn(cluster)).isGreaterThan(CHEAP_ROWS);
    }
  }

  @Test
  void removalsFromAnotherTableDoNotSlowTheJob() {
    try (var cluster = new DrivenReplicas(1, () -> new Scan(_ -> {}))) {
      cluster.start(1, () -> new Scan(nanos -> cluster.process(1).spend(nanos)));
      cluster.rest();
      cluster.propose(1, Order.FILL_THE_ARCHIVE);
      cluster.propose(1, Order.BEGIN);

      for (int i = 0; i < 100; i++) {
        var _ = cluster.replica(1).propose(Order.PURGE_A_PART_OF_THE_ARCHIVE);
        cluster.driver.advance(Duration.ofMillis(20));
      }

      // Each step takes half a millisecond in its trial, and as long in its turn.
      assertThat(positionIn(cluster)).isGreaterThan(800);
    }
  }

  private static long positionIn(DrivenReplicas cluster) {
    return cluster
        .replica(1)
        .read(Consistency.LINEARIZABLE, it -> ((State) it).positions().get(1L))
        .join();
  }
}
