package io.github.multipaxos.protocol.election;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.protocol.ProtocolLeaseTest;
import io.github.multipaxos.protocol.Samples;
import org.junit.jupiter.api.Test;

/** Rules R5 and R7. */
class LeaseGuardTest {

  private static final int TICKS = ProtocolLeaseTest.TERMS.guardTicks();
  private static final Ballot LEADER = ballot(5, 2);

  private final LeaseGuard guard = new LeaseGuard(ProtocolLeaseTest.config(1, 3, 1));

  @Test
  void refusesAllNodesButTheLeaderUntilItEnds() {
    assertThat(guard.refuses(NODE_3, Ballot.NONE, 100)).isFalse();

    assertThat(guard.onLeader(LEADER, 100)).isEqualTo(ProtocolLeaseTest.TERMS.millis());

    assertThat(guard.refuses(NODE_3, Ballot.NONE, 100 + TICKS - 1)).isTrue();
    assertThat(guard.refusesSelf(100 + TICKS - 1)).isTrue();
    assertThat(guard.refuses(NODE_2, Ballot.NONE, 100)).isFalse();
    assertThat(guard.refuses(NODE_3, Ballot.NONE, 100 + TICKS)).isFalse();
    assertThat(guard.refusesSelf(100 + TICKS)).isFalse();
  }

  @Test
  void restartsWithEachRound() {
    guard.onLeader(LEADER, 100);
    guard.onLeader(LEADER, 105);

    assertThat(guard.refuses(NODE_3, Ballot.NONE, 105 + TICKS - 1)).isTrue();
  }

  @Test
  void beginsWithAPromise() {
    guard.onPromised(LEADER, 100);

    assertThat(guard.refuses(NODE_3, Ballot.NONE, 100 + TICKS - 1)).isTrue();
    assertThat(guard.refuses(NODE_2, Ballot.NONE, 100)).isFalse();
  }

  /** Otherwise late prepares of any node would extend the guard indefinitely. */
  @Test
  void doesNotRestartWithARepeatedPromise() {
    guard.onPromised(LEADER, 100);
    guard.onPromised(LEADER, 105);

    assertThat(guard.refuses(NODE_3, Ballot.NONE, 100 + TICKS)).isFalse();
  }

  @Test
  void isPassedByTheTargetOfALeadershipTransfer() {
    guard.onLeader(LEADER, 100);

    assertThat(guard.refuses(NODE_3, LEADER, 101)).isFalse();
    assertThat(guard.refuses(NODE_3, ballot(6, 3), 101)).isFalse();
    assertThat(guard.refuses(NODE_3, ballot(4, 2), 101)).isTrue();
  }

  /**
   * A round of a replaced leader may arrive late. The target of a transfer by that leader must not
   * pass the guard.
   */
  @Test
  void staysWithTheLaterLeader() {
    guard.onLeader(ballot(6, 3), 100);

    assertThat(guard.onLeader(LEADER, 101)).isZero();

    assertThat(guard.refuses(NODE_2, Ballot.NONE, 101)).isTrue();
    assertThat(guard.refuses(NODE_1, LEADER, 101)).isTrue();
  }

  @Test
  void refusesAllNodesAfterARestart() {
    LeaseGuard again = new LeaseGuard(ProtocolLeaseTest.config(1, 3, 2));
    again.onLeader(LEADER, 1);

    assertThat(again.refuses(NODE_2, Ballot.NONE, TICKS - 1)).isTrue();
    assertThat(again.refuses(NODE_3, LEADER, TICKS - 1)).isTrue();
    assertThat(again.refusesSelf(TICKS - 1)).isTrue();
    assertThat(again.refuses(NODE_2, Ballot.NONE, TICKS)).isFalse();
  }

  @Test
  void doesNotExistWithoutLeasesOrOtherNodes() {
    LeaseGuard off = new LeaseGuard(Samples.config(1, 3));
    LeaseGuard alone = new LeaseGuard(ProtocolLeaseTest.config(1, 1, 2));

    assertThat(off.onLeader(LEADER, 100)).isZero();

    assertThat(off.refuses(NODE_3, Ballot.NONE, 100)).isFalse();
    assertThat(alone.refusesSelf(0)).isFalse();
  }
}
