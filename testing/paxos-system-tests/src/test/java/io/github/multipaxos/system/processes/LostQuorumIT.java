package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Continues a cluster of real processes after two of its three members are lost permanently. */
@Tag("full")
class LostQuorumIT {

  @TempDir private Path directory;

  @Test
  void continuesWithTheSurvivorAndRefusesTheLostMembers() {
    try (KvCluster cluster = KvCluster.start(3, directory)) {
      KvProcess survivor = cluster.node(1);
      JedisConnections.retrying(survivor, jedis -> jedis.set("before", "1"));
      cluster.node(2).kill();
      cluster.node(3).kill();
      survivor.terminate();

      List<String> shown = PaxosTool.run(directory, "recover", survivor.data().toString());
      assertThat(shown).anyMatch(line -> line.startsWith("may be lost"));
      List<String> written =
          PaxosTool.run(
              directory,
              "recover",
              survivor.data().toString(),
              "--to",
              directory.resolve("data-4").toString(),
              "--cluster",
              "default-2",
              "--accept-data-loss");
      assertThat(written).anyMatch(it -> it.startsWith("next: start node 4 of cluster default-2"));
      assertThat(written).last().asString().contains("never start the old members again");

      KvProcess alone = cluster.continueAs(survivor, 4, "default-2");
      List<KvProcess> added = cluster.join(5, 6);
      cluster.change(
          alone,
          List.of("ADD", "5", added.get(0).peerAddress(), "ADD", "6", added.get(1).peerAddress()),
          List.of(alone, added.get(0), added.get(1)));
      alone.kill(); // the new members are a majority
      String before = JedisConnections.retrying(added.get(1), jedis -> jedis.get("before"));
      assertThat(before).isEqualTo("1");
      JedisConnections.retrying(added.get(1), jedis -> jedis.set("after", "1"));
      alone.start(); // with itself as the only member
      alone.awaitReady();
      cluster.awaitLeader();
      cluster.assertReplicasAreEqual();

      refusesTheOldMember(cluster.node(2));
    }
  }

  /** Node 4 has the address that node 1 had, so the lost member finds it. */
  private static void refusesTheOldMember(KvProcess lost) {
    lost.start();
    lost.awaitReady();

    Wait.await("the refusal of the old member")
        .until(() -> lost.logged("leave the old members stopped") > 0);
    MinorityNode.assertRejectsOperations(lost);
  }
}
