package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import org.junit.jupiter.api.Test;

/** Live rows take the heap that they take after a restore (rule BD5). */
class RestoredSizeTest {

  record Key(String text, int number) {}

  record State(Table<String, String> rows, Table<Key, Long> parts, Deadlines<String> timers) {}

  private static final Index<String, Integer> LENGTH =
      Index.of("length", Integer.class, String::length);

  private final Store<State> store = new Store<>(Store.<State>schemaOf(State.class));
  private final State state = store.state();

  @Test
  void aRowSharesItsKeyOnlyWithItsTimerAndItsIndexes() {
    store.declareIndex(state.rows, LENGTH, () -> 1);
    String text = "order";

    state.rows.put(text, "");
    state.timers.schedule(text, 1);
    state.parts.put(new Key(text, 1), 1L);

    assertThat(state.rows.firstKey()).isEqualTo(text).isNotSameAs(text);
    assertThat(state.parts.firstKey().text).isEqualTo(text).isNotSameAs(text);
    assertThat(store.nextTimer().key()).isNotSameAs(text).isSameAs(store.firstKeyOf(state.timers));
    assertThat(state.rows.by(LENGTH).firstKey().key()).isSameAs(state.rows.firstKey());
  }

  @Test
  void aCallBelowLevel15KeepsTheRecordThatItHasPut() {
    Key key = new Key("order", 1);
    store.followLevel(() -> false);

    store.begin(/* mayWrite= */ true);
    state.parts.put(key, 1L);
    store.commit();

    assertThat(state.parts.firstKey()).isSameAs(key);
  }
}
