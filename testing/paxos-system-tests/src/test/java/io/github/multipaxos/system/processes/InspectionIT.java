package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Runs the shipped {@code paxos.jar} on the directory of a node that was killed. */
@Tag("full")
class InspectionIT {

  @TempDir private Path directory;

  @Test
  void inspectsEveryFileOfAKilledNode() throws Exception {
    Path data = createEveryKindOfFile();

    assertThat(names(data))
        .contains("identity", "peers", "lock")
        .anyMatch(name -> name.matches("segment-[0-9]+\\.log"))
        .anyMatch(name -> name.matches("reserve-[0-9]+\\.tmp"))
        .anyMatch(name -> name.matches("snapshot-[0-9]+\\.bin"))
        .anyMatch(name -> name.matches("snapshot-[0-9]+\\.bin\\.part"));
    assertThat(PaxosTool.run(directory, "log", "verify", data.toString()))
        .last()
        .asString()
        .startsWith("intact: ");
    assertThat(PaxosTool.run(directory, "log", "stat", data.toString()))
        .anyMatch(line -> line.startsWith("snapshots"));
    assertThat(PaxosTool.run(directory, "log", "dump", data.toString()))
        .anyMatch(line -> line.contains("voted slot="));
    assertThat(PaxosTool.run(directory, "log", "dump", "--snapshots", data.toString()))
        .hasSizeGreaterThanOrEqualTo(2);
  }

  /** Returns a directory with every kind of file that a running node has. */
  private Path createEveryKindOfFile() throws IOException {
    String value = "x".repeat(4096);
    try (KvCluster cluster =
        KvCluster.start(1, directory, "--segment-size", "1MiB", "--snapshot-every", "256KiB")) {
      KvProcess node = cluster.awaitLeader();
      try (Jedis jedis = JedisConnections.open(node)) {
        Wait.await("two snapshots and a segment in reserve")
            .pollInterval(Duration.ofMillis(1))
            .until(
                () -> {
                  jedis.set("key", value);
                  List<String> names = names(node.data());
                  return names.stream().anyMatch(name -> name.startsWith("reserve-"))
                      && names.stream().filter(name -> name.endsWith(".bin")).count() == 2;
                });
      }
      node.kill();
      truncateOlderSnapshot(node.data());
      return node.data();
    }
  }

  /** Turns the older snapshot into a partial one, as during a transfer from a peer. */
  private static void truncateOlderSnapshot(Path data) throws IOException {
    String name = names(data).stream().filter(it -> it.endsWith(".bin")).findFirst().orElseThrow();
    Path part = Files.move(data.resolve(name), data.resolve(name + ".part"));
    try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
      channel.truncate(channel.size() / 2);
    }
  }

  private static List<String> names(Path data) throws IOException {
    try (Stream<Path> files = Files.list(data)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
