package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.testkit.process.Wait;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Replaces the release of servers one at a time, with the {@code paxos} command of this build. */
final class Rollout {

  /** Without the automatic finalization, the earlier release founds a cluster at level 1. */
  private static final List<String> BY_HAND = List.of("--upgrade-delay", "0s");

  private static final List<String> OPTIONS =
      List.of("--status-port", "0", "--status-changes", "--snapshot-every", "64KiB");

  private final KvCluster cluster;
  private final Path current;
  private final Consumer<KvProcess> check;

  /** The highest priority that a member has been given. */
  private int priority;

  /**
   * @param check lets the clients work after a step, and gets a member that serves
   */
  Rollout(KvCluster cluster, Path current, Consumer<KvProcess> check) {
    this.cluster = cluster;
    this.current = current;
    this.check = check;
  }

  /** Founds a cluster of the earlier release. */
  static KvCluster found(Path directory, Path earlier, boolean isFinalized) {
    List<String> options = new ArrayList<>(OPTIONS);
    options.addAll(isFinalized ? List.of() : BY_HAND);
    KvCluster cluster = KvCluster.startRelease(3, directory, earlier, options);
    try {
      awaitLevel(
          cluster.node(1), isFinalized ? EarlierRelease.FINALIZED : EarlierRelease.NOT_FINALIZED);
      return cluster;
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Restarts members one at a time. Each starts from a snapshot that it has just written. */
  void restart(Path jar, int... ids) {
    for (int id : ids) {
      repeat(cluster.node(id), "snapshot");
      replace(jar, id);
      awaitServing(id);
    }
  }

  /** Changes the members so that a node leads, and lets the clients work under it. */
  void lead(int leader, int askedAt) {
    repeat(cluster.node(askedAt), "members", "priority", "" + leader, "" + ++priority);
    KvProcess node = cluster.node(leader);
    Wait.await("node " + leader + " to lead")
        .until(() -> paxos(node, "status", "--json").text().contains("\"role\":\"leader\""));
    check.accept(node);
  }

  /** Upgrades a follower of a cluster that is not finalized. It waits, and member 3 serves. */
  void upgradeFollower(int id) {
    KvProcess node = cluster.node(id);
    replace(current, id);
    Wait.await("node " + id + " to name the next step")
        .untilAsserted(() -> EarlierRelease.assertWaitsOrIsRaised(paxos(node, "status").text()));
    check.accept(cluster.node(3));
  }

  /** Ends the wait of the followers with the command that they name. */
  void finalizeAt(int id) {
    KvProcess node = cluster.node(id);
    Wait.await("the finalization")
        .until(
            () ->
                paxos(node, "members", "upgrade").exitCode() == 0
                    || paxos(node, "status").text().contains(EarlierRelease.FINALIZED));
    awaitRaised();
  }

  void awaitRaised() {
    for (KvProcess node : cluster.nodes()) {
      awaitServing(node.id());
      awaitLevel(node, EarlierRelease.FINALIZED);
    }
  }

  private static void awaitLevel(KvProcess node, String level) {
    Wait.await("the level of node " + node.id())
        .untilAsserted(() -> assertThat(paxos(node, "status").text()).contains(level));
  }

  /** Restarts a member with the automatic finalization off, which could end the way back. */
  void replace(Path jar, int id) {
    KvProcess node = cluster.node(id);
    List<String> options = new ArrayList<>(OPTIONS);
    options.addAll(BY_HAND);
    if (id > 3) {
      options.add("--join");
    }
    node.terminate();
    node.use(jar, options.toArray(String[]::new));
    node.start();
    node.awaitReady();
    System.out.println("node " + node.id() + " runs " + jar);
  }

  void awaitServing(int id) {
    repeat(cluster.node(id), "status");
    check.accept(cluster.node(id));
  }

  /** Repeats a command until it succeeds, as an operator would. */
  private static void repeat(KvProcess at, String... words) {
    Wait.await(List.of(words) + " at node " + at.id())
        .untilAsserted(
            () -> {
              Answer answer = paxos(at, words);
              assertThat(answer.exitCode()).as(answer.text()).isZero();
            });
  }

  private record Answer(int exitCode, String text) {}

  private static Answer paxos(KvProcess at, String... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    Stream<String> all =
        Stream.concat(Stream.of(words), Stream.of("--endpoint=" + at.statusPage()));
    int exitCode =
        FileCommands.execute(Commands.paxos().setOut(out).setErr(out), all.toArray(String[]::new));
    return new Answer(exitCode, text.toString());
  }
}
