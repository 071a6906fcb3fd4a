package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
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
  void thePaddingFollowsWritesUndosAndRestores() throws IOException {
    store.followPadding(length -> length > 100 ? 1000 : 0);
    String large = "x".repeat(200);
    state.rows.put("grows", "");
    state.rows.put("grows", large);
    state.rows.put("shrinks", large);
    state.rows.put("shrinks", "");
    state.rows.put("goes", large);
    state.rows.remove("goes");
    state.rows.put(large, "");
    state.rows.put(large, "key");
    assertThat(store.padding()).isEqualTo(2000);

    store.begin(/* mayWrite= */ true);
    state.rows.clear();
    assertThat(store.padding()).isZero();
    store.undo();
    assertThat(store.padding()).isEqualTo(2000);

    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    store.snapshot().writeTo(bytes);
    store.restore(new ByteArrayInputStream(bytes.toByteArray()));
    assertThat(store.padding()).isEqualTo(2000);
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
