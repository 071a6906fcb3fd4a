package io.github.multipaxos.protocol.election;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.protocol.Samples;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests rule E8: node 1 leads, node 2 has the priority 1, and node 3 the priority 2. */
class PreferredLeaderTest {

  private static final Membership MEMBERS =
      new Membership(
          new TreeSet<>(List.of(NODE_1, NODE_2, NODE_3)),
          Quorums.majority(3),
          Collections.emptySortedSet(),
          new TreeMap<>(
              Map.of(
                  NODE_2, new VoterSettings(false, 1, 1),
                  NODE_3, new VoterSettings(false, 1, 2))));

  private final PreferredLeader preference = new PreferredLeader(Samples.config(1, MEMBERS));
  private long tick;

  /** Returns after how many election timeouts leadership is transferred, at most 200. */
  private long timeoutsUntil(NodeId expected, NodeId... ready) {
    long first = tick;
    while (tick - first <= 200L * ELECTION_TICKS) {
      NodeId due = preference.due(List.of(ready)::contains, tick);
      if (!due.equals(NodeId.NOBODY)) {
        assertThat(due).isEqualTo(expected);
        return (tick - first) / ELECTION_TICKS;
      }
      tick++;
    }
    return 200;
  }

  @Test
  void prefersTheHighestPriorityOfThoseThatAreReady() {
    assertThat(timeoutsUntil(NODE_3, NODE_2, NODE_3)).isEqualTo(3);
    preference.onElected();
    assertThat(timeoutsUntil(NODE_2, NODE_2)).isEqualTo(3);
  }

  @Test
  void keepsLeadershipWhileNoneIsReady() {
    assertThat(timeoutsUntil(NodeId.NOBODY)).isEqualTo(200);
  }

  @Test
  void transfersLeadershipSoonAgainAfterALongTime() {
    timeoutsUntil(NODE_3, NODE_3);

    tick += 25L * ELECTION_TICKS;
    preference.onElected();

    assertThat(timeoutsUntil(NODE_3, NODE_3)).isEqualTo(3);
  }
}
