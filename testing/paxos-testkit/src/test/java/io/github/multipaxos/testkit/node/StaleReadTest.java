package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.memory.MemoryNetwork.SentMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A read has its index and waits for a slow state machine to reach it. Then the node fails, or is
 * closed. The read must not run on a state that is not there yet, however little time is left.
 */
class StaleReadTest {

  private final Gate first = new Gate();
  private final Gate second = new Gate();

  private final SpyLog[] log = new SpyLog[1];

  @Test
  void rejectsAReadWhoseIndexWasNotReachedWhenTheNodeFails() {
    try (Cluster<Journal> cluster = clusterWithASlowNode()) {
      TestMember<Journal> slow = cluster.testMember(3);
      CompletableFuture<Boolean> read = readWhatIsNotAppliedYet(cluster);

      slow.disk().failNextSync("bad sector 17");
      cluster.testMember(1).write();
      log[0].failures().awaitOne("the log to fail", reason -> true);
      second.open();

      assertThat(OperationResult.of(read)).isEqualTo(OperationResult.STOPPED);
    }
  }

  @Test
  void rejectsAReadWhoseIndexWasNotReachedWhenTheNodeIsClosed() throws InterruptedException {
    try (Cluster<Journal> cluster = clusterWithASlowNode()) {
      TestMember<Journal> slow = cluster.testMember(3);
      CompletableFuture<Boolean> read = readWhatIsNotAppliedYet(cluster);

      Thread closer = new Thread(slow::close, "closer");
      var node = slow.node();
      closer.start();
      cluster.await("the protocol to end", () -> node.details().role() == Role.STOPPED);
      Threads.awaitWaiting("paxos-" + cluster.name() + "-3-watch");
      second.open();
      closer.join();

      assertThat(OperationResult.of(read)).isEqualTo(OperationResult.STOPPED);
    }
  }

  private Cluster<Journal> clusterWithASlowNode() {
    Cluster<Journal> cluster = THREADS.steady(3);
    cluster
        .testMember(3)
        .config(it -> it.applyQueueBytes(1))
        .log(
            plain -> {
              log[0] = new SpyLog(plain);
              log[0].maxReadBytes(1); // one decree at a time
              return log[0].proxy();
            });
    return cluster.startLed();
  }

  /** Returns a read that the apply thread is at, while it catches up and stands at a gate. */
  private CompletableFuture<Boolean> readWhatIsNotAppliedYet(Cluster<Journal> cluster) {
    cluster.testMember(3).machine().beforeEach(this::standAtGate);
    OperationResult.of(cluster.testMember(1).propose("first"));
    first.awaitSomebody();
    cluster.testMember(1).write(); // all that the queue has room for
    OperationResult.of(cluster.testMember(1).propose("second"));
    String last = cluster.testMember(1).write();
    Observations<SentMessage> sentMessages = cluster.sentMessages();

    CompletableFuture<Boolean> read =
        cluster.testMember(3).read(journal -> journal.commands().contains(last));
    sentMessages.await("node 3 to have taken the read's index", StaleReadTest::isIndexTaken);
    cluster.network().loseIf(sent -> false);
    first.open();
    second.awaitSomebody();
    return read;
  }

  private void standAtGate(String command) {
    if (command.equals("first")) {
      first.pass();
    } else if (command.equals("second")) {
      second.pass();
    }
  }

  /** Node 3 answers heartbeats in the order in which it was sent them and the index. */
  private static boolean isIndexTaken(List<SentMessage> all) {
    List<SentMessage> sinceIndex =
        all.stream().dropWhile(it -> !(it.message() instanceof ReadIndexResponse)).toList();
    return sinceIndex.stream()
            .filter(it -> it.from().value() == 3 && it.message() instanceof Message.HeartbeatAck)
            .count()
        >= 3;
  }
}
