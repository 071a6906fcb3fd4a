package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.memory.MemoryNetwork.SentMessage;
import org.junit.jupiter.api.Test;

/** Rule D5, for damage that is detected while a node runs. */
class HealingTest {

  private final SpyLog[] log = new SpyLog[1];

  @Test
  void aNodeThatCannotReadItsLogSaysThatItLacksWhatAPeerAsksForAndGoesOn() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      cluster.testMember(Cluster.LEADER).log(plain -> (log[0] = new SpyLog(plain)).proxy());
      cluster.startLed();
      Observations<SentMessage> sentMessages = cluster.sentMessages();
      cluster.isolate(NodeId.of(3));
      String command = cluster.testMember(Cluster.LEADER).write();
      log[0].failReads(true);

      cluster.network().healAll();
      cluster.network().cutBoth(NodeId.of(1), NodeId.of(3));
      sentMessages.awaitOne("the leader to say that it lacks something", HealingTest::isLacking);
      cluster.network().healAll();

      assertThat(Journals.stabilize(cluster)).contains(command);
      assertThat(cluster.testMember(Cluster.LEADER).node().details().failure()).isEmpty();
    }
  }

  private static boolean isLacking(SentMessage sent) {
    return sent.from().value() == Cluster.LEADER
        && sent.to().value() == 3
        && sent.message() instanceof Decrees answer
        && answer.decrees().isEmpty()
        && answer.firstRetained() > answer.firstSlot();
  }

  /** Its queue holds one command; what comes while that is applied has to be read from the log. */
  @Test
  void aNodeThatCannotReadWhatItHasToApplyStopsAndSaysWhatToDo() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      TestMember<Journal> testMember = cluster.testMember(3);
      testMember
          .config(it -> it.applyQueueBytes(1))
          .log(plain -> (log[0] = new SpyLog(plain)).proxy());
      cluster.startLed();
      testMember.process().holdStateMachine(true);
      cluster.testMember(1).write();
      log[0].failReads(true);

      for (int i = 0; i < 3; i++) {
        cluster.testMember(1).write();
      }
      testMember.process().holdStateMachine(false);

      assertThat(testMember.awaitFailure())
          .contains("cannot apply slot ")
          .contains("segment is damaged at offset 4096")
          .contains("Restart the node: it learns again from its peers");
    }
  }
}
