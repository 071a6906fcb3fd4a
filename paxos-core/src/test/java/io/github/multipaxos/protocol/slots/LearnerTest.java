package io.github.multipaxos.protocol.slots;

import static io.github.multipaxos.protocol.Samples.BLUE;
import static io.github.multipaxos.protocol.Samples.HEARTBEAT_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.decree;
import static io.github.multipaxos.protocol.Samples.recovered;
import static io.github.multipaxos.protocol.Samples.vote;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LearnerTest {

  private static final Ballot BALLOT = ballot(2, 1);

  private final Outbox outbox = new Outbox(NODE_1);
  private final Learner learner = new Learner(config(1, 3), outbox, new RecoveredState());

  /** Rule L2, for every order in which up to six slots may be learnt, each in one of three ways. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void appliesDecreesInSlotOrderWhateverTheOrderOfLearning(int slots) {
    List<Effects.ChosenDecree> expected = new ArrayList<>();
    for (long slot = 1; slot <= slots; slot++) {
      expected.add(new Effects.ChosenDecree(slot, decree("d" + slot)));
    }
    for (List<Long> order : permutations(slots)) {
      for (int firstWay = 0; firstWay < 3; firstWay++) {
        assertThat(learnInOrder(order, firstWay))
            .as("order %s, first way %s", order, firstWay)
            .isEqualTo(expected);
      }
    }
  }

  private static List<Effects.ChosenDecree> learnInOrder(List<Long> order, int firstWay) {
    Learner learner = new Learner(config(1, 3), new Outbox(NODE_1), new RecoveredState());
    List<Effects.ChosenDecree> chosen = new ArrayList<>();
    Votes votes = new Votes(Long.MAX_VALUE);
    long known = 0;
    for (Long slot : order) {
      switch ((int) (slot + firstWay) % 3) {
        case 0 -> learner.learn(slot, decree("d" + slot));
        case 1 -> learner.learnFromPeer(slot, decree("d" + slot));
        default -> {
          Ballot ballot = ballot(1 + known++, 1); // of a different ballot: it covers no other vote
          votes.put(slot, vote(ballot, decree("d" + slot)));
          learner.onWatermark(ballot, 6, votes);
        }
      }
      chosen.addAll(learner.takeChosen());
      assertThat(learner.chosenThrough()).isEqualTo(chosen.size());
    }
    return chosen;
  }

  private static List<List<Long>> permutations(int slots) {
    List<List<Long>> all = List.of(List.of());
    for (long slot = 1; slot <= slots; slot++) {
      List<List<Long>> longer = new ArrayList<>();
      for (List<Long> shorter : all) {
        for (int i = 0; i <= shorter.size(); i++) {
          List<Long> one = new ArrayList<>(shorter);
          one.add(i, slot);
          longer.add(one);
        }
      }
      all = longer;
    }
    return all;
  }

  @Test
  void appliesNothingAboveAGap() {
    learner.learn(2, BLUE);
    learner.learn(3, BLUE);
    assertThat(learner.takeChosen()).isEmpty();
    assertThat(learner.chosenThrough()).isZero();

    learner.learn(1, RED);

    assertThat(learner.takeChosen())
        .containsExactly(
            new Effects.ChosenDecree(1, RED),
            new Effects.ChosenDecree(2, BLUE),
            new Effects.ChosenDecree(3, BLUE));
    assertThat(learner.takeChosen()).isEmpty();
  }

  @Test
  void appliesADecreeOnceThatItLearnsTwice() {
    learner.learn(1, RED);
    learner.learn(1, RED);
    learner.learn(2, RED);
    learner.learnFromPeer(1, RED);

    assertThat(learner.takeChosen()).hasSize(2);
    assertThat(outbox.drain().records()).isEmpty();
  }

  @Test
  void stopsWhenASlotAboveTheGapIsGivenASecondDecree() {
    learner.learn(2, RED);

    assertThatThrownBy(() -> learner.learn(2, BLUE))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("slot 2");
  }

  @Test
  void stopsWhenAWatermarkGivesASlotASecondDecree() {
    learner.learn(2, RED);
    Votes votes = new Votes(Long.MAX_VALUE);
    votes.put(2, vote(BALLOT, BLUE));

    assertThatThrownBy(() -> learner.onWatermark(BALLOT, 2, votes))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("slot 2");
  }

  /**
   * Rule L4: also if it has voted for the same decree, because that vote may be in another ballot.
   */
  @Test
  void recordsWhatItLearnsFromAPeer() {
    learner.learnFromPeer(1, RED);
    learner.learnFromPeer(3, RED);

    assertThat(outbox.drain().records())
        .containsExactly(new LogRecord.Learnt(1, RED), new LogRecord.Learnt(3, RED));
  }

  /** Rule L4: no record is needed if the latest record of the slot is a vote in this ballot. */
  @Test
  void recordsACountedDecreeUnlessItVotedInThatBallot() {
    assertThat(recordsOfCounting(null)).containsExactly(new LogRecord.Learnt(1, RED));
    assertThat(recordsOfCounting(ballot(1, 2))).containsExactly(new LogRecord.Learnt(1, RED));
    assertThat(recordsOfCounting(BALLOT)).isEmpty();
  }

  private static List<LogRecord> recordsOfCounting(@Nullable Ballot voted) {
    Outbox outbox = new Outbox(NODE_1);
    Learner learner = new Learner(config(1, 3), outbox, new RecoveredState());
    Votes votes = new Votes(Long.MAX_VALUE);
    if (voted != null) {
      votes.put(1, vote(voted, RED));
    }
    learner.learnCounted(new Accepted(BALLOT, 1), RED, votes);
    assertThat(learner.hasDecree(1)).isTrue();
    return outbox.drain().records();
  }

  @Test
  void recordsNothingThatItAlreadyKnows() {
    learner.learn(1, RED);
    learner.learn(3, RED);

    learner.learnFromPeer(1, RED);
    learner.learnFromPeer(3, RED);

    assertThat(outbox.drain().records()).isEmpty();
  }

  @Test
  void continuesWhereItsLogEnds() {
    RecoveredState log =
        recovered(
            voted(1, BALLOT, RED),
            new LogRecord.ChosenThrough(1),
            new LogRecord.Learnt(2, BLUE),
            new LogRecord.Learnt(4, BLUE));

    Learner restarted = new Learner(config(1, 3), outbox, log);

    assertThat(restarted.chosenThrough()).isEqualTo(2);
    assertThat(restarted.takeChosen()).containsExactly(new Effects.ChosenDecree(2, BLUE));
    assertThat(restarted.hasDecree(4)).isTrue();
    assertThat(restarted.gapThrough(9)).isEqualTo(3);
  }

  /** Rule A9. */
  @Test
  void readsDecreesFromTheLogThatAreNotInMemory() {
    Votes votes = new Votes(vote(BALLOT, RED).bytes());
    for (long slot = 2; slot <= 5; slot++) {
      votes.put(slot, vote(slot == 5 ? ballot(1, 1) : BALLOT, RED));
    }
    learner.onWatermark(BALLOT, 5, votes);
    assertThat(learner.gapThrough(9)).isEqualTo(1);
    assertThat(learner.hasDecree(4)).isTrue();
    assertThat(learner.hasDecree(5)).isFalse();

    learner.learn(1, BLUE);

    assertThat(learner.chosenThrough()).isEqualTo(4);
    assertThat(learner.takeChosen())
        .containsExactly(new Effects.ChosenDecree(1, BLUE), new Effects.ChosenDecree(2, RED));
    assertThat(outbox.drain().storageTasks()).containsExactly(new StorageTask.Resume(3, 4));
  }

  /** Rule L7: log records below the snapshot are not applied any more. */
  @Test
  void resumesFromTheLogOnlyBehindASnapshot() {
    Votes votes = new Votes(0);
    for (long slot = 1; slot <= 9; slot++) {
      votes.put(slot, vote(BALLOT, RED));
    }
    learner.onWatermark(BALLOT, 3, votes);

    learner.install(new SnapshotId(6, 100, 1), ClusterConfiguration.UNKNOWN);
    learner.onWatermark(BALLOT, 9, votes);
    learner.takeChosen();

    assertThat(learner.chosenThrough()).isEqualTo(9);
    assertThat(outbox.drain().storageTasks())
        .containsExactly(
            new StorageTask.Install(new SnapshotId(6, 100, 1)), new StorageTask.Resume(7, 9));
  }

  @Test
  void reportsTheFirstGapOnly() {
    assertThat(learner.gapThrough(7)).isEqualTo(7);

    learner.learn(3, RED);
    learner.learn(5, RED);

    assertThat(learner.gapThrough(7)).isEqualTo(2);
    assertThat(learner.gapThrough(1)).isEqualTo(1);
    learner.learn(1, RED);
    learner.learn(2, RED);
    assertThat(learner.gapThrough(7)).isEqualTo(4);
  }

  @Test
  void recordsItsPrefixTogetherWithOtherRecords() {
    learner.learn(1, RED);
    outbox.persist(voted(2, BALLOT, RED));

    learner.persistPrefixIfDue(0);
    learner.persistPrefixIfDue(0);

    assertThat(outbox.drain().records())
        .containsExactly(voted(2, BALLOT, RED), new LogRecord.ChosenThrough(1));
  }

  @Test
  void recordsItsPrefixAloneWhenItHasNotGrownForAWhile() {
    learner.learn(1, RED);
    learner.persistPrefixIfDue(5);
    learner.learn(2, RED);
    learner.persistPrefixIfDue(6);

    learner.persistPrefixIfDue(5 + HEARTBEAT_TICKS);
    assertThat(outbox.drain().records()).isEmpty();
    learner.persistPrefixIfDue(6 + HEARTBEAT_TICKS);
    assertThat(outbox.drain().records()).containsExactly(new LogRecord.ChosenThrough(2));
    learner.persistPrefixIfDue(10L * HEARTBEAT_TICKS);
    assertThat(outbox.drain().records()).isEmpty();
  }

  @Test
  void stopsWhenAPeerGivesASlotASecondDecree() {
    learner.learnFromPeer(2, RED);

    assertThatThrownBy(() -> learner.learnFromPeer(2, BLUE))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("slot 2");
  }

  /**
   * A follower with a gap has a vote in every slot above it, and receives a watermark for each new
   * slot.
   */
  @Test
  void visitsEachVoteAboveAGapOnceHoweverManyWatermarksCome() {
    int slots = 1000;
    RangeCountingMap held = new RangeCountingMap();
    Votes votes = new Votes(Long.MAX_VALUE, held, new BallotRuns());

    for (long slot = 2; slot <= slots; slot++) {
      votes.put(slot, vote(BALLOT, RED));
      learner.onVote(slot, votes);
      learner.onWatermark(BALLOT, slot, votes);
      learner.onWatermark(BALLOT, slot, votes);
    }

    assertThat(learner.hasDecree(slots)).isTrue();
    assertThat(learner.chosenThrough()).isZero();
    assertThat(held.visited).isLessThanOrEqualTo(slots);
  }

  /** Rules A9 and M2. The node crashed before it recorded the commit index, and lacks slot 1. */
  @Test
  void loadsRecoveredDecreesUpToTheBudgetAndAllStopSigns() {
    StopSign sign =
        new StopSign(ClusterConfiguration.first(Set.of(NODE_1)).completed(node -> 1), NODE_1);
    RecoveredState recovered = new RecoveredState(4L * decree("d2").bytes());
    for (long slot = 2; slot <= 100; slot++) {
      recovered.add(new LogRecord.Learnt(slot, slot == 50 ? sign : decree("d" + slot)));
    }
    Learner restarted = new Learner(config(1, 3), outbox, recovered);
    assertThat(restarted.ahead().inMemory()).containsOnlyKeys(2L, 3L, 50L);
    assertThat(restarted.isKnownChosen(100)).isTrue();
    assertThat(restarted.gapThrough(100)).isEqualTo(1);

    restarted.learnFromPeer(1, decree("d1"));

    assertThat(restarted.takeChosen())
        .extracting(Effects.ChosenDecree::slot)
        .containsExactly(1L, 2L, 3L, 50L);
    assertThat(outbox.drain().storageTasks())
        .containsExactly(new StorageTask.Resume(4, 49), new StorageTask.Resume(51, 100));
    assertThat(restarted.stopSigns().takeEnd()).isEqualTo(new StopSigns.EpochEnd(50, sign));
  }

  /**
   * Rules L7 and L11. The node has lost all its snapshots. Its log is compacted through slot 2, and
   * one of the snapshots had replaced slot 5.
   */
  @Test
  void resumesAfterTheCompactedSlotsOfALostSnapshotUpToTheNextGap() {
    StopSign sign =
        new StopSign(ClusterConfiguration.first(Set.of(NODE_1)).completed(node -> 1), NODE_1);
    RecoveredState recovered = new RecoveredState();
    recovered.add(new LogRecord.Learnt(3, decree("d3")));
    recovered.add(new LogRecord.Learnt(4, sign));
    recovered.add(new LogRecord.Compacted(2));
    recovered.add(new LogRecord.ChosenThrough(4));
    recovered.add(new LogRecord.Installed(5));
    Learner restarted = new Learner(config(1, 3), outbox, recovered);
    assertThat(restarted.gapThrough(5)).isEqualTo(2);

    restarted.learnFromPeer(1, decree("d1"));
    assertThat(restarted.chosenThrough()).isOne();
    restarted.learnFromPeer(2, decree("d2"));

    assertThat(restarted.takeChosen())
        .extracting(Effects.ChosenDecree::slot)
        .containsExactly(1L, 2L);
    assertThat(outbox.drain().storageTasks()).containsExactly(new StorageTask.Resume(3, 4));
    assertThat(restarted.stopSigns().takeEnd()).isEqualTo(new StopSigns.EpochEnd(4, sign));
  }

  /** Counts the votes in every requested range. */
  private static final class RangeCountingMap extends TreeMap<Long, Vote> {
    private static final long serialVersionUID = 1;
    private int visited;

    @Override
    public SortedMap<Long, Vote> headMap(Long to) {
      return counted(super.headMap(to));
    }

    @Override
    public SortedMap<Long, Vote> subMap(Long from, Long to) {
      return counted(super.subMap(from, to));
    }

    private SortedMap<Long, Vote> counted(SortedMap<Long, Vote> range) {
      visited += range.size();
      return range;
    }
  }
}
