package io.github.multipaxos.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.groups.HostProcess.Reply;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixes hosts of an earlier release with those of this one, under load. Hosts are killed, not
 * closed. After each step every group must serve, and in the end its history must be linearizable.
 */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".+")
class HostUpgradeIT {

  /** The jar of the server contains the whole library. */
  private static final Path CURRENT = Path.of("../../paxos-examples/target/kv-server.jar");

  private final Path earlier = EarlierRelease.jar("kv-server");
  private final ListWorkload workload = new ListWorkload();
  private final List<String> groups = new ArrayList<>(List.of(PaxosHost.MAIN, "a", "b"));
  private final SortedMap<Integer, HostProcess> hosts = new TreeMap<>();
  private final String founders = Loopback.members(3).toString();
  private final String newcomer = "127.0.0.1:" + Loopback.freePort();

  @TempDir private Path directory;
  private String earlierClassPath;

  /** The highest priority that a host has been given. */
  private int priority;

  @BeforeEach
  void compile() throws IOException {
    earlierClassPath = EarlierRelease.compile(directory, ListHost.class, ListHostMain.class);
  }

  @AfterEach
  void stop() {
    workload.close();
    hosts.values().forEach(HostProcess::close);
  }

  @Test
  void everyGroupServesAndLosesNothingOnTheWayForwardAndBack() throws IOException {
    found();

    // Forward. Hosts of both releases found a group, and each release leads the other.
    restart(CURRENT, 1);
    addGroup("c");
    awaitProgress("adding a group");
    lead(1, 2);
    lead(2, 1);

    // A host of this release replaces host 3. The logs are compacted, so it needs snapshots.
    takeSnapshots();
    takeSnapshots();
    HostProcess joined = start(4, CURRENT, "upgrade-delay=1h");
    ask(2, "replace 3 4 " + newcomer, Reply::isOk);
    hosts.remove(3).close();
    workload.add(joined, groups);
    awaitProgress("the replacement");
    restart(CURRENT, 2);

    // Back. The earlier release reads a directory that only this one has written, and leads.
    restart(earlier, 4);
    lead(4, 1);
    restart(earlier, 1);
    restart(earlier, 2);

    workload.verify();
  }

  @Test
  void everyGroupThatIsNotFinalizedIsRaisedAndGoesBack() throws IOException {
    found("upgrade-delay=0");
    lead(3, 1);
    awaitLevel(3, 1);

    // The upgraded hosts vote, and the leader serves.
    for (int id : List.of(1, 2)) {
      killAndStart(CURRENT, id);
      ask(id, "knows 3", Reply::isOk);
      workload.awaitProgress("the upgrade of host " + id, hosts.get(3));
    }
    killAndStart(CURRENT, 3);
    awaitProgress("the upgrade of the leader");
    awaitLevel(3, 14);

    for (int id : List.of(1, 2, 3)) {
      restart(earlier, id);
    }
    workload.verify();
  }

  private void found(String... settings) throws IOException {
    workload.speedUp();
    for (int id = 1; id <= 3; id++) {
      workload.add(start(id, earlier, settings), groups);
    }
    awaitProgress("the start");
  }

  /** Kills a host. It starts from a snapshot and the log after it. */
  private void restart(Path jar, int id) throws IOException {
    takeSnapshots();
    killAndStart(jar, id);
    awaitProgress("a restart with " + jar);
  }

  private void killAndStart(Path jar, int id) throws IOException {
    hosts.get(id).close();
    // With the default delay, a slow run could finalize the upgrade and end the way back.
    workload.add(start(id, jar, "existing=true", "upgrade-delay=1h"), groups);
  }

  private void awaitLevel(int id, int level) {
    ask(id, "level " + level, reply -> reply.text().equals(Integer.toString(groups.size())));
  }

  private void takeSnapshots() {
    hosts.keySet().forEach(id -> ask(id, "snapshot", Reply::isOk));
    awaitProgress("snapshots");
  }

  private void addGroup(String name) {
    groups.add(name);
    for (HostProcess host : hosts.values()) {
      ask(host.id(), "start " + name, Reply::isOk);
      workload.add(host, List.of(name));
    }
  }

  /** Changes the members so that a host leads all groups, and lets clients work under it. */
  private void lead(int leader, int askedAt) {
    priority++;
    ask(askedAt, "priority " + leader + " " + priority, Reply::isOk);
    ask(leader, "leads", reply -> reply.text().equals(Integer.toString(groups.size())));
    awaitProgress("making host " + leader + " the leader");
  }

  /** Repeats a request, as an operator would after a rejection or an unknown outcome. */
  private void ask(int id, String request, Predicate<Reply> isEnough) {
    HostProcess host = hosts.get(id);
    Wait.await(request)
        .pollDelay(Duration.ZERO)
        .untilAsserted(
            () -> {
              Reply reply = host.ask(request).get();
              if (reply.outcome().equals("error") || host.hasEnded()) {
                throw new IllegalStateException(request + ": " + reply + " from " + host);
              }
              assertThat(reply).as("reply of %s", host).matches(isEnough);
            });
  }

  private void awaitProgress(String after) {
    workload.awaitProgress(after, hosts.values().toArray(HostProcess[]::new));
  }

  private HostProcess start(int id, Path jar, String... settings) throws IOException {
    String classPath =
        jar.equals(earlier) ? earlierClassPath : jar + File.pathSeparator + "target/test-classes";
    Jvm program =
        Jvm.small(192)
            .add("-cp", classPath, ListHostMain.class.getName())
            .add(String.join(",", groups), "id=" + id, "data=" + directory.resolve("data-" + id))
            .add(id <= 3 ? "members=" + founders : "join-as=" + newcomer)
            .addAll(List.of(settings));
    HostProcess host = new HostProcess(id, program, directory.resolve(id + ".log"));
    hosts.put(id, host);
    return host;
  }
}
