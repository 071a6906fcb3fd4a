package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeEvent.LeaderChanged;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventHistoryTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the same node in the next epoch, 4, 1, 2, 0",
    "the same ballot after a lost connection, 3, 1, 2, 0",
    "another node in the next epoch, 4, 1, 1, 1",
    "another node in the same epoch, 3, 2, 1, 1",
    "the same node after it lost leadership, 3, 2, 2, 1"
  })
  void countsOnlyRealLeaderChanges(String what, long epoch, long attempt, int node, long changes) {
    EventHistory history = new EventHistory(InstantSource.system());
    history.startWithLeader(ballot(3, 1, 2));
    Ballot next = ballot(epoch, attempt, node);

    history.onEvent(new LeaderChanged(Optional.empty(), Ballot.lowestOf(epoch)));
    history.onEvent(new LeaderChanged(Optional.of(next.node()), next));

    assertThat(history.leaderChanges()).as(what).isEqualTo(changes);
  }

  private static Ballot ballot(long epoch, long attempt, int node) {
    return new Ballot(Ballot.lowestOf(epoch).counter() + attempt, NodeId.of(node));
  }
}
