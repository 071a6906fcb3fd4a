package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A node that cannot trust its disk or its state machine stops, says why, and answers everybody.
 */
class FailStopTest implements Form.Repeated {

  static Stream<Named<BiConsumer<MemoryDisk, String>>> failures() {
    return Stream.of(
        Named.of("sync", MemoryDisk::failNextSync), Named.of("write", MemoryDisk::failNextWrite));
  }

  /**
   * Runs {@code failure} when the leader sends a command to that node, so before it votes. Earlier,
   * the node might stop at another record, before it has the command, and reject it.
   */
  private static void beforeItsNextVote(
      Cluster<Journal> cluster,
      TestMember<Journal> testMember,
      Predicate<Message> lost,
      Runnable failure) {
    AtomicBoolean isDone = new AtomicBoolean();
    cluster
        .network()
        .loseIf(
            sent -> {
              boolean isCommand =
                  sent.message() instanceof Message.Accept accept
                      && accept.decree() instanceof Decree.CommandBatch
                      && sent.to().equals(testMember.id());
              if (isCommand && isDone.compareAndSet(false, true)) {
                failure.run();
              }
              return lost.test(sent.message());
            });
  }

  @ParameterizedTest
  @MethodSource("failures")
  void stopsWhenItsLogFailsAndTheOthersGoOn(BiConsumer<MemoryDisk, String> failure) {
    try (Cluster<Journal> cluster = on(THREADS).steady(3).startLed()) {
      TestMember<Journal> failing = cluster.testMember(3);
      Journals.stabilize(cluster);
      beforeItsNextVote(
          cluster, failing, any -> false, () -> failure.accept(failing.disk(), "bad sector 17"));

      CompletableFuture<String> underWay = failing.propose("under way");
      String reason = failing.awaitFailure();

      assertThat(reason).contains("bad sector 17");
      assertThat(failing.node().details().failure()).contains(reason);
      assertThat(OperationResult.of(underWay))
          .isIn(OperationResult.UNKNOWN_AT_STOP, new OperationResult.Done("3:2"));
      assertThat(OperationResult.of(failing.propose("late"))).isEqualTo(OperationResult.STOPPED);
      assertThat(OperationResult.of(failing.read(Journal::size)))
          .isEqualTo(OperationResult.STOPPED);
      failing.close();
      assertThat(Journals.stabilize(cluster)).doesNotContain("late");
    }
  }

  @Test
  void isReplacedWhenItLedAndItsLogFailsAndComesBackWhenItIsRestarted() {
    try (Cluster<Journal> cluster = on(THREADS).quick(3).start()) {
      TestMember<Journal> leader = cluster.awaitLeader();
      String before = leader.write();
      leader.disk().failNextSync("bad sector 17");

      leader.propose("the straw");
      leader.awaitFailure();
      String meanwhile = cluster.others(leader).get(0).write();
      leader.close();
      leader.restart();

      assertThat(Journals.stabilize(cluster)).contains(before, meanwhile);
    }
  }

  @Test
  void stopsEveryNodeAtTheSameSlotForTheSameReasonWhenTheStateMachineThrows() {
    try (Cluster<Journal> cluster = on(THREADS).steady(3).startLed()) {
      cluster
          .testMembers()
          .forEach(testMember -> testMember.machine().beforeEach(FailStopTest::throwAtPoison));
      String before = cluster.testMember(1).write();

      CompletableFuture<String> poison = cluster.testMember(1).propose("poison");
      Set<String> reasons =
          cluster.testMembers().stream().map(TestMember::awaitFailure).collect(Collectors.toSet());

      assertThat(reasons).hasSize(1);
      assertThat(reasons.iterator().next())
          .contains("cannot bear poison")
          .contains("slot " + (cluster.testMember(1).machine().entries().get(0).at().slot() + 1));
      assertThat(OperationResult.of(poison)).isEqualTo(OperationResult.UNKNOWN_AT_STOP);
      for (TestMember<Journal> testMember : cluster.testMembers()) {
        assertThat(testMember.machine().commands()).containsExactly(before);
        assertThat(testMember.node().details().failure()).contains(first(reasons));
        assertThat(testMember.node().details().pendingOperations()).isZero();
      }
    }
  }

