package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.replica.run.StateWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateWarningsTest {
  record Card(String number) {
    @Override
    public String number() {
      return "****" + number.substring(4);
    }
  }

  record State(Map<String, long[]> byId, Map<String, long[]> byName, List<Card> cards) {}

  private static List<String> logOf(long[] one, long[] other) {
    CborState<State> type = CborState.of(State.class);
    State state = new State(Map.of("1", one), Map.of("ann", other), List.of());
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

  record Wallet(String pin, List<Card> cards) {
    @Override
    public String pin() {
      return "*".repeat(pin.length());
    }
  }

  static class Wallets extends RecordMachine<Wallet, String, Integer> {
    Wallets() {
      super(new Wallet("", List.of()));
    }

    @Override
    public Integer apply(String number, Moment at) {
      if (number.length() == 4) {
        setState(new Wallet(number, List.of()));
      } else {
        state().cards().add(new Card(number));
      }
      return 0;
    }
  }

  @ParameterizedTest
  @CsvSource({"12345678, Card.number()", "5678, Wallet.pin()"})
  void noSnapshotLosesWhatAnAccessorMasks(String secret, String accessor) {
    try (var cluster = new DrivenReplicas(1, Wallets::new)) {
      cluster.propose(1, secret);
      cluster.rest();

      assertThat(cluster.warnings(1, NodeWarning.SNAPSHOT_FAILED))
          .singleElement()
          .asString()
          .contains(accessor)
          .doesNotContain(secret);
      assertThatThrownBy(() -> cluster.node(1).snapshot().join()).hasMessageContaining(accessor);
      cluster.start(1, Wallets::new);
      cluster.rest();
      assertThat(cluster.replica(1).read(Object::toString).join()).contains(secret);
    }
  }
}
