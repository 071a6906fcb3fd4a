package io.github.multipaxos.protocol.proposer;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.NODE_4;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.model.Ballot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule E1. */
class PreVoteTest {

  private static final Ballot BALLOT = ballot(4, 1);
  private static final long ATTEMPT = 3;

  private final PreVote preVote =
      new PreVote(config(1, 3), BALLOT, ATTEMPT, PreVoteCause.TIMEOUT, 0);

  private static PreVoteResponse answer(Ballot ballot, long attempt, boolean granted) {
    return new PreVoteResponse(ballot, attempt, granted, Ballot.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "4, 1, 3, true, true",
    "4, 1, 3, false, false",
    "4, 1, 2, true, false",
    "4, 1, 4, true, false",
    "3, 1, 3, true, false",
    "5, 1, 3, true, false",
    "4, 2, 3, true, false",
  })
  void countsOnlyGrantsOfThisBallotInThisAttempt(
      long counter, int node, long attempt, boolean granted, boolean isCounted) {
    preVote.onPreVoteResponse(NODE_2, answer(ballot(counter, node), attempt, granted));

    assertThat(preVote.isSupported()).isEqualTo(isCounted);
  }

  @Test
  void isNotGrantedByItselfAlone() {
    preVote.onPreVoteResponse(NODE_1, answer(BALLOT, ATTEMPT, true));

    assertThat(preVote.isSupported()).isFalse();
  }

  @Test
  void isGrantedByItselfInAClusterOfOne() {
    assertThat(new PreVote(config(1, 1), BALLOT, 1, PreVoteCause.TIMEOUT, 0).isSupported())
        .isTrue();
  }

  @Test
  void needsAPrepareQuorumOfDifferentNodes() {
    PreVote ofFive =
        new PreVote(config(1, members(5, 4, 2)), BALLOT, ATTEMPT, PreVoteCause.TIMEOUT, 0);
    ofFive.onPreVoteResponse(NODE_2, answer(BALLOT, ATTEMPT, true));
    ofFive.onPreVoteResponse(NODE_2, answer(BALLOT, ATTEMPT, true));
    ofFive.onPreVoteResponse(NODE_3, answer(BALLOT, ATTEMPT, true));
    assertThat(ofFive.isSupported()).isFalse();

    ofFive.onPreVoteResponse(NODE_4, answer(BALLOT, ATTEMPT, true));

    assertThat(ofFive.isSupported()).isTrue();
  }

  @Test
  void isOverAfterAnElectionTimeout() {
    assertThat(preVote.isExpired(ELECTION_TICKS - 1)).isFalse();
    assertThat(preVote.isExpired(ELECTION_TICKS)).isTrue();
  }
}
