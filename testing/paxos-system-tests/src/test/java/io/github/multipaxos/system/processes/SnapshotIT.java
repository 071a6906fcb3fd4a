package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the processes of a cluster while they take, fetch and install snapshots. */
@Tag("full")
class SnapshotIT {

  /** The number of rounds in a build. Use -Dkill.rounds=30 for a longer run. */
  private static final int ROUNDS = Integer.getInteger("kill.rounds", 4);

  private static final int CLIENTS = 4;
  private static final String OFTEN = "64KiB";
  private static final int FILLER_BYTES = 4096;

  /** The bound of a data directory whose state has 2 MiB. */
  private static final long MOST_DISK_BYTES = 24L << 20;

  /** For so long after a transfer, a node keeps the snapshot and all of the log after it. */
  private static final Duration KEEPS_A_SENT_SNAPSHOT = Duration.ofSeconds(10);

  @TempDir private Path directory;

  @Test
  void survivesCrashesWhileTakingSnapshots() {
    Random random = new Random(1);
    try (KvCluster cluster =
            KvCluster.start(3, directory, "--snapshot-every", OFTEN, "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      for (int round = 0; round < ROUNDS; round++) {
        CrashIT.awaitProgress(workload, 200 + random.nextInt(400));
        KvProcess victim = cluster.node(1 + random.nextInt(3));
        victim.kill();
        cluster.startAll();
      }
      CrashIT.awaitProgress(workload, 300);

      assertThat(snapshotSlot(cluster.node(1))).isPositive();
      CrashIT.verify(cluster, workload);
      probe.verify();
      System.out.println(ROUNDS + " killed while snapshots are taken: " + workload);
    }
  }

  @Test
  void survivesCrashesWhileFetchingAndInstallingASnapshot() {
    Random random = new Random(2);
    try (KvCluster cluster =
            KvCluster.start(3, directory, "--snapshot-every", OFTEN, "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      fill(cluster.awaitLeader(), 300, 64);
      for (int round = 0; round < ROUNDS; round++) {
        KvProcess lagging = cluster.node(1 + random.nextInt(3));
        lagging.kill();
        fill(cluster.awaitLeader(), 300, 64);
        lagging.start();
        // Into the transfer, or the installation.
        CrashIT.runFor(Duration.ofMillis(300 + random.nextInt(1200)));
        lagging.kill();
        cluster.startAll();
      }
      CrashIT.awaitProgress(workload, 300);

      CrashIT.verify(cluster, workload);
      probe.verify();
      System.out.println(ROUNDS + " killed while a snapshot is fetched: " + workload);
    }
  }

  /** The node misses ten times the log that the other nodes keep. */
  @Test
  void catchesUpUnderLoadInAtMostTwoTransfersAndKeepsTheDiskBounded() {
    try (KvCluster cluster =
            KvCluster.start(3, directory, "--snapshot-every", "1MiB", "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      KvProcess leader = cluster.awaitLeader();
      KvProcess lagging =
          cluster.nodes().stream().filter(it -> it != leader).findFirst().orElseThrow();
      lagging.kill();
      for (int part = 0; part < 8; part++) { // 32 MiB of commands
        fill(leader, 1000, 500);
        assertThat(diskBytes(leader)).as("while a member is down").isLessThan(MOST_DISK_BYTES);
      }

      cluster.startAll();
      Wait.await("the lagging node to have a snapshot").until(() -> snapshotSlot(lagging) > 0);
      fill(lagging, 1, 1); // It answers when it has caught up, so every transfer has ended.
      CrashIT.runFor(KEEPS_A_SENT_SNAPSHOT);
      fill(leader, 1500, 500); // The next snapshots remove what was kept for the transfer.

      for (KvProcess node : cluster.nodes()) {
        assertThat(diskBytes(node)).as("node %d", node.id()).isLessThan(MOST_DISK_BYTES);
      }
      CrashIT.verify(cluster, workload);
      probe.verify();

      assertThat(lagging.logged("installs snapshot")).isBetween(1L, 2L);
      System.out.println("caught up by snapshot: " + workload);
    }
  }

  private static long snapshotSlot(KvProcess node) {
    return Long.parseLong(KvCluster.info(node).get("snapshot_slot"));
  }

  /** Writes values of 4 KiB to the given number of keys through one node. */
  private static void fill(KvProcess node, int values, int keys) {
    String filler = "x".repeat(FILLER_BYTES);
    AtomicInteger written = new AtomicInteger();
    while (written.get() < values) { // in parts, because each call has a limit of time
      int end = Math.min(values, written.get() + 250);
      JedisConnections.retrying(
          node,
          jedis -> {
            for (int i = written.get(); i < end; i = written.incrementAndGet()) {
              jedis.set("filler-" + i % keys, filler);
            }
            return written;
          });
    }
  }

  private static long diskBytes(KvProcess node) {
    try (Stream<Path> files = Files.list(node.data())) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
