package io.github.multipaxos.testkit.node;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Watches the logs of a cluster shrink. */
final class Logs {

  private final Cluster<Journal> cluster;
  private final Map<NodeId, SpyLog> logs = new ConcurrentHashMap<>();

  /** Watches every log of a cluster that is not started yet. */
  Logs(Cluster<Journal> cluster) {
    this.cluster = cluster;
    for (TestMember<Journal> testMember : cluster.testMembers()) {
      testMember.log(
          plain -> {
            SpyLog spy = new SpyLog(plain, cluster.runner());
            logs.put(testMember.id(), spy);
            return spy.proxy();
          });
    }
  }

  /** Returns the log that the node has open since its last start. */
  SpyLog of(TestMember<Journal> testMember) {
    return logs.get(testMember.id());
  }

  /** Takes a snapshot on that node and returns its slot. */
  static long snapshot(TestMember<Journal> testMember) {
    OperationResult answer = OperationResult.of(testMember.node().snapshot());
    return (Long) ((OperationResult.Done) answer).result();
  }

  /**
   * Takes two snapshots on each of these nodes, with writes before and in between, and waits until
   * their logs are compacted up to the first. On each node, the first snapshot covers all earlier
   * writes; the second is the same on all nodes.
   */
  void compact(List<TestMember<Journal>> testMembers) {
    String before = cluster.testMember(1).write();
    testMembers.forEach(testMember -> testMember.machine().await(before));
    List<Long> first = testMembers.stream().map(Logs::snapshot).toList();
    String between = cluster.testMember(1).write();
    for (int i = 0; i < testMembers.size(); i++) {
      testMembers.get(i).machine().await(between);
      snapshot(testMembers.get(i));
      awaitCompaction(testMembers.get(i), first.get(i));
    }
  }

  void awaitCompaction(TestMember<Journal> testMember, long throughSlot) {
    of(testMember)
        .compactions()
        .awaitOne("the log of node " + testMember.id() + " to shrink", it -> it >= throughSlot);
  }

  static List<Long> snapshots(TestMember<Journal> testMember) {
    return testMember.disk().snapshots().list().stream().map(SnapshotId::slot).toList();
  }
}
