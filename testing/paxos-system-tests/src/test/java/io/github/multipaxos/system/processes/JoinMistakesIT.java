package io.github.multipaxos.system.processes;

import static io.github.multipaxos.testkit.process.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Starts new members in the wrong way, and checks that the cluster is unharmed. */
@Tag("full")
class JoinMistakesIT {

  @TempDir private Path directory;
  private final List<KvProcess> started = new ArrayList<>();

  @AfterEach
  void killProcesses() {
    started.forEach(KvProcess::kill);
  }

  private KvProcess start(int id, int port, String members, Path data, String... options) {
    KvProcess node = new KvProcess(id, port, members, data, List.of(options));
    node.start();
    started.add(node);
    node.awaitReady();
    return node;
  }

  private static void assertValue(KvProcess node, String value) {
    JedisConnections.retrying(node, jedis -> jedis.set("owner", value, SetParams.setParams().nx()));
    String found = JedisConnections.retrying(node, jedis -> jedis.get("owner"));
    assertThat(found).isEqualTo(value);
  }

  /** Rule N5. Nodes 2 and 3 would be a majority of their own first epoch. */
  @Test
  void confirmsNoNewMembersThatWereStartedWithoutJoin() {
    try (KvCluster cluster = KvCluster.start(1, directory)) {
      KvProcess first = cluster.awaitLeader();
      List<Integer> ports = KvCluster.freePorts(4);
      String two = "127.0.0.1:" + ports.get(0);
      String three = "127.0.0.1:" + ports.get(1);
      KvCluster.request(first, List.of("LEARNER", "2", two, "LEARNER", "3", three));
      String list = "1=" + first.peerAddress() + ",2=" + two + ",3=" + three;

      for (int id = 2; id <= 3; id++) {
        KvProcess node = start(id, ports.get(id), list, directory.resolve("data-" + id));
        await().until(() -> node.logged("joinsAs() or --join-as") > 0);
      }

      assertValue(first, "first");
      assertThat(started).allMatch(it -> it.logged("confirmed by every other member") == 0);
    }
  }

  /** Rules N9 and N11. Node 4 knows other directories under all ids of the second cluster. */
  @Test
  void refusesAJoiningNodeThatHasReachedAnotherClusterBefore() throws IOException {
    try (KvCluster wrong = KvCluster.start(2, Files.createDirectory(directory.resolve("a")));
        KvCluster right = KvCluster.start(2, Files.createDirectory(directory.resolve("b")))) {
      assertValue(wrong.node(1), "wrong");
      assertValue(right.node(1), "right");
      KvProcess joiner = wrong.join(4).get(0);
      await().until(() -> !KvCluster.info(joiner).get("applied_slot").equals("0"));
      joiner.kill();
      String list = "1=" + right.node(1).peerAddress() + ",4=" + joiner.peerAddress();
      start(4, joiner.port(), list, joiner.data(), "--join");

      KvCluster.request(right.node(1), List.of("LEARNER", "4", joiner.peerAddress()));

      for (KvProcess voter : right.nodes()) {
        await().until(() -> voter.logged("belong to different clusters") > 0);
        assertValue(voter, "right");
      }
    }
  }

  /**
   * Rule N11. The wrong cluster has no voter id in common with the right one, a later epoch, and so
   * long a history that the two cannot be compared.
   */
  @Test
  void keepsItsStateWhenANewMemberBringsThatOfAnotherCluster() throws IOException {
    String[] options = {"--durability", "unsafe-no-sync", "--snapshot-every", "256KiB"};
    try (KvCluster wrong =
            KvCluster.start(1, Files.createDirectory(directory.resolve("a")), options);
        KvCluster right =
            KvCluster.start(2, Files.createDirectory(directory.resolve("b")), options)) {
      assertValue(wrong.node(1), "wrong");
      try (Jedis jedis = JedisConnections.open(wrong.node(1))) {
        for (int i = 0; i < 5_000; i++) {
          jedis.incr("slots");
        }
      }
      KvProcess four = wrong.join(4).get(0);
      wrong.change(wrong.node(1), List.of("REPLACE", "1", "4", four.peerAddress()), List.of(four));
      wrong.node(1).kill();
      KvProcess five = wrong.join(5).get(0);
      wrong.change(four, List.of("ADD", "5", five.peerAddress()), List.of(four, five));
      assertValue(right.node(1), "right");

      KvCluster.request(right.node(1), List.of("LEARNER", "5", five.peerAddress()));

      await()
          .until(
              () ->
                  right.nodes().stream()
                      .anyMatch(it -> it.logged("belong to different clusters") > 0));
      right.nodes().forEach(voter -> assertValue(voter, "right"));
      assertValue(five, "wrong");
    }
  }
}
