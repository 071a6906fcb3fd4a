package io.github.multipaxos.system.processes;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces a member that is lost with its data, while clients write. */
@Tag("full")
class ReplaceMemberIT {

  @TempDir private Path directory;

  @Test
  void toleratesTheNextFailureAfterALostMemberIsReplaced() {
    try (KvCluster cluster = KvCluster.start(3, directory);
        KvWorkload workload = KvWorkload.start(cluster, 4)) {
      CrashIT.awaitProgress(workload, 200);
      KvProcess lost = cluster.awaitLeader();
      lost.kill();
      CrashIT.awaitProgress(workload, 200);

      KvProcess added = cluster.startReplacement(lost, 4);
      KvProcess survivor = cluster.node(lost.id() == 1 ? 2 : 1);
      cluster.change(
          survivor,
          List.of("REPLACE", "" + lost.id(), "" + added.id(), added.peerAddress()),
          List.copyOf(cluster.nodes()));

      CrashIT.awaitProgress(workload, 200);
      survivor.kill(); // the remaining old member and the new one are a majority
      CrashIT.awaitProgress(workload, 200);
      survivor.start(); // with the first list of members
      survivor.awaitReady();
      added.kill();
      CrashIT.awaitProgress(workload, 200);
      cluster.moveToOtherAddresses(); // the log has an old one of the new member
      CrashIT.awaitProgress(workload, 200);
      CrashIT.verify(cluster, workload);
      System.out.println("replaced a member: " + workload);
    }
  }
}
