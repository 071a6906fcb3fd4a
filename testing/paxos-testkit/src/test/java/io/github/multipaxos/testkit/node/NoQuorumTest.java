package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The outcomes that callers receive when there is no quorum. */
class NoQuorumTest {

  private static final Duration SHORT = Duration.ofMillis(500);

  @Test
  void rejectsAtItsDeadlineWhatNoLeaderTook() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3)) {
      cluster
          .testMembers()
          .forEach(testMember -> testMember.disk().peers().admit(() -> {})); // none of them is new
      TestMember<Journal> alone = cluster.testMember(1);
      alone.start();

      CompletableFuture<String> refused = alone.propose("refused", SHORT);
      CompletableFuture<String> patient = alone.propose("patient");
      OperationResult answer = OperationResult.of(refused);
      cluster.testMember(2).start();

      assertThat(answer).isEqualTo(OperationResult.NO_LEADER_IN_TIME);
      assertThat(OperationResult.of(patient).isDone()).isTrue();
      cluster.testMember(3).start();
      assertThat(Journals.stabilize(cluster)).contains("patient").doesNotContain("refused");
    }
  }

  @Test
  void leadsNoLongerWhenItHearsNobody() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3).start()) {
      TestMember<Journal> leader = cluster.awaitLeader();
      int before = leader.events().size();

      cluster.isolate(leader.id());

      leader
          .events()
          .await(
              "the leader to step down",
              all -> all.stream().skip(before).anyMatch(NoQuorumTest::isSteppingDown));
    }
  }

  private static boolean isSteppingDown(NodeEvent event) {
    return event instanceof NodeEvent.RoleChanged changed && changed.role() == Role.FOLLOWER;
  }

  @Test
  void doesNotKnowAtItsDeadlineWhatBecameOfACommandForwardedToALeaderThatVanished() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      leader.write();
      cluster.others(leader).forEach(it -> cluster.network().cut(leader.id(), it.id()));

      OperationResult answer =
          OperationResult.of(cluster.testMember(3).propose("forwarded", SHORT));
      cluster.network().healAll();

      assertThat(answer).isEqualTo(OperationResult.UNKNOWN_AT_DEADLINE);
      assertThat(Journals.stabilize(cluster)).contains("forwarded");
    }
  }

  @Test
  void givesTheNextLeaderWhatTheLastOneTookAndDidNotPropose() {
    try (Cluster<Journal> cluster = VIRTUAL.stubborn(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      Observations<Message> forwards = cluster.observations();
      cluster.network().loseIf(sent -> isForwardOrAccept(sent, forwards));

      CompletableFuture<String> forwarded = cluster.testMember(3).propose("forwarded");
      forwards.awaitOne("the command to be forwarded", message -> true);
      cluster.isolate(leader.id());
      OperationResult answer = OperationResult.of(forwarded);
      cluster.network().loseIf(sent -> false);
      cluster.network().healAll();

      assertThat(answer).isInstanceOf(OperationResult.Done.class);
      assertThat(Journals.stabilize(cluster)).containsOnlyOnce("forwarded");
    }
  }

  private static boolean isForwardOrAccept(
      MemoryNetwork.SentMessage sent, Observations<Message> forwards) {
    if (sent.message() instanceof Forward) {
      forwards.add(sent.message());
    }
    return sent.message() instanceof Message.Accept && sent.from().value() == Cluster.LEADER;
  }

  @ParameterizedTest(name = "disks {0} and {1} hang, and nothing is done: {2}")
  @CsvSource({"1,3,true", "2,3,true", "3,3,false", "2,2,false"})
  void needsTheDisksOfAQuorumAndAnswersByTheDeadlineWithoutThem(
      int first, int second, boolean isTooMany) {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      cluster.testMember(1).write();
      cluster.testMember(first).disk().stallSyncs();
      cluster.testMember(second).disk().stallSyncs();
      Duration timeout = isTooMany ? SHORT : Observations.MAX_WAIT;

      CompletableFuture<String> onLeader =
          cluster.testMember(Cluster.LEADER).propose("on leader", timeout);
      CompletableFuture<String> onFollower = cluster.testMember(3).propose("on follower", timeout);

      for (CompletableFuture<String> each : List.of(onLeader, onFollower)) {
        OperationResult answer = OperationResult.of(each);
        assertThat(answer.isDone()).isEqualTo(!isTooMany);
        assertThat(answer.equals(OperationResult.UNKNOWN_AT_DEADLINE)).isEqualTo(isTooMany);
      }
      cluster.testMembers().forEach(testMember -> testMember.disk().resumeSyncs());
      assertThat(Journals.stabilize(cluster)).contains("on leader", "on follower");
    }
  }

  @Test
  void answersByTheDeadlineEvenWhenTheLogHoldsUpTheProtocol() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = THREADS.quick(1)) {
      SpyLog[] log = new SpyLog[1];
      cluster.testMember(1).log(plain -> (log[0] = new SpyLog(plain)).proxy());
      cluster.start();
      cluster.testMember(1).write();
      log[0].beforeAppends(gate::pass);

      CompletableFuture<String> stuck = cluster.testMember(1).propose("stuck", SHORT);
      gate.awaitSomebody();
      CompletableFuture<Integer> read =
          cluster.testMember(1).node().read(Consistency.LINEARIZABLE, at -> 1, SHORT);
      OperationResult proposed = OperationResult.of(stuck);
      OperationResult asked = OperationResult.of(read);
      gate.open();

      assertThat(proposed).isEqualTo(OperationResult.UNKNOWN_AT_DEADLINE);
      assertThat(asked).isEqualTo(OperationResult.NO_LEADER_IN_TIME);
      assertThat(OperationResult.of(cluster.testMember(1).propose("later")).isDone()).isTrue();
      assertThat(cluster.testMember(1).node().details().pendingOperations()).isZero();
    }
  }

  @Test
  void answersByTheDeadlineEvenWhenTheStateMachineIsHeldUp() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = THREADS.quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      testMember.machine().holdUp("held", gate);

      CompletableFuture<String> held = testMember.propose("held", SHORT);
      gate.awaitSomebody();
      CompletableFuture<Integer> read = testMember.node().read(Consistency.LOCAL, at -> 1, SHORT);
      OperationResult proposed = OperationResult.of(held);
      OperationResult asked = OperationResult.of(read);
      gate.open();

      assertThat(proposed).isEqualTo(OperationResult.UNKNOWN_AT_DEADLINE);
      assertThat(asked).isEqualTo(OperationResult.NO_LEADER_IN_TIME);
      assertThat(OperationResult.of(testMember.propose("later")).isDone()).isTrue();
      assertThat(testMember.machine().commands()).startsWith("held");
    }
  }
}
