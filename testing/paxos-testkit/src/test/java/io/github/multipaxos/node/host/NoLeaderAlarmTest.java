package io.github.multipaxos.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.node.observe.StatusView;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import org.junit.jupiter.api.Test;

/** The driver has no watchdog, so this test asks the alarm itself, from the alarm's package. */
class NoLeaderAlarmTest {

  private final DrivenCluster<Long, Long> cluster =
      new DrivenCluster<>(3, id -> PaxosNode.builder(new Echo(), Codec.longs()));

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  @Test
  void missesALeaderOnAMemberButNotOnANodeThatWaitsToBeAdded() {
    cluster.start(1);
    cluster.start(4);

    cluster.advance(NoLeaderAlarm.INITIAL_DELAY);

    assertThat(NoLeaderAlarm.isMissing(statusOf(1))).isTrue();
    assertThat(NoLeaderAlarm.isMissing(statusOf(4))).isFalse();
  }

  private StatusView statusOf(int id) {
    return cluster.process(id).stepped().group.statusView();
  }
}
