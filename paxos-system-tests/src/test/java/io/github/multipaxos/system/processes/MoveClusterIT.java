package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces all members of a cluster while clients write: one after the other while leaders crash,
 * and all at once. Then the cluster grows to five members and shrinks to one.
 */
@Tag("full")
class MoveClusterIT {

  @TempDir private Path directory;

  @Test
  void losesNothingWhileAllMembersAreReplacedAndLeadersCrash() {
    try (KvCluster cluster = KvCluster.start(3, directory);
        KvWorkload workload = KvWorkload.start(cluster, 4)) {
      List<KvProcess> first = List.copyOf(cluster.nodes());
      List<KvProcess> second = cluster.join(4, 5, 6);
      for (int i = 0; i < 3; i++) {
        replaceWhileTheLeaderCrashes(cluster, first.get(i), second.get(i));
        CrashIT.awaitProgress(workload, 100);
      }
      System.out.println("replaced one by one, leader killed each time: " + workload);

      first.forEach(KvProcess::kill);
      List<KvProcess> third = cluster.join(7, 8, 9, 10, 11);
      workload.forgetLongestGap();
      move(cluster, second, third.subList(0, 3));
      CrashIT.awaitProgress(workload, 100);
      System.out.println("replaced all at once: " + workload);

      grow(cluster, third);
      CrashIT.awaitProgress(workload, 100);
      shrink(cluster, third.get(4));
      CrashIT.awaitProgress(workload, 100);
      assertThat(cluster.leader()).contains(third.get(4));
      CrashIT.verify(cluster, workload);
      System.out.println("moved, grown to 5, shrunk to 1: " + workload);
    }
  }

  /** The removed nodes continue to run, and must not disturb the others. */
  private static void replaceWhileTheLeaderCrashes(
      KvCluster cluster, KvProcess old, KvProcess added) {
    KvProcess leader = cluster.awaitLeader();
    KvProcess other =
        cluster.nodes().stream().filter(it -> it != leader && it != old).findAny().orElseThrow();
    List<KvProcess> next = new ArrayList<>(cluster.nodes());
    next.set(next.indexOf(old), added);

    CompletableFuture<Void> change =
        CompletableFuture.runAsync(() -> cluster.change(other, replacing(old, added), next));
    leader.kill();
    leader.start();
    change.join();
    leader.awaitReady();
  }

  private static List<String> replacing(KvProcess old, KvProcess added) {
    return List.of("REPLACE", "" + old.id(), "" + added.id(), added.peerAddress());
  }

  private static void move(KvCluster cluster, List<KvProcess> from, List<KvProcess> to) {
    List<String> edits = new ArrayList<>();
    for (int i = 0; i < from.size(); i++) {
      edits.addAll(replacing(from.get(i), to.get(i)));
    }
    cluster.change(from.get(0), edits, to);
  }

  private static void grow(KvCluster cluster, List<KvProcess> members) {
    List<String> edits = new ArrayList<>();
    for (KvProcess added : members.subList(3, 5)) {
      edits.addAll(List.of("ADD", "" + added.id(), added.peerAddress()));
    }
    cluster.change(members.get(0), edits, members);
  }

  private static void shrink(KvCluster cluster, KvProcess last) {
    List<String> edits = new ArrayList<>();
    for (KvProcess removed : cluster.nodes()) {
      if (removed != last) {
        edits.addAll(List.of("REMOVE", "" + removed.id()));
      }
    }
    cluster.change(last, edits, List.of(last));
  }
}
