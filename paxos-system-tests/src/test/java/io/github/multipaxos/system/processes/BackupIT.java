package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Backs up real processes while clients write, and compares what a new cluster has. */
@Tag("full")
class BackupIT {

  @TempDir private Path directory;

  /** Writes the keys 1, 2, 3 and so on, each when the one before it was acknowledged. */
  private static final class Writer implements AutoCloseable {
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicInteger written = new AtomicInteger();
    private final Thread thread;

    Writer(KvProcess node) {
      thread = new Thread(() -> write(node), "writer");
      thread.start();
    }

    private void write(KvProcess node) {
      try (Jedis jedis = JedisConnections.open(node)) {
        while (!isOver.get()) {
          int next = written.get() + 1;
          jedis.set("key-" + next, "value-" + next);
          written.set(next);
        }
      }
    }

    int awaitMore(int count) {
      int wanted = written.get() + count;
      Wait.await().watching(written::get).until(() -> written.get() >= wanted);
      return written.get();
    }

    @Override
    public void close() {
      isOver.set(true);
      Wait.await().until(() -> !thread.isAlive());
    }
  }

  @Test
  void containsWhatWasAcknowledgedBeforeAndNoGaps() {
    String backup = directory.resolve("kv.backup").toString();
    int acknowledged;
    KvProcess follower;
    try (KvCluster cluster =
        KvCluster.start(3, directory, "--status-port", "0", "--status-changes")) {
      KvProcess leader = cluster.awaitLeader();
      follower = cluster.nodes().stream().filter(it -> it != leader).findFirst().orElseThrow();
      try (Writer writer = new Writer(leader)) {
        acknowledged = writer.awaitMore(100);
        String endpoint = follower.statusPage().getAuthority();
        PaxosTool.ask(endpoint, directory, "backup", backup);
        writer.awaitMore(100); // the old cluster goes on
      }
    }

    assertThat(restoredKeys(follower, backup)).isGreaterThanOrEqualTo(acknowledged);
  }

  /** Starts a new cluster from a backup, and returns the number of its keys, which have no gap. */
  private int restoredKeys(KvProcess old, String backup) {
    String name = "restored";
    Path data = directory.resolve(name);
    PaxosTool.run(directory, "restore", backup, "--to", data.toString(), "--cluster", name);
    KvProcess node =
        new KvProcess(4, old.port(), "4=" + old.peerAddress(), data, List.of("--cluster", name));
    node.start();
    try {
      node.awaitReady();
      try (Jedis jedis = JedisConnections.open(node)) {
        int keys = (int) jedis.dbSize();
        for (int key = 1; key <= keys; key++) {
          assertThat(jedis.get("key-" + key)).isEqualTo("value-" + key);
        }
        return keys;
      }
    } finally {
      node.kill();
    }
  }
}
