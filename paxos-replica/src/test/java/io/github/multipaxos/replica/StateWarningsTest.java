package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.CborState;
import io.github.multipaxos.replica.run.StateWarnings;
import io.github.multipaxos.table.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StateWarningsTest {
  record Card(String number) {
    @Override
    public String number() {
      return "****" + number.substring(4);
    }
  }

  record State(Map<String, long[]> byId, Map<String, long[]> byName, List<Card> cards) {}

  private static List<String> logOf(long[] one, long[] other, Card... cards) {
    CborState<State> type = CborState.of(State.class);
    State state = new State(Map.of("1", one), Map.of("ann", other), List.of(cards));
    List<String> log = new ArrayList<>();
    StateWarnings warnings = new StateWarnings(log::add);
    warnings.checkLive(type, state);
    warnings.checkLive(type, state);
    assertThat(warnings.all()).hasSameSizeAs(log);
    assertThat(StateWarnings.hazardIn(type, state)).as("what fails a TestCluster").isEmpty();
    return log;
  }

  @Test
  void warnsOfOneArrayInTwoMapsUnlessItIsEmpty() {
    long[] count = {1};
    long[] empty = {};

    assertThat(logOf(count, count))
        .singleElement()
        .asString()
        .contains("State.byName[*] is the same object");
    assertThat(logOf(count, count.clone())).isEmpty();
    assertThat(logOf(empty, empty)).isEmpty();
  }

  @Test
  void warnsOfAnAccessorThatMasks() {
    assertThat(logOf(new long[1], new long[1], new Card("12345678")))
        .singleElement()
        .asString()
        .contains("Card.number()");
  }

  record Wallet(Cell<Card> card) {}

  static class Wallets extends TableMachine<Wallet, String, Integer> {
    @Override
    public Integer apply(String number, Moment at) {
      state().card().set(new Card(number));
      return 0;
    }
  }

  @Test
  void theStatusShowsWhatARowHasLost() {
    try (var cluster = new Replicas(1, id -> new Wallets())) {
      cluster.propose("12345678");

      assertThat(cluster.warnings(1))
          .anyMatch(it -> it.startsWith("UNSAFE_STATE the accessor Card.number()"));
    }
  }
}
