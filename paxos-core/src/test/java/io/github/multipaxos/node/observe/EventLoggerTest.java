package io.github.multipaxos.node.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.host.NoLeaderAlarm;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Notice.StepsDown.Cause;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class EventLoggerTest {

  private static final NodeId NODE = NodeId.of(1);
  private static final Ballot BALLOT = new Ballot(1, NODE);

  @Test
  void logsNormalEventsOfARestartAsInfo() {
    assertThat(EventLogger.levelOf(new Notice.StepsDown(BALLOT, 0, Cause.NO_QUORUM, "alone")))
        .isEqualTo(Level.INFO);
    assertThat(EventLogger.levelOf(new Notice.StepsDown(BALLOT, 0, Cause.PAUSED, "asleep")))
        .isEqualTo(Level.INFO);
    assertThat(EventLogger.levelOf(new Notice.KeepsLeading(BALLOT, NodeId.NOBODY)))
        .isEqualTo(Level.INFO);
    assertThat(EventLogger.levelOf(new Notice.Campaigns(BALLOT))).isEqualTo(Level.DEBUG);
    assertThat(EventLogger.levelOf(new Notice.StepsDown(BALLOT, 0, Cause.SUPERSEDED, "paused")))
        .isEqualTo(Level.DEBUG);
  }

  @Test
  void logsBallotsOnlyForDebugging() {
    assertThat(
            List.of(
                new Notice.Leads(BALLOT, 0, 0, 1),
                new Notice.Follows(BALLOT),
                new Notice.LosesLeader(BALLOT),
                new Notice.StepsDown(BALLOT, 0, Cause.SUPERSEDED, "promised " + BALLOT),
                new Notice.EntersEpoch(ClusterConfiguration.first(List.of(NODE)), 1)))
        .allMatch(it -> EventLogger.levelOf(it) == Level.DEBUG);
    assertThat(
            List.of(
                new Notice.StepsDown(BALLOT, 0, Cause.PAUSED, "paused"),
                new Notice.TransfersLeadership(BALLOT, NodeId.of(2))))
        .map(EventLogger::plainText)
        .containsExactly("steps down reason=\"paused\"", "transfers leadership to=2");
  }

  /** {@code PauseAlarm} and {@code UserCodeWatch} know the cause. */
  @Test
  void leavesTheWarningOfAPauseToOthers() {
    assertThat(EventLogger.levelOf(new MachineNotice.Paused(100))).isEqualTo(Level.DEBUG);
  }

  @Test
  void logsProblemsAsWarnings() {
    assertThat(EventLogger.levelOf(new MachineNotice.FindsItsDiskSlow(BALLOT)))
        .isEqualTo(Level.WARN);
    assertThat(EventLogger.levelOf(new Notice.KeepsLeading(BALLOT, NODE))).isEqualTo(Level.WARN);
  }

  @Test
  void logsReplicasThatDifferAsAnError() {
    assertThat(EventLogger.levelOf(new MachineNotice.StatesDiffer(new TreeMap<>())))
        .isEqualTo(Level.ERROR);
  }

  @Test
  void warnsOfAMissingLeaderOnlyIfThatLasts() {
    long first = NoLeaderAlarm.INITIAL_DELAY.toNanos();
    long again = NoLeaderAlarm.REPEAT_INTERVAL.toNanos();
    long start = Long.MAX_VALUE - Duration.ofSeconds(1).toNanos(); // the clock may wrap around
    NoLeaderAlarm alarm = new NoLeaderAlarm(start);

    assertThat(alarm.isDue(false, start)).isFalse();
    assertThat(nanosUntilDue(alarm, start)).isEqualTo(first);
    assertThat(nanosUntilDue(alarm, start + first)).isEqualTo(again);
    assertThat(alarm.isDue(false, start + first + again)).isFalse();
    assertThat(nanosUntilDue(alarm, start + first + again)).isEqualTo(first);
  }

  /** The process was paused, so it received no messages. */
  @Test
  void doesNotWarnOfALeaderThatWasMissingDuringAPause() {
    long minute = Duration.ofMinutes(1).toNanos();
    NoLeaderAlarm alarm = new NoLeaderAlarm(0);

    assertThat(alarm.isDue(true, minute)).isFalse();
    assertThat(nanosUntilDue(alarm, minute)).isEqualTo(NoLeaderAlarm.INITIAL_DELAY.toNanos());
  }

  /** A removed member receives no messages from the leader. */
  @Test
  void missesNoLeaderOnceTheNodeIsRemoved() {
    Members members = Members.parse("1=a:1,2=b:1,3=c:1");
    StatusView statusView = new StatusView(members.ids(), NodeId.of(3), event -> {});
    assertThat(NoLeaderAlarm.isMissing(statusView)).isTrue();

    statusView.enter(ClusterConfiguration.first(List.of(NodeId.of(1), NodeId.of(2))));

    assertThat(NoLeaderAlarm.isMissing(statusView)).isFalse();
  }

  @Test
  void givesTheMembersOfANewClusterAMinuteToStart() {
    NoLeaderAlarm alarm = new NoLeaderAlarm(5);
    long minute = NoLeaderAlarm.REPEAT_INTERVAL.toNanos();

    assertThat(alarm.isExcused(true, 4 + minute)).isTrue();
    assertThat(alarm.isExcused(true, 5 + minute)).isFalse();
    assertThat(alarm.isExcused(false, 6)).isFalse();
  }

  private static long nanosUntilDue(NoLeaderAlarm alarm, long start) {
    long step = Duration.ofSeconds(1).toNanos();
    long nanos = step;
    while (!alarm.isDue(true, start + nanos)) {
      nanos += step;
    }
    return nanos;
  }
}
