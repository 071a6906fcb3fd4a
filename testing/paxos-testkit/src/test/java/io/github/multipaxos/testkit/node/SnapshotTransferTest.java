package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.SnapshotTransfer;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.memory.MemoryNetwork.SentMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Nodes that were away for so long that no log reaches back to where they left. */
class SnapshotTransferTest {

  private static final NodeId AWAY = NodeId.of(3);
  private static final OperationResult RESULT_LOST =
      new OperationResult.Unknown(ErrorCodes.RESULT_LOST);

  private static void write(TestMember<Journal> testMember, int count) {
    for (int i = 0; i < count; i++) {
      testMember.write();
    }
  }

  @Test
  void catchesUpUnderLoadAfterTenTimesWhatTheLogsRetain() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      cluster
          .testMembers()
          .forEach(testMember -> testMember.config(it -> it.snapshotBytes(4000).batchBytes(4096)));
      Logs logs = new Logs(cluster);
      cluster.startLed();
      Load load = Load.on(cluster.testMember(1), "load", Duration.ofSeconds(50));
      load.awaitSuccesses(20);

      cluster.isolate(AWAY);
      for (TestMember<Journal> testMember : List.of(cluster.testMember(1), cluster.testMember(2))) {
        int before = logs.of(testMember).compactions().size();
        logs.of(testMember)
            .compactions()
            .await("ten times the log to be compacted", all -> all.size() >= before + 10);
      }
      int applied = cluster.testMember(3).machine().size();
      Observations<SentMessage> sent = cluster.sentMessages();
      cluster.network().healAll();
      cluster.testMember(3).machine().awaitSize(applied + 200);
      load.awaitSuccesses(50);
      load.close();

      assertThat(load.ended()).allMatch(it -> it.answer().isDone());
      assertThat(Journals.stabilize(cluster)).containsAll(load.commands(OperationResult::isDone));
      assertThat(sent.all()).anyMatch(it -> it.message() instanceof SnapshotPart);
    }
  }

  @Test
  void tellsHowFarATransferHasComeAndKeepsToItsRate() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      cluster
          .testMember(3)
          .config(it -> it.transferBytesPerSecond(20_000)); // a hundred bytes in a tick
      cluster.testMembers().forEach(testMember -> testMember.config(it -> it.batchBytes(200)));
      Logs logs = new Logs(cluster);
      cluster.startLed();
      cluster.isolate(AWAY);
      write(cluster.testMember(1), 100);
      logs.compact(List.of(cluster.testMember(1), cluster.testMember(2)));
      Observations<SnapshotTransfer> transfers = cluster.observations();
      cluster
          .network()
          .loseIf(
              sent -> {
                if (sent.message() instanceof SnapshotRequest) {
                  cluster.testMember(3).node().details().transfer().ifPresent(transfers::add);
                }
                return false;
              });

      long startNanos = cluster.runner().nanos();
      cluster.network().healAll();
      Journals.stabilize(cluster);
      long nanos = cluster.runner().nanos() - startNanos;

      List<SnapshotTransfer> seen = transfers.all();
      assertThat(seen).isNotEmpty();
      long total = seen.get(0).totalBytes();
      assertThat(seen).allMatch(it -> it.bytes() < it.totalBytes() && it.totalBytes() == total);
      assertThat(seen).extracting(SnapshotTransfer::bytes).isSorted();
      assertThat(nanos).isGreaterThan((total - 400) * 1_000_000_000L / 20_000);
      cluster
          .testMember(3)
          .write(); // its status is told in turn, so the transfer's end is told by now
      NodeStatus status = NodeHandle.of(cluster.testMember(3).node()).status();
      assertThat(status.transfer()).isEmpty();
      assertThat(status.snapshotSlot()).isEqualTo(seen.get(0).slot());
    }
  }

  @Test
  void goesOnWithATransferWhereItWasWhenItsPowerWent() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      cluster.testMembers().forEach(testMember -> testMember.config(it -> it.batchBytes(200)));
      Logs logs = new Logs(cluster);
      cluster.startLed();
      cluster.isolate(AWAY);
      write(cluster.testMember(1), 100);
      logs.compact(List.of(cluster.testMember(1), cluster.testMember(2)));
      TestMember<Journal> away = cluster.testMember(3);
      Observations<SnapshotRequest> requests = cluster.observations();
      cluster
          .network()
          .loseIf(
              sent -> {
                if (sent.message() instanceof SnapshotRequest request) {
                  requests.add(request);
                }
                return sent.message() instanceof SnapshotPart part
                    && part.offset() >= 1000
                    && away.disk().boot() == 1;
              });
      cluster.network().healAll();
      cluster.await(
          "a part to be missing",
          () -> away.node().details().transfer().filter(it -> it.bytes() == 1000).isPresent());
      SnapshotTransfer half = away.node().details().transfer().orElseThrow();

      away.losePower();
      int before = requests.size();
      away.restart();
      Journals.stabilize(cluster);

      assertThat(requests.all().get(before)).isEqualTo(new SnapshotRequest(half.slot(), 1000));
    }
  }

  /**
   * Node 3 proposes a command that reaches the leader, but learns that it was chosen only from a
   * snapshot.
   */
  private static CompletableFuture<String> proposeUnseen(
      Cluster<Journal> cluster, String command, Duration timeout) {
    Logs logs = new Logs(cluster);
    cluster.startLed();
    cluster.testMember(3).machine().await(cluster.testMember(1).write());
    cluster.network().cut(NodeId.of(1), AWAY);
    cluster.network().cut(NodeId.of(2), AWAY);
    CompletableFuture<String> mine = cluster.testMember(3).propose(command, timeout);
    cluster.testMember(1).machine().await(command);
    cluster.testMember(2).machine().await(command);
    logs.compact(List.of(cluster.testMember(1), cluster.testMember(2)));
    assertThat(mine).isNotDone();
    cluster.network().healAll();
    return mine;
  }

  @Test
  void tellsACallerWhoseCommandIsInASnapshotThatTheResultIsLost() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      CompletableFuture<String> mine = proposeUnseen(cluster, "mine", Duration.ofSeconds(50));

      assertThat(OperationResult.of(mine)).isEqualTo(RESULT_LOST);
      assertThat(Journals.stabilize(cluster)).containsOnlyOnce("mine");
      assertThat(cluster.testMember(3).node().details().pendingOperations()).isZero();
    }
  }

  /** The command fills the window of what a follower forwards, and its deadline is an hour away. */
  @Test
  void forwardsNewCommandsAfterASnapshotThatContainsTheEarlierOnes() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      cluster
          .testMember(3)
          .config(it -> it.maxCommandBytes(1000).batchBytes(1000).windowBytes(1000));

      CompletableFuture<String> large =
          proposeUnseen(cluster, "x".repeat(1000), Duration.ofHours(1));
      assertThat(OperationResult.of(large)).isEqualTo(RESULT_LOST);

      assertThat(cluster.testMember(3).write()).isNotEmpty();
    }
  }
}
