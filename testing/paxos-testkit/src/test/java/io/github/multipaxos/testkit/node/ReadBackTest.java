package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.memory.MemoryNetwork.SentMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Rule D4. Node 3 has voted for a command that was then not chosen; it hears what was chosen in its
 * place, but its disk is slow, and all that the disk holds is the old vote. Its state machine is
 * slow too, so that the decree has to be read back from the log.
 */
class ReadBackTest implements Form.Repeated {

  private static final Duration A_WHILE = Duration.ofMillis(300);

  private final Gate gate = new Gate();

  private Observations<SentMessage> sentMessages;

  @Test
  void appliesNoOldVoteInPlaceOfADecreeThatIsChosenAndNotDurableYet() {
    try (Cluster<Journal> cluster = on(THREADS).steady(3)) {
      TestMember<Journal> slow = cluster.testMember(3);
      slow.config(it -> it.applyQueueBytes(1));
      cluster.startLed();
      sentMessages = cluster.sentMessages();
      fillTheQueueOf(slow, cluster);

      long slot = voteInVainFor("abandoned", slow, cluster);
      chooseAnotherDecreeWithout(slow, cluster);
      slow.disk().stallSyncs();
      cluster.network().healAll();
      sentMessages.awaitOne("node 3 to know what is chosen", it -> isKnown(it, slot));
      gate.open();
      long opened = cluster.runner().nanos();
      cluster.await(
          "a wrong read to have had its time",
          () -> cluster.runner().nanos() - opened > A_WHILE.toNanos());
      slow.disk().resumeSyncs();

      assertThat(Journals.stabilize(cluster)).contains("held").doesNotContain("abandoned");
    }
  }

  private void fillTheQueueOf(TestMember<Journal> slow, Cluster<Journal> cluster) {
    slow.machine().holdUp("held", gate);
    OperationResult.of(cluster.testMember(1).propose("held"));
    gate.awaitSomebody();
    cluster.testMember(1).write();
  }

  /** Has node 3 alone vote for the command, durably. Returns the slot. */
  private long voteInVainFor(String command, TestMember<Journal> voter, Cluster<Journal> cluster) {
    TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
    cluster.network().cutBoth(leader.id(), NodeId.of(1));
    leader.disk().stallSyncs();
    int before = sentMessages.size();
    leader.propose(command);
    sentMessages.await(
        "node 3 to vote", all -> all.stream().skip(before).anyMatch(it -> isVote(it, voter.id())));
    leader.losePower();
    leader.disk().resumeSyncs();
    return sentMessages.all().stream()
        .skip(before)
        .filter(it -> isVote(it, voter.id()))
        .mapToLong(it -> ((Message.Accepted) it.message()).slot())
        .max()
        .orElseThrow();
  }

  private static boolean isVote(SentMessage sent, NodeId voter) {
    return sent.from().equals(voter) && sent.message() instanceof Message.Accepted;
  }

  private static void chooseAnotherDecreeWithout(
      TestMember<Journal> testMember, Cluster<Journal> cluster) {
    cluster.network().healAll();
    cluster.isolate(testMember.id());
    cluster.testMember(Cluster.LEADER).start();
    cluster.awaitLeader(1).write();
  }

  private static boolean isKnown(SentMessage sent, long slot) {
    return sent.from().value() == 3
        && sent.message() instanceof Message.HeartbeatAck ack
        && ack.chosenThrough() >= slot;
  }
}
