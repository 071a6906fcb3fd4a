package io.github.multipaxos.examples.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.system.formats.Sample;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts hosts on the directories and backups that three hosts of commit 0b0a6a96 wrote. Each group
 * has 7 items. Only host 1 has snapshots, and host 3 was killed.
 */
class StoredHostsTest {

  private static final List<String> GROUPS = List.of(PaxosHost.MAIN, "orders", "stock");

  @TempDir private Path directory;
  private final List<PaxosHost> hosts = new ArrayList<>();
  private final List<PaxosNode<Long, Long>> replicas = new ArrayList<>();

  @BeforeEach
  void unpack() throws IOException {
    Sample.at("0b0a6a96/directories/hosts.zip").unpackInto(directory);
  }

  @AfterEach
  void stop() {
    hosts.forEach(PaxosHost::close);
  }

  @Test
  void everyGroupContinuesOnEveryHost() throws IOException {
    Members members = Loopback.members(3);
    for (int id = 1; id <= 3; id++) {
      start("shop", id, members, directory.resolve("h" + id));
    }

    assertAllHaveTheirItems();
  }

  @Test
  @Tag("full")
  void theBackupsRestoreEveryGroup() throws IOException {
    Path data = directory.resolve("restored");
    String saved = directory.resolve("saved").toString();

    int exitCode =
        Commands.paxos()
            .execute("restore", saved, "--all", "--host=1", "--to=" + data, "--cluster=shop-2");

    assertThat(exitCode).isZero();
    start("shop-2", 1, Loopback.members(1), data);
    assertAllHaveTheirItems();
  }

  private void assertAllHaveTheirItems() {
    for (PaxosNode<Long, Long> replica : replicas) {
      assertThat(replica.propose(0L).join()).as("%s", replica.details().identity()).isEqualTo(7);
    }
  }

  private void start(String cluster, int id, Members members, Path data) throws IOException {
    PaxosHost host =
        PaxosHost.builder()
            .cluster(cluster)
            .self(id)
            .members(members)
            .data(data)
            .existing()
            .settings(Settings.of(Map.of("operation-timeout", "1m", "max-reconnect", "50ms")))
            .start();
    hosts.add(host);
    for (String group : GROUPS) {
      PaxosNode.Builder<Long, Long> node = PaxosNode.builder(new Stock(), Codec.longs());
      host.group(group).accept(node);
      replicas.add(node.start());
    }
  }
}