  /** Two threads apply in turns. One that waits for its turn meanwhile must not go on. */
  @Test
  void appliesNothingToAStateMachineThatHasThrown() {
    try (Cluster<Journal> cluster = on(THREADS).quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      testMember.write();
      long slot = testMember.machine().entries().get(0).at().slot();
      testMember
          .machine()
          .beforeEach(
              command -> {
                Threads.awaitBlocked("paxos-" + cluster.name() + "-1-apply");
                throwAtPoison(command);
              });

      OperationResult poison = OperationResult.of(testMember.propose("poison"));

      assertThat(testMember.awaitFailure()).contains("cannot bear poison");
      assertThat(poison).isEqualTo(OperationResult.UNKNOWN_AT_STOP);
      assertThat(testMember.node().details().appliedSlot()).isEqualTo(slot);
    }
  }

  private static String first(Set<String> reasons) {
    return reasons.iterator().next();
  }

  @Test
  void stopsEveryNodeWhenACommandCannotBeDecoded() {
    try (Cluster<Journal> cluster = on(THREADS).steady(3)) {
      Codec<String> codec =
          Codec.of(
              text -> Codec.strings().encode(text),
              bytes -> {
                String text = Codec.strings().decode(bytes);
                throwAtPoison(text);
                return text;
              });
      cluster.testMembers().forEach(testMember -> testMember.codec(codec));
      cluster.startLed();
      String before = cluster.testMember(1).write();

      CompletableFuture<String> poison = cluster.testMember(3).propose("poison");
      List<String> reasons = cluster.testMembers().stream().map(TestMember::awaitFailure).toList();

      assertThat(Set.copyOf(reasons)).hasSize(1);
      assertThat(reasons.get(0)).contains("cannot bear poison");
      assertThat(OperationResult.of(poison)).isEqualTo(OperationResult.UNKNOWN_AT_STOP);
      assertThat(cluster.testMembers())
          .allSatisfy(
              testMember -> assertThat(testMember.machine().commands()).containsExactly(before));
    }
  }

  @Test
  void stopsAloneWhenItsStateMachineAloneThrowsAndCatchesUpWhenItIsMendedAndRestarted() {
    try (Cluster<Journal> cluster = on(THREADS).steady(3).startLed()) {
      TestMember<Journal> failing = cluster.testMember(3);
      failing.machine().beforeEach(FailStopTest::throwAtPoison);

      OperationResult answer = OperationResult.of(cluster.testMember(1).propose("poison"));
      String reason = failing.awaitFailure();
      String meanwhile = cluster.testMember(1).write();
      failing.close();
      failing.restart();

      assertThat(answer.isDone()).isTrue();
      assertThat(reason).contains("cannot bear poison");
      assertThat(Journals.stabilize(cluster)).startsWith("poison", meanwhile);
    }
  }

  @Test
  void answersEverybodyAndStopsEvenIfNeitherTransportNorLogCanBeClosed() {
    try (Cluster<Journal> cluster = on(THREADS).steady(3)) {
      TestMember<Journal> failing = cluster.testMember(3);
      failing.transport(BadlyClosingTransport::new).log(FailStopTest::badlyClosing);
      cluster.startLed();
      beforeItsNextVote(
          cluster,
          failing,
          message -> message instanceof Message.Accepted,
          () -> failing.disk().failNextSync("bad sector 17"));

      CompletableFuture<String> underWay = failing.propose("under way");

      assertThat(OperationResult.of(underWay)).isEqualTo(OperationResult.UNKNOWN_AT_STOP);
      assertThat(failing.awaitFailure()).contains("bad sector 17");
      failing.close();
      Threads.awaitEnd("paxos-" + cluster.name() + "-3");
      cluster.network().loseIf(sent -> false);
      failing.start();
      Journals.stabilize(cluster);
    }
  }

  private static DurableLog badlyClosing(DurableLog plain) {
    SpyLog log = new SpyLog(plain);
    log.beforeClose(
        () -> {
          throw new IllegalStateException("the log cannot be closed");
        });
    return log.proxy();
  }

  private static void throwAtPoison(String command) {
    if (command.equals("poison")) {
      throw new IllegalArgumentException("cannot bear poison");
    }
  }
}
