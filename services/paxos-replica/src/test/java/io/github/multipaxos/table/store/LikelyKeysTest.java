package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.table.Table;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule ST16. */
class LikelyKeysTest {

  record State(Table<Long, Long> cents, Table<String, Long> counts) {}

  record Move(long from, long amount, String tag) {
    @Override
    public long amount() {
      throw new AssertionError("only the command itself may run its code");
    }
  }

  private final Random random = new Random(1);
  private final Store<State> store = new Store<>(Store.<State>schemaOf(State.class));
  private final Store<State> plain = new Store<>(Store.<State>schemaOf(State.class));
  private final LikelyKeys likely = store.newLikelyKeys();

  private static void apply(Move move, Store<State> to) {
    to.begin(/* mayWrite= */ true);
    State state = to.state();
    long cents = state.cents.merge(move.from, move.amount, Long::sum);
    if (move.tag != null) {
      state.counts.merge(move.tag, 1L, Long::sum);
    }
    if (cents % 97 == 0) {
      state.cents.remove(move.from);
    }
    if (cents % 89 == 0) {
      to.undo();
    } else {
      to.commit();
    }
  }

  private List<Object> nextGroup() {
    return Stream.<Object>generate(
            () ->
                new Move(
                    random.nextInt(300),
                    1000 + random.nextInt(1000),
                    random.nextInt(9) == 0 ? null : "tag " + random.nextInt(200)))
        .limit(16)
        .toList();
  }

  @Test
  void learnsWhichFieldsAreKeysAndChangesNoResult() {
    for (Store<State> it : List.of(store, plain)) {
      LongStream.range(0, 300).forEach(key -> it.state().cents.put(key, key));
    }

    for (int group = 0; group < 1200; group++) {
      List<Object> commands = nextGroup();
      likely.expect(commands);
      commands.forEach(it -> List.of(store, plain).forEach(to -> apply((Move) it, to)));
      assertThat(store.digest()).isEqualTo(plain.digest());
      var _ = group % 50 == 0 ? store.version() : null;
    }

    assertThat(store.state()).isEqualTo(plain.state());
    assertThat(likely.tablesOf(Move.class))
        .containsExactly(List.of("cents"), List.of(), List.of("counts"));
  }
}
