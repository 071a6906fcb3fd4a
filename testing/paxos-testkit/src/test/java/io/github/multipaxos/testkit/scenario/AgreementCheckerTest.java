package io.github.multipaxos.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.EffectDispatcher;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgreementCheckerTest {

  private static final Decree RED = command("x=red", 1);
  private static final Decree BLUE = command("x=blue", 2);
  private static final Decree STOP =
      new Decree.StopSign(
          ClusterConfiguration.first(nodes(1, 4, 5)).upgraded(Versions.FIRST), NodeId.of(1));
  private static final String NEXT_EPOCH = (Ballot.lowestOf(1).counter() + 1) + ".1";

  private final AgreementChecker agreement =
      new AgreementChecker(Membership.majorityOf(nodes(1, 2, 3)));

  @Test
  void allowsTheSameDecreeInSeveralBallots() {
    vote(1, "1.1", 5, RED);
    vote(2, "1.1", 5, RED);

    assertThatCode(
            () -> {
              vote(3, "2.3", 5, RED);
              vote(2, "2.3", 5, RED);
              agreement.onLearnt(NodeId.of(1), 5, RED);
            })
        .doesNotThrowAnyException();
    assertThat(agreement.handedThrough()).isEqualTo(5);
  }

  @Test
  void countsVotesByTheMembersOfTheirEpoch() {
    vote(1, "1.1", 5, STOP);
    vote(2, "1.1", 5, STOP);
    vote(1, NEXT_EPOCH, 6, RED);
    vote(2, NEXT_EPOCH, 6, RED);

    assertThatThrownBy(() -> agreement.onLearnt(NodeId.of(1), 6, RED))
        .hasMessageContaining("no quorum of disks");
    vote(4, NEXT_EPOCH, 6, RED);
    assertThatCode(() -> agreement.onLearnt(NodeId.of(1), 6, RED)).doesNotThrowAnyException();
  }

  @Test
  void noticesAVoteInAnEpochThatHasNotBegun() {
    vote(1, "1.1", 5, STOP);

    assertThatThrownBy(() -> vote(1, NEXT_EPOCH, 6, RED))
        .isInstanceOf(SafetyViolation.class)
        .hasMessage("ballot 1:1.1 has a vote before its epoch has begun");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noticesADecreeAboveTheStopSignOfItsEpoch(boolean isSignFirst) {
    vote(1, "1.1", 5, STOP);
    vote(1, "1.1", 6, RED);
    vote(2, "1.1", isSignFirst ? 5 : 6, isSignFirst ? STOP : RED);

    assertThatThrownBy(() -> vote(2, "1.1", isSignFirst ? 6 : 5, isSignFirst ? RED : STOP))
        .isInstanceOf(SafetyViolation.class)
        .hasMessage("slot 6 is chosen in epoch 0, above the stop sign of that epoch");
  }

  @Test
  void noticesTwoDecreesInOneBallot() {
    vote(1, "1.1", 5, RED);

    assertThatThrownBy(() -> vote(2, "1.1", 5, BLUE))
        .isInstanceOf(SafetyViolation.class)
        .hasMessage("slot 5 has two decrees in ballot 1.1");
  }

  @Test
  void noticesTwoChosenDecreesThoughNobodyKnowsOfEither() {
    vote(1, "1.1", 5, RED);
    vote(2, "1.1", 5, RED);
    vote(3, "2.3", 5, BLUE);

    assertThatThrownBy(() -> vote(2, "2.3", 5, BLUE))
        .isInstanceOf(SafetyViolation.class)
        .hasMessage("slot 5 has two chosen decrees, [x=red] and [x=blue]");
  }

  @Test
  void noticesANodeThatTakesAVoteForChosen() {
    vote(1, "1.1", 5, RED);
    vote(1, "1.1", 5, RED);

    assertThatThrownBy(() -> agreement.onLearnt(NodeId.of(1), 5, RED))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageStartingWith("node 1 treats [x=red] in slot 5 as chosen");
  }

  @Test
  void allowsACommandToBeChosenTwice() {
    for (long slot = 5; slot <= 6; slot++) {
      vote(1, "1.1", slot, RED);
      vote(2, "1.1", slot, RED);
    }

    assertThatCode(() -> agreement.onLearnt(NodeId.of(1), 6, RED)).doesNotThrowAnyException();
  }

  @Test
  void noticesARejectedCommandThatIsChosenLater() {
    agreement.onRejected(new CommandId(NodeId.of(1), 1, 1), "x=red");
    vote(1, "1.1", 5, RED);

    assertThatThrownBy(() -> vote(2, "1.1", 5, RED))
        .isInstanceOf(SafetyViolation.class)
        .hasMessage("command x=red was rejected");
  }

  @Test
  void noticesAChosenCommandThatIsRejected() {
    vote(1, "1.1", 5, RED);
    vote(2, "1.1", 5, RED);

    assertThatThrownBy(() -> agreement.onRejected(new CommandId(NodeId.of(1), 1, 1), "x=red"))
        .isInstanceOf(SafetyViolation.class)
        .hasMessage("command x=red is rejected but chosen");
  }

  @Test
  void noticesALogThatLacksWhatItsNodeHasHandedOut() {
    ScriptedCluster cluster =
        new ScriptedCluster(ClusterSettings.of(new Words("nodes=1,2,3")), new Transcript());
    ScriptedNode node = cluster.node(NodeId.of(1));
    Campaign.elect(cluster, node);
    cluster.check();

    new EffectDispatcher(node.id(), node.core(), new RecoveredState(), node)
        .dispatch(recording(voted("9.3", 1, BLUE)), 0);

    assertThatThrownBy(cluster::check)
        .isInstanceOf(SafetyViolation.class)
        .hasMessage("the log of node 1 holds [x=blue] in slot 1, where another decree is chosen");
  }

  private static Effects recording(LogRecord record) {
    return new Effects(
        List.of(),
        List.of(record),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  private void vote(int node, String ballot, long slot, Decree decree) {
    agreement.onDurable(NodeId.of(node), voted(ballot, slot, decree));
  }

  private static LogRecord voted(String ballot, long slot, Decree decree) {
    String[] parts = ballot.split("\\.");
    Ballot of = new Ballot(Long.parseLong(parts[0]), NodeId.of(Integer.parseInt(parts[1])));
    return new LogRecord.Voted(slot, new Vote(of, decree));
  }

  private static Decree command(String text, long sequence) {
    CommandId id = new CommandId(NodeId.of(1), 1, sequence);
    return new Decree.CommandBatch(1, 0, List.of(new Command(id, Bytes.utf8(text))));
  }

  private static TreeSet<NodeId> nodes(int... ids) {
    TreeSet<NodeId> nodes = new TreeSet<>();
    for (int id : ids) {
      nodes.add(NodeId.of(id));
    }
    return nodes;
  }
}
