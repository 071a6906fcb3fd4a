package io.github.multipaxos.protocol.election;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.protocol.proposer.PreVoteCause;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Rule E9. */
class EarlyElectionTest {

  private static EarlyElection planned(int self, Membership members, long clusterId) {
    EarlyElection early = new EarlyElection(config(self, members), clusterId);
    early.plan(PreVoteCause.LEADER_GONE, NODE_1, 0);
    return early;
  }

  private static Membership withThird(VoterSettings settings) {
    Membership three = members(3);
    return new Membership(
        three.voters(), three.quorums(), three.learners(), new TreeMap<>(Map.of(NODE_3, settings)));
  }

  @Test
  void givesEachFollowerATurnOfItsOwn() {
    for (long id = 0; id < 20; id++) {
      long clusterId = id;

      assertThat(
              IntStream.rangeClosed(2, 5)
                  .map(it -> planned(it, members(5), clusterId).delayTicks()))
          .containsExactlyInAnyOrder(0, 2, 4, 6);
    }
  }

  @Test
  void spreadsTheFirstTurnsOfManyGroups() {
    long firstTurns =
        LongStream.range(0, 256).filter(id -> planned(2, members(3), id).delayTicks() == 0).count();

    assertThat(firstTurns).isBetween(100L, 156L);
  }

  @Test
  void givesTheFirstTurnToTheHighestPriority() {
    for (long id = 0; id < 20; id++) {
      assertThat(planned(3, withThird(new VoterSettings(false, 1, 5)), id).delayTicks()).isZero();
    }
  }
}
