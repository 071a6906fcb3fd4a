package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests every answer in every situation of a node, for its own, an earlier and a later ballot: an
 * answer counts only in the node's current ballot and for its current request. Rules P2, P7, P10,
 * E1 and C2.
 */
class ProtocolAnswerGridTest {

  private static final Ballot MINE = Situation.MINE;

  static Stream<Arguments> grid() {
    List<Arguments> grid = new ArrayList<>();
    for (Situation situation : Situation.values()) {
      for (Ballot ballot : List.of(ballot(5, 2), ballot(6, 1), MINE, ballot(6, 3), ballot(7, 2))) {
        grid.add(Arguments.of(situation, ballot));
      }
    }
    return grid.stream();
  }

  private static void owesNothing(Effects effects) {
    assertThat(effects.messages()).isEmpty();
    assertThat(effects.vows()).isEmpty();
    assertThat(effects.records()).isEmpty();
    assertThat(effects.chosen()).isEmpty();
  }

  private static void isAsBefore(Solo node, Situation situation) {
    assertThat(node.core.role()).isEqualTo(situation.role());
    assertThat(node.core.leader()).isEqualTo(situation.leader());
    assertThat(node.core.promised()).isEqualTo(situation.promised());
  }

  @ParameterizedTest
  @MethodSource("grid")
  void countsPromises(Situation situation, Ballot ballot) {
    Solo node = situation.node();

    Effects effects = node.receive(3, Solo.promise(ballot, 0, new TreeMap<>()));

    if (situation == Situation.PREPARING && ballot.equals(MINE)) {
      assertThat(node.core.role()).isEqualTo(Role.LEADER);
      assertThat(node.core.leader()).isEqualTo(MINE);
      assertThat(node.said(Accept.class)).allMatch(it -> it.ballot().equals(MINE)).isNotEmpty();
    } else {
      owesNothing(effects);
      isAsBefore(node, situation);
    }
  }

  @ParameterizedTest
  @MethodSource("grid")
  void countsVotes(Situation situation, Ballot ballot) {
    Solo node = situation.node();

    node.receive(3, new Accepted(ballot, 1));

    boolean counts = situation == Situation.LEADING && ballot.equals(MINE);
    assertThat(node.chosen).hasSize(counts ? 1 : 0); // its own vote is on disk already
    assertThat(node.core.chosenThrough()).isEqualTo(counts ? 1 : 0);
    isAsBefore(node, situation);
  }

  @ParameterizedTest
  @MethodSource("grid")
  void stepsDownWhenRefused(Situation situation, Ballot ballot) {
    boolean hasBallot = situation == Situation.PREPARING || situation == Situation.LEADING;
    for (Ballot promised : List.of(ballot(5, 1), MINE, ballot(6, 3), ballot(8, 1))) {
      Solo node = situation.node();

      Effects effects = node.receive(3, new Nack(ballot, promised));

      owesNothing(effects);
      assertThat(node.core.promised()).isEqualTo(situation.promised());
      boolean isDeposed = hasBallot && ballot.equals(MINE) && promised.compareTo(MINE) > 0;
      if (isDeposed) {
        assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.core.leader()).isEqualTo(Ballot.NONE);
        assertThat(node.noticed(Notice.StepsDown.class)).hasSize(1);
      } else {
        isAsBefore(node, situation);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("grid")
  void countsGrantedPreVotes(Situation situation, Ballot ballot) {
    for (long attempt = 0; attempt <= 2; attempt++) {
      Solo node = situation.node();

      node.receive(3, new PreVoteResponse(ballot, attempt, true, ballot(5, 1)));
      node.sync();

      if (situation == Situation.PRE_VOTE && ballot.equals(MINE) && attempt == 1) {
        assertThat(node.core.role()).isEqualTo(Role.CANDIDATE);
        assertThat(node.core.promised()).isEqualTo(MINE);
        assertThat(node.vowedTo(3, Prepare.class)).containsExactly(new Prepare(MINE, 1));
      } else {
        assertThat(node.vowed).isEmpty();
        assertThat(node.sent).isEmpty();
        isAsBefore(node, situation);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("grid")
  void takesForwardsInItsOwnBallotWhileItLeads(Situation situation, Ballot ballot) {
    Solo node = situation.node();

    node.receive(3, new Forward(ballot, List.of(command(3, 1))));

    if (situation == Situation.LEADING && ballot.equals(MINE)) {
      assertThat(node.saidTo(1, Accept.class)).hasSize(1);
      assertThat(node.saidTo(3, Refused.class)).isEmpty();
    } else {
      Refused refused =
          new Refused(ballot, List.of(command(3, 1).id()), Refused.Cause.UNKNOWN_BALLOT);
      assertThat(node.sent).extracting(Envelope::message).containsExactly(refused);
    }
    isAsBefore(node, situation);
  }

  @ParameterizedTest
  @MethodSource("grid")
  void countsAcksInItsOwnBallotOnly(Situation situation, Ballot ballot) {
    Solo node = situation.node();

    for (int i = 0; i < 3 * Samples.ELECTION_TICKS; i++) {
      node.ticks(1);
      node.receive(3, new HeartbeatAck(ballot, 1, 0));
    }

    boolean isHeard = situation == Situation.LEADING && ballot.equals(MINE);
    assertThat(node.core.role() == Role.LEADER).isEqualTo(isHeard);
  }
}
