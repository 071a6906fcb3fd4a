package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the state machines see as time while wall clocks are set to anything (rules T1 and T2). */
class ReplicatedTimeTest {

  private static final long HOUR = 3_600_000;
  private static final long TEN_YEARS = 10 * 365 * 24 * HOUR;

  /** Answers each command with the replicated time. */
  private static final class WhatTime implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return at.timeMillis();
    }
  }

  private final List<Notice> notices = new ArrayList<>();
  private final long[] aheadMillis = new long[4]; // by node id
  private DrivenCluster<Long, Long> cluster;

  private void start(int size) {
    cluster = new DrivenCluster<>(size, this::builder);
    for (int id = 1; id <= size; id++) {
      cluster.start(id);
      cluster.process(id).observe((core, inputs, effects) -> notices.addAll(effects.notices()));
    }
  }

  private PaxosNode.Builder<Long, Long> builder(int id) {
    return PaxosNode.builder(new WhatTime(), Codec.longs())
        .wallClock(() -> Instant.ofEpochMilli(cluster.driver().wallMillis() + aheadMillis[id]));
  }

  private void pass(long millis) {
    cluster.advance(Duration.ofMillis(millis));
  }

  private int leader() {
    cluster.driver().await(() -> cluster.leader() != 0);
    cluster.node(cluster.leader()).whenReady().join();
    return cluster.leader();
  }

  /** Returns the replicated time as of now, less the true one. */
  private long ahead() {
    return cluster.node(leader()).propose(1L).join() - cluster.driver().wallMillis();
  }

  @Test
  void goesOnWithElapsedTimeAfterTheOnlyClockWasSetBack() {
    start(1);
    aheadMillis[leader()] = HOUR;
    pass(100);
    assertThat(ahead()).isBetween(HOUR - 20, HOUR);
    aheadMillis[leader()] = 0;

    pass(10_000);

    assertThat(ahead()).isBetween(HOUR - 200, HOUR - 100);
  }

  @Test
  void isNotMovedByTheLeadersClockAlone() {
    start(3);
    int leader = leader();
    for (long wrong : new long[] {TEN_YEARS, -TEN_YEARS, HOUR, 0}) {
      aheadMillis[leader] = wrong;
      pass(1000);
      assertThat(ahead()).as("%s ms ahead", wrong).isBetween(-20L, 0L);
    }
  }

  @Test
  void beginsWithTheTimeOfAMajorityThoughTheFirstLeadersClockIsWrong() {
    start(3);
    aheadMillis[1] = TEN_YEARS;

    assertThat(ahead()).isBetween(-20L, 0L);
  }

  @Test
  void isAccompaniedByANoticeOfTheClockThatDiffers() {
    start(3);
    int leader = leader();
    pass(1000);
    assertThat(notices).noneMatch(MachineNotice.ClockDiffers.class::isInstance);

    aheadMillis[leader] = HOUR;
    pass(1000);

    assertThat(notices)
        .filteredOn(MachineNotice.ClockDiffers.class::isInstance)
        .singleElement()
        .asString()
        .contains("node=" + leader + " ahead_ms=");
  }

  @Test
  void countsTheTimeInWhichAllNodesWereDown() {
    start(3);
    assertThat(ahead()).isBetween(-20L, 0L);

    Arrays.fill(aheadMillis, 24 * HOUR); // their clocks went on, ours not
    pass(1000);

    assertThat(ahead()).isBetween(24 * HOUR - 20, 24 * HOUR);
  }
}
