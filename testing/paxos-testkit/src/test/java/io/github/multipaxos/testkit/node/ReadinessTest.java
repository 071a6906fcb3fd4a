package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** A node is ready when it answers. */
class ReadinessTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Test
  void letsACallerWaitUntilTheOtherMembersHaveStarted() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3)) {
      TestMember<Journal> first = cluster.testMember(1);
      first.start();
      CompletableFuture<Void> ready = first.node().whenReady();
      assertThat(ready).isNotDone();

      cluster.testMember(2).start();
      cluster.testMember(3).start();

      assertThat(ready).succeedsWithin(PATIENCE);
      assertThat(first.propose("first")).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void isNotReadyWhileOneCommandHoldsItsStateMachineUp() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = THREADS.steady(3)) {
      TestMember<Journal> slow = cluster.testMember(3);
      slow.config(it -> it.operationTimeout(Duration.ofMillis(400)));
      cluster.startLed();
      assertThat(slow.node().whenReady()).succeedsWithin(PATIENCE);
      slow.machine().holdUp("held", gate);

      assertThat(cluster.testMember(1).propose("held")).succeedsWithin(PATIENCE);
      gate.awaitSomebody();
      cluster.await("node 3 to lag", () -> !slow.isReady());
      NodeHealth health = slow.node().details().health();
      gate.open();

      assertThat(health.isLive()).isTrue();
      assertThat(health.reasons()).anyMatch(it -> it.startsWith("catching up"));
      assertThat(slow.node().whenReady()).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void isNotReadyWhileItRestoresAFetchedSnapshot() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = THREADS.steady(3)) {
      Logs logs = new Logs(cluster);
      TestMember<Journal> away = cluster.testMember(3);
      away.config(it -> it.operationTimeout(Duration.ofMillis(400)));
      cluster.startLed();
      cluster.isolate(away.id());
      cluster.testMember(1).write();
      logs.compact(List.of(cluster.testMember(1), cluster.testMember(2)));
      away.machine().beforeRestore(gate::pass);

      cluster.network().healAll();
      gate.awaitSomebody();
      cluster.await(
          "node 3 to lag", () -> away.node().details().transfer().isEmpty() && !away.isReady());
      gate.open();

      assertThat(away.node().whenReady()).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void failsTheWaitWhenTheNodeCloses() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3)) {
      cluster.testMember(1).start();
      var node = cluster.testMember(1).node();
      CompletableFuture<Void> before = node.whenReady();

      node.close();

      assertThat(before)
          .failsWithin(PATIENCE)
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(RejectedException.class);
      assertThat(node.whenReady()).isCompletedExceptionally();
    }
  }
}
