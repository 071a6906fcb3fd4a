package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a voter does not vote after its data directory was lost or replaced by a backup. */
@Tag("full")
class LostDirectoryIT {

  private static final int CLIENTS = 4;

  /** The exit code of kv-server after a failure. */
  private static final int FAILED = 3;

  @TempDir private Path directory;

  @Test
  void doesNotVoteWithoutItsDirectoryAndContinuesAfterItIsRestored() throws IOException {
    try (KvCluster cluster = KvCluster.start(3, directory);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      CrashIT.awaitProgress(workload, 200);
      KvProcess victim = cluster.awaitLeader();
      Path aside = directory.resolve("aside");
      victim.kill();
      Files.move(victim.data(), aside); // has the same effect for the node as rm -rf

      victim.start();

      assertThat(victim.awaitExit()).isEqualTo(FAILED);
      assertThat(victim.lastErrors()).contains("must not vote again");
      CrashIT.awaitProgress(workload, 200);
      TemporaryDirectory.remove(victim.data());
      Files.move(aside, victim.data());
      cluster.startAll();
      CrashIT.awaitProgress(workload, 200);
      CrashIT.verify(cluster, workload);
      System.out.println("lost and restored a directory: " + workload);
    }
  }

  @Test
  void doesNotVoteWithAnOldCopyOfItsDirectory() throws IOException {
    try (KvCluster cluster = KvCluster.start(3, directory);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      CrashIT.awaitProgress(workload, 100);
      KvProcess victim = cluster.awaitLeader();
      Path backup = directory.resolve("backup");
      Path aside = directory.resolve("aside");
      victim.kill();
      copy(victim.data(), backup);
      cluster.startAll();
      awaitRead(victim); // its peers have recorded this start
      CrashIT.awaitProgress(workload, 200);
      victim.kill();
      Files.move(victim.data(), aside);
      Files.move(backup, victim.data());

      victim.start();

      assertThat(victim.awaitExit()).isEqualTo(FAILED);
      assertThat(victim.lastErrors()).contains("must not vote again");
      victim.start(); // the refusal is persistent and does not depend on its peers
      assertThat(victim.awaitExit()).isNotZero();
      CrashIT.awaitProgress(workload, 200);
      TemporaryDirectory.remove(victim.data());
      Files.move(aside, victim.data());
      cluster.startAll();
      CrashIT.verify(cluster, workload);
      System.out.println("refused an old copy of a directory: " + workload);
    }
  }

  /** Waits until the node answers a linearizable read, for which it has to reach the leader. */
  private static void awaitRead(KvProcess node) {
    boolean exists = JedisConnections.retrying(node, jedis -> jedis.exists("never written"));
    assertThat(exists).isFalse();
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectory(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }
}
