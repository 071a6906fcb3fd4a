package io.github.multipaxos.protocol.epoch;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.command;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests rules T1 to T3 on node 1 of three. */
class VoterClocksTest {

  private static final long NOON = 1_700_000_000_000L;
  private static final long HOUR = 3_600_000;

  private final Clock clock = new Clock();
  private final Outbox outbox = new Outbox(NODE_1);
  private final VoterClocks clocks = new VoterClocks(config(1, 3), outbox, clock);

  private void time(long monotonicMillis, long wallMillis) {
    clock.advance(new Event.Tick(monotonicMillis, monotonicMillis, wallMillis));
  }

  private CommandBatch batch() {
    return clocks.batch(List.of(command(1, 1)));
  }

  private void isReached(long millis) {
    assertThat(clocks.quorumMillis()).isEqualTo(millis);
  }

  @Test
  void isTheTimeThatTwoOfThreeClocksHaveReached() {
    time(0, NOON);
    clocks.onReading(NODE_2, NOON + 1);
    isReached(NOON);
    clocks.onReading(NODE_3, NOON + 2);
    isReached(NOON + 1);
  }

  @Test
  void noSingleClockMovesIt() {
    for (long wrong : new long[] {0, NOON - HOUR, NOON + HOUR, 100 * NOON}) {
      time(0, wrong);
      clocks.onReading(NODE_2, NOON);
      clocks.onReading(NODE_3, NOON);
      isReached(NOON);

      time(0, NOON);
      clocks.onReading(NODE_2, wrong);
      isReached(NOON);
    }
  }

  @Test
  void extrapolatesPeerClocksIndependentlyOfTheOwnWallClock() {
    time(100, NOON);
    clocks.onReading(NODE_2, NOON);
    clocks.onReading(NODE_3, NOON);

    time(250, NOON - HOUR);

    isReached(NOON + 150);
  }

  @Test
  void ignoresReadingsOfItself() {
    time(0, NOON);
    clocks.onReading(NODE_1, NOON + HOUR);

    isReached(0);
  }

  @Test
  void batchesAddUpToTheElapsedTimeLessOnePercent() {
    time(5000, NOON);
    clocks.lead();
    long sum = 0;
    for (long now = 5000; now <= 15_000; now += 7) {
      time(now, NOON);
      sum += batch().elapsedMillis();
    }
    time(15_000, NOON);
    sum += batch().elapsedMillis();

    assertThat(sum).isEqualTo(9900);
    assertThat(batch().elapsedMillis()).isZero();
  }

  @Test
  void reportsOnceWhoseClockDiffers() {
    time(0, NOON + HOUR);
    clocks.onReading(NODE_2, NOON);
    clocks.onReading(NODE_3, NOON - VoterClocks.TOLERATED_MILLIS);

    reports(NODE_1, HOUR);
    clocks.compare();
    assertThat(outbox.drain().notices()).isEmpty();

    time(0, NOON);
    clocks.compare();
    time(0, NOON - HOUR);
    reports(NODE_1, VoterClocks.TOLERATED_MILLIS - HOUR);
  }

  private void reports(NodeId node, long aheadMillis) {
    clocks.compare();
    assertThat(outbox.drain().notices())
        .containsExactly(new MachineNotice.ClockDiffers(node, aheadMillis, true));
  }

  /** The third voter is down, so this node's own clock may be the wrong one. */
  @Test
  void blamesNobodyIfOnlyTwoClocksAreKnown() {
    time(0, NOON - HOUR);
    clocks.onReading(NODE_2, NOON);

    clocks.compare();

    assertThat(outbox.drain().notices())
        .containsExactly(new MachineNotice.ClockDiffers(NODE_2, HOUR, false));
  }

  /** Nodes 1 and 3 have six of the nine votes. */
  @Test
  void countsVotesAndNotNodes() {
    SortedMap<NodeId, VoterSettings> three = new TreeMap<>();
    for (NodeId node : members(3).voters()) {
      three.put(node, new VoterSettings(false, 3, 0));
    }
    Membership weighted =
        new Membership(
            members(3).voters(), Quorums.majority(9), Collections.emptySortedSet(), three);
    VoterClocks weightedClocks = new VoterClocks(config(1, weighted), outbox, clock);
    time(0, NOON);
    weightedClocks.onReading(NODE_2, NOON + HOUR);
    weightedClocks.onReading(NODE_3, NOON);

    weightedClocks.compare();

    assertThat(outbox.drain().notices())
        .containsExactly(new MachineNotice.ClockDiffers(NODE_2, HOUR, true));
  }

  @Test
  void explainsTheNextStep() {
    assertThat(new MachineNotice.ClockDiffers(NODE_2, HOUR, true))
        .hasToString(
            "wall clock differs from those of a quorum node=2 ahead_ms=3600000"
                + " action=check the time synchronisation of that machine");
    assertThat(new MachineNotice.ClockDiffers(NODE_2, -HOUR, false))
        .hasToString(
            "wall clocks differ, and no quorum of them agrees node=2 behind_ms=3600000"
                + " action=check the time synchronisation of all machines");
  }
}
