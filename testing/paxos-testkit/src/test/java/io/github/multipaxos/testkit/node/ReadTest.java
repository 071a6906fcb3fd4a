package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Queries against a node's own state machine. */
class ReadTest {

  private static final Duration SHORT = Duration.ofMillis(500);

  @Test
  void seesOnEveryNodeWhatWasAcknowledgedOnAnother() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      for (int i = 0; i < 30; i++) {
        String written = cluster.testMember(1 + i % 3).write();

        for (TestMember<Journal> reader : cluster.testMembers()) {
          boolean seen = (boolean) result(reader.read(it -> it.commands().contains(written)));
          assertThat(seen).as("node %s sees %s", reader.id(), written).isTrue();
        }
      }
    }
  }

  @Test
  void waitsOnASlowNodeUntilEverythingAcknowledgedElsewhereIsApplied() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      cluster.testMember(3).config(it -> it.applyQueueBytes(1));
      cluster.startLed();
      cluster.testMember(3).process().holdStateMachine(true);
      for (int i = 0; i < 50; i++) {
        cluster.testMember(1).write();
      }

      CompletableFuture<List<String>> read = cluster.testMember(3).read(Journal::commands);
      cluster.runner().settle();
      boolean tooEarly = read.isDone();
      cluster.testMember(3).process().holdStateMachine(false);

      assertThat(tooEarly).isFalse();
      assertThat(result(read)).isEqualTo(cluster.testMember(1).machine().commands());
    }
  }

  @Test
  void tellsTheQueryHowFarItsNodeHasApplied() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      cluster.testMember(1).write();
      Journal.Entry last = cluster.testMember(1).machine().entries().get(0);

      Moment moment =
          (Moment) result(cluster.testMember(3).node().read(Consistency.LINEARIZABLE, at -> at));

      assertThat(moment.slot()).isGreaterThanOrEqualTo(last.at().slot());
      assertThat(moment.timeMillis()).isEqualTo(last.at().timeMillis());
    }
  }

  @Test
  void readsLocallyWithoutAQuorumAndRejectsALinearizableReadThatNobodyConfirms() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3)) {
      cluster.testMember(1).start();

      OperationResult local = OperationResult.of(cluster.testMember(1).readLocally(Journal::size));
      OperationResult linearizable =
          OperationResult.of(
              cluster.testMember(1).node().read(Consistency.LINEARIZABLE, at -> at, SHORT));

      assertThat(local).isEqualTo(new OperationResult.Done(0));
      assertThat(linearizable).isEqualTo(OperationResult.NO_LEADER_IN_TIME);
    }
  }

  @Test
  void readsLocallyWhatWasAppliedOnANodeThatIsCutOff() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      String written = cluster.testMember(3).write();
      cluster.isolate(cluster.testMember(3).id());
      cluster.testMember(1).write();

      OperationResult local =
          OperationResult.of(cluster.testMember(3).readLocally(Journal::commands));

      assertThat(local).isEqualTo(new OperationResult.Done(List.of(written)));
    }
  }

  @Test
  void isNotAnsweredByAFormerLeaderThatHasNotHeardOfItsSuccessor() {
    try (Cluster<Journal> cluster = VIRTUAL.stubborn(3).startLed()) {
      TestMember<Journal> former = cluster.testMember(Cluster.LEADER);
      cluster.isolate(former.id());
      cluster.awaitLeader(1, 3).write();

      OperationResult stale =
          OperationResult.of(former.node().read(Consistency.LINEARIZABLE, at -> at, SHORT));
      boolean stillBelieves = former.leads();
      cluster.network().healAll();
      String written = cluster.testMember(1).write();
      OperationResult current =
          OperationResult.of(former.read(it -> it.commands().contains(written)));

      assertThat(stillBelieves).isTrue();
      assertThat(stale).isEqualTo(OperationResult.NO_LEADER_IN_TIME);
      assertThat(current).isEqualTo(new OperationResult.Done(true));
    }
  }

  @Test
  void failsOnlyTheFutureOfAQueryThatThrows() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      RuntimeException exception = new IllegalStateException("no such question");
      Error error = new AssertionError("not even an exception");

      for (TestMember<Journal> testMember : cluster.testMembers()) {
        assertThat(OperationResult.of(testMember.read(it -> fail(exception))))
            .isEqualTo(new OperationResult.Thrown(exception));
        assertThat(OperationResult.of(testMember.readLocally(it -> fail(exception))))
            .isEqualTo(new OperationResult.Thrown(exception));
        assertThat(OperationResult.of(testMember.read(it -> fail(error))))
            .isEqualTo(new OperationResult.Thrown(error));
        assertThat(OperationResult.of(testMember.propose("on " + testMember.id())).isDone())
            .isTrue();
        assertThat(testMember.node().details().failure()).isEmpty();
        assertThat(testMember.node().details().pendingOperations()).isZero();
      }
    }
  }

  private static Object fail(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    throw (RuntimeException) failure;
  }

  private static Object result(CompletableFuture<?> future) {
    OperationResult answer = OperationResult.of(future);
    assertThat(answer).isInstanceOf(OperationResult.Done.class);
    return Objects.requireNonNull(((OperationResult.Done) answer).result());
  }
}
