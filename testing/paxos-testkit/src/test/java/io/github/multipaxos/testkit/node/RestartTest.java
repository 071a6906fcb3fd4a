package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Nodes that come back with what their disks have kept, and catch up with the rest. */
class RestartTest {

  private static final int MANY = 3000;

  @Test
  void appliesItsLogAgainFromTheFirstSlot() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      List<String> before = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        before.add(cluster.testMember(3).write());
      }

      cluster.testMember(3).close();
      cluster.testMember(3).restart();

      assertThat(Journals.stabilize(cluster)).startsWith(before.toArray(String[]::new));
      assertThat(cluster.testMember(3).node().details().identity().boot()).isEqualTo(2);
    }
  }

  @Test
  void appliesItsLogAgainWithoutAnybodyElse() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(1).start()) {
      List<String> before = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        before.add(cluster.testMember(1).write());
      }

      cluster.testMember(1).losePower();
      cluster.testMember(1).restart();
      cluster.awaitLeader();

      OperationResult answer = OperationResult.of(cluster.testMember(1).read(Journal::commands));
      assertThat(answer).isEqualTo(new OperationResult.Done(before));
    }
  }

  @Test
  void losesNothingAcknowledgedWhenEveryNodeLosesPowerAtOnce() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3).start()) {
      List<String> acknowledged = new ArrayList<>();
      for (int round = 0; round < 3; round++) {
        List<Load> loads =
            cluster.testMembers().stream()
                .map(it -> Load.on(it, name(it), Duration.ofSeconds(2)))
                .toList();
        loads.forEach(load -> load.awaitSuccesses(100));

        cluster.testMembers().forEach(testMember -> testMember.disk().stallSyncs());
        cluster.testMembers().forEach(testMember -> testMember.disk().cutPower());
        cluster.testMembers().forEach(TestMember::close);
        cluster.testMembers().forEach(testMember -> testMember.disk().resumeSyncs());
        loads.forEach(Load::close);
        loads.forEach(load -> acknowledged.addAll(load.commands(OperationResult::isDone)));
        cluster.start();

        assertThat(Journals.stabilize(cluster)).containsAll(acknowledged);
      }
    }
  }

  private static String name(TestMember<Journal> testMember) {
    return "boot" + testMember.disk().boot() + "-load" + testMember.id();
  }

  @Test
  void catchesUpFromANodeThatDoesNotLead() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      NodeId away = NodeId.of(3);
      cluster.isolate(away);
      proposeMany(cluster.testMember(1));
      Observations<NodeId> givers = cluster.observations();
      cluster
          .network()
          .loseIf(
              sent -> {
                boolean isHelp = sent.to().equals(away) && sent.message() instanceof Decrees;
                if (isHelp) {
                  givers.add(sent.from());
                }
                return isHelp && sent.from().value() == Cluster.LEADER;
              });

      cluster.network().healAll();

      assertThat(Journals.stabilize(cluster)).hasSizeGreaterThan(MANY);
      assertThat(givers.all()).contains(NodeId.of(1));
    }
  }

  @Test
  void catchesUpWithManySlotsWhileOthersGoOnWriting() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      cluster.isolate(NodeId.of(3));
      proposeMany(cluster.testMember(1));
      Load load = Load.on(cluster.testMember(1), "meanwhile", Duration.ofSeconds(50));

      cluster.network().healAll();
      cluster.testMember(3).machine().awaitSize(MANY);
      load.awaitSuccesses(100);
      load.close();

      assertThat(load.ended()).allMatch(it -> it.answer().isDone());
      assertThat(Journals.stabilize(cluster)).containsAll(load.commands(OperationResult::isDone));
    }
  }

  private static void proposeMany(TestMember<Journal> testMember) {
    List<CompletableFuture<String>> proposals = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      proposals.add(testMember.propose("many-" + i));
      if (i % 10 == 0) { // so that there are many slots
        OperationResult.of(proposals.get(i));
      }
    }
    assertThat(proposals).allMatch(it -> OperationResult.of(it).isDone());
  }
}
