package io.github.multipaxos.protocol.slots;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.recovered;
import static io.github.multipaxos.protocol.Samples.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests rule L1 for every relation of ballots and slots: a vote in one slot and up to two
 * watermarks, in either order. A watermark covers the slot exactly if it reaches the slot and has
 * the ballot of the vote.
 */
class LearnerWatermarkGridTest {

  private static final List<Ballot> BALLOTS = List.of(ballot(3, 1), ballot(5, 2), ballot(5, 3));
  private static final long PREFIX = 2;

  private record Watermark(Ballot ballot, long through) {
    boolean covers(long slot, Vote vote) {
      return slot <= through && vote.ballot().equals(ballot);
    }
  }

  static Stream<Arguments> grid() {
    List<Arguments> grid = new ArrayList<>();
    for (Ballot cast : BALLOTS) {
      for (long slot = PREFIX - 1; slot <= PREFIX + 3; slot++) {
        grid.add(Arguments.of(cast, slot));
      }
    }
    return grid.stream();
  }

  @ParameterizedTest
  @MethodSource("grid")
  void appliesAWatermarkOnlyToVotesOfItsBallot(Ballot cast, long slot) {
    Vote vote = vote(cast, RED);
    for (Watermark first : watermarks()) {
      for (Watermark second : watermarks()) {
        for (long maxBytes : List.of(Long.MAX_VALUE, 0L)) { // in memory, or in the log only
          voteFirst(slot, vote, List.of(first, second), maxBytes);
          voteLast(slot, vote, List.of(first, second), maxBytes);
        }
      }
    }
  }

  private static List<Watermark> watermarks() {
    List<Watermark> all = new ArrayList<>();
    for (Ballot ballot : BALLOTS) {
      for (long through = 0; through <= PREFIX + 4; through++) {
        all.add(new Watermark(ballot, through));
      }
    }
    return all;
  }

  private static void voteFirst(long slot, Vote vote, List<Watermark> watermarks, long maxBytes) {
    Learner learner = learner();
    Votes votes = votes(slot, vote, maxBytes);

    watermarks.forEach(it -> learner.onWatermark(it.ballot(), it.through(), votes));

    check(learner, slot, vote, watermarks, maxBytes > 0);
  }

  private static void voteLast(long slot, Vote vote, List<Watermark> watermarks, long maxBytes) {
    Learner learner = learner();
    watermarks.forEach(it -> learner.onWatermark(it.ballot(), it.through(), new Votes(0)));

    learner.onVote(slot, votes(slot, vote, maxBytes));

    check(learner, slot, vote, watermarks, maxBytes > 0);
  }

  private static Votes votes(long slot, Vote vote, long maxBytes) {
    Votes votes = new Votes(maxBytes);
    votes.put(slot, vote);
    return votes;
  }

  /**
   * A watermark must never be applied to a vote of another ballot. The watermark with the highest
   * ballot must be applied to matching votes; one that was replaced by a higher ballot may be.
   */
  private static void check(
      Learner learner, long slot, Vote vote, List<Watermark> watermarks, boolean isInMemory) {
    String state = "slot " + slot + " " + vote + " " + watermarks;
    Ballot highest = watermarks.stream().map(Watermark::ballot).max(Ballot::compareTo).get();
    boolean may = watermarks.stream().anyMatch(it -> it.covers(slot, vote));
    boolean must =
        watermarks.stream().anyMatch(it -> it.covers(slot, vote) && it.ballot().equals(highest));
    boolean isOfPrefix = slot <= PREFIX;

    if (isOfPrefix || must) {
      assertThat(learner.hasDecree(slot)).as(state).isTrue();
    } else if (!may) {
      assertThat(learner.hasDecree(slot)).as(state).isFalse();
    }
    boolean hasGrown = slot == PREFIX + 1 && learner.hasDecree(slot);
    assertThat(learner.chosenThrough()).as(state).isEqualTo(hasGrown ? slot : PREFIX);
    assertThat(learner.takeChosen())
        .as(state)
        .isEqualTo(
            hasGrown && isInMemory ? List.of(new Effects.ChosenDecree(slot, RED)) : List.of());
  }

  private static Learner learner() {
    return new Learner(
        config(1, 3), new Outbox(NODE_1), recovered(new LogRecord.ChosenThrough(PREFIX)));
  }
}
