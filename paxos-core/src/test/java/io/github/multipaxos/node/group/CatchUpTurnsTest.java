package io.github.multipaxos.node.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.Progress;
import org.junit.jupiter.api.Test;

/** The first case of rule C11, with times in seconds. */
class CatchUpTurnsTest {

  private final CatchUpTurns turns = new CatchUpTurns(1);

  private boolean paces(int member, long bootId, boolean hasCaughtUp, long now) {
    Progress.Report report =
        new Progress.Report(bootId, 0, new Progress(0, 0, hasCaughtUp, 0, 0, 0));
    return turns.paces(NodeId.of(member), new ApplyRate(report, 2), true, false, now);
  }

  private boolean getsATurn(int member, long bootId, long now) {
    assertThat(paces(member, bootId, false, now)).isFalse();
    return paces(member, bootId, false, now + 1);
  }

  @Test
  void eachMemberGetsATurnInAnHour() {
    assertThat(getsATurn(2, 1, 0)).isTrue();

    assertThat(getsATurn(2, 2, 10)).isFalse();
    assertThat(getsATurn(3, 1, 10)).isTrue();
    assertThat(getsATurn(2, 3, 3590)).isFalse();
    assertThat(getsATurn(2, 3, 3601)).isTrue();
  }

  @Test
  void aTurnLastsUntilAMinuteAfterTheMemberHasCaughtUp() {
    assertThat(getsATurn(2, 1, 0)).isTrue();

    assertThat(paces(2, 1, false, 100)).isTrue();
    assertThat(paces(2, 1, true, 159)).isTrue();
    assertThat(paces(2, 1, true, 160)).isFalse();
    assertThat(paces(2, 1, true, 9000)).isFalse();
  }

  @Test
  void aTurnEndsAfterFiveMinutes() {
    assertThat(getsATurn(2, 1, 0)).isTrue();

    assertThat(paces(2, 1, false, 300)).isTrue();
    assertThat(paces(2, 1, false, 301)).isFalse();
  }
}
