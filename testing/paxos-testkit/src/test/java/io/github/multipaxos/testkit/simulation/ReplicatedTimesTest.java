package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.WantedMembers;
import org.junit.jupiter.api.Test;

class ReplicatedTimesTest {

  private static final long FUTURE_MILLIS = SimulatedClock.BEGIN_MILLIS + 60_000;

  private final EpochHistory epochs = new EpochHistory(5);
  private final ReplicatedTimes times = new ReplicatedTimes(epochs, Faults.none());

  /** Rule T1 takes the time that a prepare quorum of clocks has reached. */
  @Test
  void expectsNothingOfTheClockOnceAPrepareQuorumOfClocksWasSet() {
    ClusterConfiguration first = epochs.latest();
    Quorums quorums = new Quorums(5, 2, 4);
    ClusterConfiguration next =
        first.towards(new WantedMembers(first.members(), quorums), ClusterConfiguration.NO_REQUEST);
    epochs.onChosen(1, new StopSign(next, NodeId.of(1)));
    times.onSet(NodeId.of(4));
    assertThatThrownBy(() -> times.onApplied(2, FUTURE_MILLIS, 0)).hasMessageContaining("ahead");

    times.onSet(NodeId.of(5));

    assertThatCode(() -> times.onApplied(2, FUTURE_MILLIS, 0)).doesNotThrowAnyException();
  }
}
