package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.testkit.memory.MemoryNetwork.SentMessage;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules C4 and C6. Commands sent to a leader that died are retried at the next leader. */
class AtMostOnceTest {

  /** How far a command comes before its leader dies. */
  private enum Death {
    BEFORE_IT_PROPOSES,
    BEFORE_ANY_VOTE_IS_HEARD,
    BEFORE_ANYBODY_ELSE_KNOWS_THAT_IT_IS_CHOSEN;

    /** What is lost of what is said from or to the leader, node 2. */
    boolean loses(SentMessage sent) {
      boolean isFromLeader = sent.from().value() == Cluster.LEADER;
      return switch (this) {
        case BEFORE_IT_PROPOSES -> isFromLeader && sent.message() instanceof Message.Accept;
        case BEFORE_ANY_VOTE_IS_HEARD ->
            !isFromLeader && sent.message() instanceof Message.Accepted;
        case BEFORE_ANYBODY_ELSE_KNOWS_THAT_IT_IS_CHOSEN ->
            isFromLeader && !(sent.message() instanceof Message.Accept);
      };
    }

    /** Whether the command has come so far. */
    boolean isAt(SentMessage sent) {
      boolean isFromLeader = sent.from().value() == Cluster.LEADER;
      return switch (this) {
        case BEFORE_IT_PROPOSES -> sent.message() instanceof Forward;
        case BEFORE_ANY_VOTE_IS_HEARD ->
            !isFromLeader && sent.message() instanceof Message.Accepted;
        case BEFORE_ANYBODY_ELSE_KNOWS_THAT_IT_IS_CHOSEN ->
            isFromLeader && sent.message() instanceof Message.Chosen;
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void aCallerOnAFollowerGetsItsResultWhenTheLeaderDies(Death death) {
    try (Cluster<Journal> cluster = VIRTUAL.stubborn(3).startLed()) {
      Journals.stabilize(cluster);
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      Observations<SentMessage> reached = cluster.observations();
      cluster
          .network()
          .loseIf(
              sent -> {
                if (death.isAt(sent)) {
                  reached.add(sent);
                }
                return death.loses(sent);
              });

      CompletableFuture<String> forwarded = cluster.testMember(3).propose("forwarded");
      reached.awaitOne("the command to come so far", sent -> true);
      leader.losePower();
      cluster.network().loseIf(sent -> false);
      cluster.network().heal(cluster.testMember(1).id(), cluster.testMember(3).id());
      cluster.network().heal(cluster.testMember(3).id(), cluster.testMember(1).id());
      OperationResult answer = OperationResult.of(forwarded);
      leader.restart();

      assertThat(answer).isInstanceOf(OperationResult.Done.class);
      assertThat(((OperationResult.Done) answer).result()).asString().startsWith("3:");
      assertThat(Journals.stabilize(cluster)).containsOnlyOnce("forwarded");
    }
  }
}
