package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/** Checks that a cluster repairs log segments that were corrupted while the nodes were down. */
@Tag("full")
class DamagedLogIT {

  private static final int CLIENTS = 4;
  private static final int VALUES = 2000;
  private static final int VALUE_BYTES = 3000;
  private static final int DAMAGED_BYTES = 8192;

  @TempDir private Path directory;

  /** No segment is corrupt on two nodes, so every slot is intact on at least two nodes. */
  @Test
  void repairsADifferentSegmentOnEachOfThreeNodes() throws IOException {
    Random random = new Random(3);
    try (KvCluster cluster =
            KvCluster.start(3, directory, "--segment-size", "1MiB", "--status-port", "0");
        LivenessProbe probe = LivenessProbe.start(cluster);
        KvWorkload workload = KvWorkload.start(cluster, CLIENTS)) {
      JedisConnections.retrying(cluster.awaitLeader(), DamagedLogIT::fill);
      for (KvProcess node : cluster.nodes()) {
        JedisConnections.retrying(node, Jedis::dbSize); // returns when the node has every value
      }
      CrashIT.awaitProgress(workload, 200);
      cluster.nodes().forEach(KvProcess::kill);
      damage(cluster.node(1), 800, random); // more than two segments apart, and before the last one
      damage(cluster.node(2), 1500, random);
      damage(cluster.node(3), 100, random);

      cluster.startAll();

      CrashIT.awaitProgress(workload, 200);
      CrashIT.verify(cluster, workload);
      probe.verify();
      for (KvProcess node : cluster.nodes()) {
        assertThat(node.logged("has lost records"))
            .as("log of node %s about its corrupt segment", node.id())
            .isPositive();
      }
      System.out.println("repaired a segment on each node: " + workload);
    }
  }

  private static List<String> fill(Jedis jedis) {
    Pipeline pipeline = jedis.pipelined();
    List<Response<String>> replies =
        IntStream.range(0, VALUES)
            .mapToObj(
                i -> pipeline.set("filler-" + i, mark(i).repeat(VALUE_BYTES / mark(i).length())))
            .toList();
    pipeline.sync();
    return replies.stream().map(Response::get).toList(); // throws if a write has failed
  }

  private static String mark(int value) {
    return "<value " + value + ">";
  }

  private static List<Path> segments(KvProcess node) throws IOException {
    try (Stream<Path> files = Files.list(node.data())) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("segment-"))
          .sorted()
          .toList();
    }
  }

  /**
   * Overwrites the place at which a node has stored a value. Each node fills its segments
   * differently.
   */
  private static void damage(KvProcess node, int value, Random random) throws IOException {
    byte[] noise = new byte[DAMAGED_BYTES];
    random.nextBytes(noise);
    for (Path segment : segments(node)) {
      int at = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(mark(value));
      if (at >= 0) {
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
          channel.write(ByteBuffer.wrap(noise), Math.min(at, channel.size() - noise.length));
        }
        return;
      }
    }
    throw new AssertionError("the log of node " + node.id() + " lacks value " + value);
  }
}
