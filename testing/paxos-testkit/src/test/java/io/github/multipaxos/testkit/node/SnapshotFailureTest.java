package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.NodeId;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node continues without a snapshot, but stops if one was only partly restored. */
class SnapshotFailureTest {

  private static final OperationResult SNAPSHOT_FAILED =
      new OperationResult.Rejected(ErrorCodes.SNAPSHOT_FAILED);

  static Stream<Named<Runnable>> failures() {
    return Stream.of(
        Named.of("exception", SnapshotFailureTest::throwException),
        Named.of("error", SnapshotFailureTest::throwError));
  }

  private static void throwException() {
    throw new IllegalStateException("cannot be captured now");
  }

  private static void throwError() {
    throw new StackOverflowError("too deep a tree");
  }

  @ParameterizedTest
  @MethodSource("failures")
  void goesOnWhenTheStateMachineCannotBeCaptured(Runnable failure) {
    try (Cluster<Journal> cluster = VIRTUAL.quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      testMember.write();
      testMember.machine().beforeCapture(failure);

      OperationResult answer = OperationResult.of(testMember.node().snapshot());
      testMember.write();
      testMember.machine().beforeCapture(() -> {});

      assertThat(answer).isEqualTo(SNAPSHOT_FAILED);
      assertThat(Logs.snapshots(testMember)).isEmpty();
      assertThat(Logs.snapshot(testMember))
          .isGreaterThanOrEqualTo(testMember.node().details().appliedSlot());
    }
  }

  @ParameterizedTest
  @MethodSource("failures")
  void goesOnWhenTheStateMachineCannotBeWritten(Runnable failure) {
    try (Cluster<Journal> cluster = VIRTUAL.quick(1).start()) {
      TestMember<Journal> testMember = cluster.testMember(1);
      testMember.write();
      testMember.machine().beforeWriting(failure);

      OperationResult answer = OperationResult.of(testMember.node().snapshot());
      testMember.write();
      testMember.machine().beforeWriting(() -> {});

      assertThat(answer).isEqualTo(SNAPSHOT_FAILED);
      assertThat(Logs.snapshots(testMember)).isEmpty();
      assertThat(Logs.snapshot(testMember))
          .isGreaterThanOrEqualTo(testMember.node().details().appliedSlot());
    }
  }

  @Test
  void goesOnWithoutSnapshotsAndWithItsWholeLogWhileTheDiskIsFull() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(1)) {
      Logs logs = new Logs(cluster);
      cluster.testMember(1).config(it -> it.snapshotBytes(500));
      TestMember<Journal> testMember = cluster.start().testMember(1);
      long ofFounding = testMember.node().details().snapshotSlot();
      logs.of(testMember).failingSnapshots().fill(true);

      while (logs.of(testMember).failingSnapshots().failures().size() < 3) {
        testMember.write();
      }
      OperationResult answer = OperationResult.of(testMember.node().snapshot());
      assertThat(answer).isEqualTo(SNAPSHOT_FAILED);
      assertThat(testMember.node().details().snapshotSlot()).isEqualTo(ofFounding);
      assertThat(logs.of(testMember).compactions().all()).isEmpty();
      logs.of(testMember).failingSnapshots().fill(false);
      while (logs.of(testMember).compactions().size() == 0) {
        testMember.write();
      }

      assertThat(testMember.node().details().failure()).isEmpty();
    }
  }

  @Test
  void triesAgainToFetchASnapshotWhenThereIsRoomForIt() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      Logs logs = new Logs(cluster);
      cluster.startLed();
      TestMember<Journal> away = cluster.testMember(3);
      cluster.isolate(away.id());
      cluster.testMember(1).write();
      logs.compact(List.of(cluster.testMember(1), cluster.testMember(2)));
      FailingSnapshots disk = logs.of(away).failingSnapshots();

      disk.fill(true);
      cluster.network().healAll();
      disk.failures().await("two attempts", all -> all.size() >= 2);
      assertThat(away.node().details().failure()).isEmpty();
      assertThat(away.node().details().health().isReady()).isFalse();
      assertThat(away.node().details().shortage().orElseThrow()).contains("no space left");
      assertThat(away.node().details().warnings())
          .extracting(NodeWarning::code)
          .containsExactly(NodeWarning.DOWNLOAD_FAILED);
      assertThat(away.node().details().health().isReady()).isFalse();
      assertThat(away.node().details().health().reasons())
          .anyMatch(it -> it.startsWith("this node cannot catch up"));
      disk.fill(false);

      Journals.stabilize(cluster);
      assertThat(away.node().details().shortage()).isEmpty();
      assertThat(away.node().details().snapshotSlot()).isPositive();
    }
  }

  @Test
  void stopsWhenAFetchedSnapshotCannotBeRestoredAndCatchesUpOnceThatIsMended() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3)) {
      Logs logs = new Logs(cluster);
      cluster.startLed();
      TestMember<Journal> away = cluster.testMember(3);
      cluster.isolate(away.id());
      cluster.testMember(1).write();
      logs.compact(List.of(cluster.testMember(1), cluster.testMember(2)));
      away.machine().beforeRestore(SnapshotFailureTest::throwException);

      cluster.network().healAll();
      String reason = away.awaitFailure();
      away.close();
      away.restart();

      assertThat(reason)
          .contains("a snapshot could not be restored")
          .contains("cannot be captured now");
      Journals.stabilize(cluster);
    }
  }

  @Test
  void doesNotStartFromASnapshotThatCannotBeRestored() {
    AtomicBoolean isBroken = new AtomicBoolean();
    try (Cluster<Journal> cluster = THREADS.cluster(1, id -> journal(id, isBroken.get()))) {
      TestMember<Journal> testMember = cluster.start().testMember(1);
      String before = testMember.write();
      Logs.snapshot(testMember);
      testMember.close();

      isBroken.set(true);
      assertThatThrownBy(testMember::start)
          .isInstanceOf(UncheckedIOException.class)
          .cause()
          .hasMessageContaining("a snapshot could not be restored")
          .hasMessageContaining("fix the cause, then restart the node");
      Threads.awaitEnd("paxos-" + cluster.name());
      isBroken.set(false);
      testMember.start();

      assertThat(testMember.machine().commands()).containsExactly(before);
    }
  }

  private static Journal journal(NodeId id, boolean isBroken) {
    Journal journal = new Journal(id, Waiter.POLLING);
    if (isBroken) {
      journal.beforeRestore(SnapshotFailureTest::throwException);
    }
    return journal;
  }
}
