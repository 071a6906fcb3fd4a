package io.github.multipaxos.protocol.slots;

import static io.github.multipaxos.protocol.Samples.BLUE;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.recovered;
import static io.github.multipaxos.protocol.Samples.vote;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Promised;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveredStateTest {

  @Test
  void remembersNothingOfAnEmptyLog() {
    RecoveredState empty = new RecoveredState();

    assertThat(empty.promised()).isEqualTo(Ballot.NONE);
    assertThat(empty.chosenThrough()).isZero();
    assertThat(empty.votes()).isEmpty();
    assertThat(empty.learnt()).isEmpty();
  }

  @Test
  void findsOnlyAChosenConfigurationBeyondAGap() {
    ClusterConfiguration next =
        ClusterConfiguration.first(List.of(NodeId.of(1))).upgraded(new Versions(2, 1));
    LogRecord sign = voted(2, ballot(1, 1), new Decree.StopSign(next, NodeId.of(1)));
    LogRecord lost = new LogRecord.Lost("here");
    LogRecord reached = new LogRecord.Reached(ballot(2, 1), 2, 0);
    LogRecord chosen = new ChosenThrough(2);

    assertThat(recovered(lost, reached, sign, chosen).configurationBeyondGap()).contains(next);
    assertThat(recovered(lost, reached, sign).configurationBeyondGap()).isEmpty();
    // A lost record may have replaced the vote.
    assertThat(recovered(sign, lost, reached, chosen).configurationBeyondGap()).isEmpty();
  }

  @Test
  void takesTheHighestBallotOfPromisesAndVotesForPromised() {
    assertThat(recovered(new Promised(ballot(3, 1)), voted(1, ballot(2, 1), RED)).promised())
        .isEqualTo(ballot(3, 1));
    assertThat(recovered(new Promised(ballot(3, 1)), voted(1, ballot(3, 2), RED)).promised())
        .isEqualTo(ballot(3, 2));
    assertThat(recovered(voted(1, ballot(3, 2), RED), new ChosenThrough(1)).promised())
        .isEqualTo(ballot(3, 2));
  }

  @Test
  void keepsTheLatestVoteInEachSlotAboveThePrefix() {
    RecoveredState recovered =
        recovered(
            voted(1, ballot(1, 1), RED),
            voted(2, ballot(1, 1), RED),
            voted(3, ballot(1, 1), RED),
            voted(2, ballot(2, 2), BLUE),
            new ChosenThrough(1));

    assertThat(recovered.chosenThrough()).isEqualTo(1);
    assertThat(recovered.votes())
        .containsExactly(
            Map.entry(2L, vote(ballot(2, 2), BLUE)), Map.entry(3L, vote(ballot(1, 1), RED)));
  }

  @Test
  void keepsLearntDecreesAboveThePrefixDespiteVotes() {
    RecoveredState recovered =
        recovered(
            voted(2, ballot(1, 1), RED),
            new Learnt(1, RED),
            new Learnt(2, BLUE),
            new Learnt(4, BLUE),
            new ChosenThrough(1));

    assertThat(recovered.learnt()).containsExactly(Map.entry(2L, BLUE), Map.entry(4L, BLUE));
    assertThat(recovered.votes()).containsExactly(Map.entry(2L, vote(ballot(1, 1), RED)));
  }

  @Test
  void ignoresRepeatedRecordsBelowThePrefix() {
    LogRecord late = voted(1, ballot(5, 2), RED);

    RecoveredState recovered = recovered(new ChosenThrough(3), late, new Learnt(3, RED));

    assertThat(recovered.votes()).isEmpty();
    assertThat(recovered.learnt()).isEmpty();
    assertThat(recovered.promised()).isEqualTo(ballot(5, 2));
  }

  @Test
  void neverShortensThePrefix() {
    assertThat(recovered(new ChosenThrough(3), new ChosenThrough(2)).chosenThrough()).isEqualTo(3);
  }
}
