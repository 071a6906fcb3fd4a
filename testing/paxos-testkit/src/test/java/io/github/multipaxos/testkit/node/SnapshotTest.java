package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.memory.MemorySnapshots;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that take snapshots, compact their logs, and start from both. */
class SnapshotTest implements Form.Repeated {

  private static List<String> write(TestMember<Journal> testMember, int count) {
    List<String> written = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      written.add(testMember.write());
    }
    return written;
  }

  private static boolean isVoteThrough(long slot, LogRecord record) {
    return record instanceof LogRecord.Voted voted && voted.slot() <= slot;
  }

  @Test
  void letsTheLogGoBelowTheOlderOfTwoSnapshots() {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1)) {
      Logs logs = new Logs(cluster);
      TestMember<Journal> testMember = cluster.start().testMember(1);
      write(testMember, 20);

      long first = Logs.snapshot(testMember);
      assertThat(testMember.node().details().snapshotSlot()).isEqualTo(first);
      write(testMember, 20);
      long second = Logs.snapshot(testMember);
      logs.awaitCompaction(testMember, first);

      assertThat(logs.of(testMember).compactions().all()).containsExactly(first);
      assertThat(Logs.snapshots(testMember)).containsExactly(second, first);
      assertThat(testMember.node().details().snapshotSlot()).isEqualTo(second);
      assertThat(testMember.disk().durableRecords())
          .noneMatch(record -> isVoteThrough(first, record))
          .anyMatch(record -> isVoteThrough(second, record));
    }
  }

  @Test
  void takesSnapshotsByItselfAndKeepsTwo() {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1)) {
      cluster.testMember(1).config(it -> it.snapshotBytes(1000));
      Logs logs = new Logs(cluster);
      TestMember<Journal> testMember = cluster.start().testMember(1);

      int compactions = 0;
      for (int i = 0; i < 2000 && compactions < 5; i++) {
        testMember.write();
        compactions = logs.of(testMember).compactions().size();
      }

      assertThat(compactions).isGreaterThanOrEqualTo(5);
      Logs.snapshot(testMember); // none of its own is being written any more
      assertThat(Logs.snapshots(testMember)).hasSize(2);
    }
  }

  @Test
  void startsFromItsSnapshotAndAppliesTheRestFromItsLog() {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1)) {
      Logs logs = new Logs(cluster);
      TestMember<Journal> testMember = cluster.start().testMember(1);
      List<String> all = write(testMember, 30);
      long slot = Logs.snapshot(testMember);
      all.addAll(write(testMember, 30));

      testMember.losePower();
      testMember.restart();
      cluster.awaitLeader();

      assertThat(OperationResult.of(testMember.read(Journal::commands)))
          .isEqualTo(new OperationResult.Done(all));
      assertThat(testMember.node().details().snapshotSlot()).isEqualTo(slot);
      assertThat(logs.of(testMember).readBacks().all())
          .isNotEmpty()
          .allMatch(read -> read.firstSlot() > slot);
    }
  }

  @Test
  void startsFromTheSnapshotBeforeWhenTheNewestIsDamaged() {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1)) {
      Logs logs = new Logs(cluster);
      TestMember<Journal> testMember = cluster.start().testMember(1);
      List<String> all = write(testMember, 30);
      long first = Logs.snapshot(testMember);
      all.addAll(write(testMember, 30));
      Logs.snapshot(testMember);
      logs.awaitCompaction(testMember, first);
      all.addAll(write(testMember, 30));

      testMember.losePower();
      assertThat(testMember.disk().snapshots().corrupt(100)).isTrue();
      testMember.restart();
      cluster.awaitLeader();

      assertThat(OperationResult.of(testMember.read(Journal::commands)))
          .isEqualTo(new OperationResult.Done(all));
      assertThat(testMember.node().details().snapshotSlot()).isEqualTo(first);
      assertThat(Logs.snapshots(testMember)).containsExactly(first);
    }
  }

  @Test
  void fetchesASnapshotWhenAllItsOwnAreDamaged() {
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3)) {
      Logs logs = new Logs(cluster);
      cluster.startLed();
      List<String> all = write(cluster.testMember(1), 30);
      logs.compact(List.copyOf(cluster.testMembers()));

      TestMember<Journal> failing = cluster.testMember(3);
      failing.losePower();
      damageAll(failing);
      failing.restart();

      assertThat(Journals.stabilize(cluster)).startsWith(all.toArray(String[]::new));
      NodeStatus status = NodeHandle.of(failing.node()).status();
      assertThat(status.snapshotSlot())
          .isIn(
              Logs.snapshots(cluster.testMember(1)).get(0),
              Logs.snapshots(cluster.testMember(2)).get(0));
      assertThat(status.transfer()).isEmpty();
    }
  }

  private static void damageAll(TestMember<Journal> testMember) {
    MemorySnapshots snapshots = testMember.disk().snapshots();
    List<SnapshotId> all = snapshots.list();
    assertThat(all).hasSize(2);
    snapshots.corrupt(0);
    assertThat(snapshots.open(all.get(0))).isEmpty();
    snapshots.remove(all.get(1));
  }

  /**
   * Its snapshot was durable before its log was, and the power went between the two. When that
   * snapshot is damaged later, its log has nothing to say of the slots between.
   */
  @Test
  void learnsAgainWhatOnlyADamagedSnapshotKnew() {
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3)) {
      Logs logs = new Logs(cluster);
      cluster.startLed();
      TestMember<Journal> failing = cluster.testMember(3);
      failing.machine().await(cluster.testMember(1).write());
      failing.disk().stallSyncs();
      List<String> unsynced = write(cluster.testMember(1), 20);
      failing.machine().await(unsynced.get(19));
      long ahead = Logs.snapshot(failing);
      failing.losePower();
      failing.disk().resumeSyncs();

      failing.restart();
      assertThat(failing.node().details().snapshotSlot()).isEqualTo(ahead);
      write(cluster.testMember(1), 5); // so that it has written down that more is chosen
      Journals.stabilize(cluster);
      failing.close();
      failing.disk().snapshots().corrupt(0);
      failing.restart();

      assertThat(Journals.stabilize(cluster)).containsAll(unsynced);
      assertThat(failing.node().details().failure()).isEmpty();
      assertThat(logs.of(failing).failures().all()).isEmpty();
    }
  }
}
