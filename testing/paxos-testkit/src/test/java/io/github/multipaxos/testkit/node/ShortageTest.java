package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import org.junit.jupiter.api.Test;

/** A node accepts commands again as soon as a resource shortage of its log ends. */
class ShortageTest {

  private static final OperationResult STORAGE = new OperationResult.Rejected(ErrorCodes.STORAGE);
  private static final String REASON = "cannot prepare the next segment: Too many open files";

  @Test
  void refusesCommandsAndHandsOverOnlyWhileTheShortageLasts() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3).start()) {
      TestMember<Journal> leader = cluster.awaitLeader();
      leader.write();

      leader.disk().beginShortage(REASON);

      assertThat(OperationResult.of(leader.propose("refused"))).isEqualTo(STORAGE);
      assertThat(leader.propose("refused"))
          .failsWithin(Observations.MAX_WAIT)
          .withThrowableThat()
          .withMessageContaining(REASON);
      assertThat(leader.node().details().warnings()).contains(NodeWarning.shortage(REASON));
      cluster.awaitLeaderAmong(cluster.others(leader)).write();

      leader.disk().endShortage();

      String after = leader.write();
      assertThat(Journals.stabilize(cluster)).contains(after).doesNotContain("refused");
      assertThat(leader.node().details().failure()).isEmpty();
    }
  }

  @Test
  void handsOverAlthoughAChangeOfTheMembersBeginsAnotherTerm() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      cluster.beginChange();

      cluster.testMember(Cluster.LEADER).disk().beginShortage(REASON);
      cluster.runner().settle();
      cluster.network().loseIf(sent -> false);

      cluster.awaitLeader(1, 3).write();
    }
  }

  @Test
  void allNodesShortAtOnceResumeByThemselves() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3).start()) {
      cluster.testMembers().forEach(testMember -> testMember.disk().beginShortage(REASON));
      cluster
          .testMembers()
          .forEach(
              testMember ->
                  assertThat(OperationResult.of(testMember.propose("refused"))).isEqualTo(STORAGE));

      cluster.testMembers().forEach(testMember -> testMember.disk().endShortage());

      cluster.testMembers().forEach(TestMember::write);
      assertThat(Journals.stabilize(cluster)).doesNotContain("refused");
    }
  }
}
