package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/** Checks that the disk usage stays limited under many small writes, pipelined or one at a time. */
@Tag("full")
class BoundedDiskIT {

  /** The number of writes in a build. Use -Dsmall.writes=100000000 for a full run. */
  private static final long WRITES = Long.getLong("small.writes", 400_000);

  private static final int CLIENTS = 4;
  private static final int AT_ONCE = 1000;
  private static final int COUNTERS = 100;

  /**
   * Covers the log of two snapshot intervals, the log written during a snapshot, the current
   * segment and a reserved one.
   */
  private static final long MOST_BYTES = 40L << 20;

  private static final int LONE_WRITES = 3000;

  /**
   * Covers two snapshots with 256 KiB of log each, three segments, and the log written meanwhile.
   */
  private static final long MOST_LONE_BYTES = 5L << 20;

  @TempDir private Path directory;

  @Test
  void keepsTheDiskBoundedUnderManySmallWrites() {
    AtomicLong written = new AtomicLong();
    AtomicLong mostBytes = new AtomicLong();
    try (KvCluster cluster = KvCluster.start(3, directory, "--snapshot-every", "4MiB")) {
      KvProcess leader = cluster.awaitLeader();
      List<CompletableFuture<Void>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(CompletableFuture.runAsync(() -> write(leader, written)));
      }
      CompletableFuture<Void> all =
          CompletableFuture.allOf(clients.toArray(CompletableFuture[]::new));
      AtomicLong printedPercent = new AtomicLong();
      Wait.await("all writes to complete")
          .watching(written::get)
          .pollInterval(Duration.ofMillis(200))
          .until(
              () -> {
                long bytes = mostBytes.accumulateAndGet(mostBytes(cluster), Math::max);
                printProgress(100 * written.get() / WRITES, bytes, printedPercent);
                return all.isDone();
              });
      all.join();

      cluster.assertReplicasAreEqual();
      try (Jedis jedis = JedisConnections.open(cluster.node(1))) {
        long sum = 0;
        for (int i = 0; i < COUNTERS; i++) {
          sum += Long.parseLong(jedis.get("counter-" + i));
        }
        assertThat(sum).isEqualTo(WRITES);
      }
      assertThat(mostBytes.get()).isLessThan(MOST_BYTES);
    }
  }

  /** Each write is a separate batch and uses more than a hundred times its size on disk. */
  @Test
  void keepsTheDiskBoundedUnderWritesThatArriveOneAtATime() {
    try (KvCluster cluster =
        KvCluster.start(1, directory, "--snapshot-every", "256KiB", "--segment-size", "1MiB")) {
      KvProcess node = cluster.awaitLeader();
      long mostBytes = 0;
      try (Jedis jedis = JedisConnections.open(node)) {
        for (int i = 0; i < LONE_WRITES; i++) {
          jedis.set("key-" + i % COUNTERS, "value");
          if (i % 50 == 0) {
            mostBytes = Math.max(mostBytes, mostBytes(cluster));
          }
        }
      }

      assertThat(mostBytes).isLessThan(MOST_LONE_BYTES);
    }
  }

  private static void printProgress(long percent, long mostBytes, AtomicLong printedPercent) {
    if (percent >= printedPercent.get() + 10) {
      printedPercent.set(percent);
      System.out.println(percent + " % written, largest data directory: " + mostBytes + " bytes");
    }
  }

  private static void write(KvProcess leader, AtomicLong written) {
    try (Jedis jedis = JedisConnections.open(leader)) {
      for (long left = WRITES / CLIENTS; left > 0; left -= AT_ONCE) {
        Pipeline pipeline = jedis.pipelined();
        List<Response<Long>> answers = new ArrayList<>();
        for (int i = 0; i < Math.min(left, AT_ONCE); i++) {
          answers.add(pipeline.incr("counter-" + i % COUNTERS));
        }
        pipeline.sync();
        answers.forEach(Response::get); // throws if the server returned an error
        written.addAndGet(answers.size());
      }
    }
  }

  private static long mostBytes(KvCluster cluster) {
    return cluster.nodes().stream().mapToLong(BoundedDiskIT::diskBytes).max().orElseThrow();
  }

  private static long diskBytes(KvProcess node) {
    try (Stream<Path> files = Files.list(node.data())) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
