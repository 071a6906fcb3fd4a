package io.github.multipaxos.protocol.election;

import static io.github.multipaxos.protocol.Samples.BOOT;
import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.LIMITS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.TIMING;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionTimerTest {

  private static final Ballot LEADER = ballot(3, 2);

  private final ElectionTimer watch = new ElectionTimer(config(1, 3), 0);

  /**
   * Returns the ticks at which timers with many seeds, after the same history, start a campaign.
   */
  private static TreeSet<Long> campaignTicks(Consumer<ElectionTimer> history) {
    TreeSet<Long> ticks = new TreeSet<>();
    for (int seed = 0; seed < 500; seed++) {
      ElectionTimer watch = new ElectionTimer(seeded(seed), 0);
      history.accept(watch);
      long tick = 0;
      while (!watch.isExpired(tick)) {
        tick++;
      }
      ticks.add(tick);
    }
    return ticks;
  }

  private static ProtocolConfig seeded(long seed) {
    return new ProtocolConfig(NODE_1, BOOT, members(3), TIMING, LIMITS, seed);
  }

  /** Rule E3. */
  @Test
  void waitsBetweenOneAndTwoElectionTimeoutsAtRandom() {
    TreeSet<Long> ticks = campaignTicks(watch -> {});

    assertThat(ticks.first()).isEqualTo(ELECTION_TICKS);
    assertThat(ticks.last()).isEqualTo(2 * ELECTION_TICKS - 1);
    assertThat(ticks).hasSize(ELECTION_TICKS);
  }

  @Test
  void restartsWhenALeaderIsHeard() {
    TreeSet<Long> ticks = campaignTicks(watch -> watch.onLeader(LEADER, 100));

    assertThat(ticks.first()).isEqualTo(100 + ELECTION_TICKS);
    assertThat(ticks.last()).isEqualTo(100 + 2 * ELECTION_TICKS - 1);
  }

  @ParameterizedTest
  @CsvSource({"1,2", "2,4", "3,8", "4,8", "9,8"})
  void waitsLongerAfterEachFailureUpToALimit(int failures, int factor) {
    TreeSet<Long> ticks =
        campaignTicks(
            watch -> {
              for (int i = 0; i < failures; i++) {
                watch.backOff(100);
              }
            });

    assertThat(ticks.first()).isBetween(100L + ELECTION_TICKS, 103L + ELECTION_TICKS);
    long limit = 100L + ELECTION_TICKS + (long) factor * ELECTION_TICKS;
    assertThat(ticks.last()).isBetween(limit - factor, limit - 1);
  }

  @Test
  void resetsItsFailuresWhenALeaderIsHeard() {
    TreeSet<Long> ticks =
        campaignTicks(
            watch -> {
              watch.backOff(0);
              watch.backOff(0);
              watch.onLeader(LEADER, 100);
            });

    assertThat(ticks.last()).isLessThan(100 + 2 * ELECTION_TICKS);
  }

  @Test
  void campaignsSoonWhenAskedTo() {
    TreeSet<Long> ticks = campaignTicks(watch -> watch.campaignSoon(100));

    assertThat(ticks.first()).isEqualTo(101);
    assertThat(ticks.last()).isLessThan(101 + ELECTION_TICKS / 2);
    assertThat(ticks).hasSizeGreaterThan(1);
  }

  @Test
  void doesNotWaitInAClusterOfOne() {
    ElectionTimer alone = new ElectionTimer(config(1, 1), 0);

    assertThat(alone.isExpired(0)).isFalse();
    assertThat(alone.isExpired(1)).isTrue();
  }

  @Test
  void distinguishesANewLeaderFromTheKnownOne() {
    assertThat(watch.onLeader(LEADER, 1)).isTrue();
    assertThat(watch.onLeader(LEADER, 2)).isFalse();
    assertThat(watch.onLeader(ballot(4, 2), 3)).isTrue();
    assertThat(watch.leader()).isEqualTo(ballot(4, 2));
  }

  @Test
  void knowsTheBarrierOfTheLeaderItFollowsOnly() {
    watch.onLeader(LEADER, 1);
    watch.onBarrier(7);
    watch.onBarrier(0); // a heartbeat sent while that leader recovered, and overtaken
    assertThat(watch.barrierSlot()).isEqualTo(7);

    watch.onLeader(ballot(4, 2), 2);

    assertThat(watch.barrierSlot()).isZero();
    watch.onBarrier(9);
    watch.loseLeader(3);
    assertThat(watch.barrierSlot()).isZero();
    assertThat(watch.leader()).isEqualTo(Ballot.NONE);
  }

  /** Rule E2. */
  @Test
  void refusesOtherCandidatesForAnElectionTimeoutAfterALeader() {
    assertThat(watch.rejectsPreVote(0, NODE_3, false)).isFalse();
    watch.onLeader(LEADER, 5);

    assertThat(watch.rejectsPreVote(5, NODE_3, false)).isTrue();
    assertThat(watch.rejectsPreVote(4 + ELECTION_TICKS, NODE_3, false)).isTrue();
    assertThat(watch.rejectsPreVote(5 + ELECTION_TICKS, NODE_3, false)).isFalse();
    assertThat(watch.rejectsPreVote(5, NODE_2, false)).isFalse();
    watch.loseLeader(6);
    assertThat(watch.rejectsPreVote(6, NODE_3, false)).isFalse();
  }

  /** Rule E2. A candidate that waits for pages or a slow disk is not disturbed while it asks. */
  @Test
  void refusesOtherCandidatesWhileThePromiseIsRequested() {
    watch.onPromised(LEADER, true, 0);
    watch.onPromised(LEADER, true, ELECTION_TICKS - 1);
    watch.onPromised(LEADER, false, ELECTION_TICKS + 5); // the prepare of a lower ballot

    assertThat(watch.rejectsPreVote(2 * ELECTION_TICKS - 2, NODE_3, false)).isTrue();
    assertThat(watch.rejectsPreVote(2 * ELECTION_TICKS - 1, NODE_3, false)).isFalse();
  }

  @Test
  void noticesALeadersSilenceOnlyWhileItFollowsOne() {
    assertThat(watch.isLeaderTimedOut(1000)).isFalse();
    watch.onLeader(LEADER, 5);

    assertThat(watch.isLeaderTimedOut(4 + ELECTION_TICKS)).isFalse();
    assertThat(watch.isLeaderTimedOut(5 + ELECTION_TICKS)).isTrue();
    watch.clearLeader();
    assertThat(watch.isLeaderTimedOut(5 + ELECTION_TICKS)).isFalse();
  }

  @Test
  void keepsItsDeadlineWhenItForgetsTheLeader() {
    watch.onLeader(new Ballot(3, NodeId.of(2)), 0);
    long tick = 0;
    while (!watch.isExpired(tick)) {
      tick++;
    }

    watch.clearLeader();

    assertThat(watch.isExpired(tick)).isTrue();
    assertThat(watch.isExpired(tick - 1)).isFalse();
  }
}
