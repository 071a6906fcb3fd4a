package io.github.multipaxos.system.processes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Coded;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.log.shared.StoredCommands;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.compatibility.FrozenPrograms;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixes the clients and servers of an earlier release with those of this one. The clients are
 * frozen programs, which run in this JVM with a class loader for each release.
 */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".+")
class CoordinationUpgradeIT {

  private static final Path CURRENT = Path.of("../paxos-server/target/coordination-server.jar");
  private static final Duration LONG = Duration.ofMinutes(1);

  private static Path earlier;
  private static ClassLoader oldPrograms;
  private static ClassLoader newPrograms;

  @TempDir private Path directory;

  /** The loaders stay open, because the library's shared threads outlive their clients. */
  @BeforeAll
  static void compile(@TempDir Path classes) throws IOException {
    earlier = EarlierRelease.jar("coordination-server");
    FrozenPrograms programs =
        FrozenPrograms.compile(
            earlier.toString(), classes, "upgrades/RemoteLock", "upgrades/CustomService");
    oldPrograms = programs.on(earlier);
    newPrograms = programs.onThisRelease();
  }

  /** A client of each release holds a lock, and its rival waits, while the servers are replaced. */
  @Test
  void locksStayHeld() throws Exception {
    try (KvCluster cluster = KvCluster.startRelease(3, directory, earlier)) {
      String servers =
          cluster.nodes().stream().map(CoordinationUpgradeIT::address).collect(joining(","));
      try (AutoCloseable oldClient = start(oldPrograms, "RemoteLock", servers, "old");
          AutoCloseable newClient = start(newPrograms, "RemoteLock", servers, "new")) {
        List<Object> clients = List.of(oldClient, newClient);
        check(clients, cluster.node(1));
        for (KvProcess node : cluster.nodes()) {
          restart(node, CURRENT, clients);
          burst(node); // a wide command would stop the members of the earlier release
        }
        // Each release reads the locks from a snapshot that the other has written.
        for (Path jar : List.of(earlier, CURRENT)) {
          awaitSnapshot(cluster.node(1));
          restart(cluster.node(1), jar, clients);
        }
        widenAfterTheUpgrade(cluster, clients, earlierVersions().hasWideSessions());
        call(oldClient, "handOver");
        call(newClient, "handOver");
      }
    }
  }

  @Test
  void anOldClientUnderstandsTheResultsAndFailuresOfANewServer() throws Exception {
    assertThat(failures(oldPrograms, newPrograms)).hasSize(4);
  }

  @Test
  void aNewClientUnderstandsTheResultsAndFailuresOfAnOldServer() throws Exception {
    assertThat(failures(newPrograms, oldPrograms))
        .extracting(failure -> ((Coded) failure).code())
        .containsExactly("INVALID", "DENIED", "TOO_LARGE", "RESULT_LOST");
  }

  private List<?> failures(ClassLoader client, ClassLoader server) throws Exception {
    String member = Loopback.members(1).toString();
    try (AutoCloseable service = start(server, "CustomService", directory.toString(), member)) {
      return (List<?>)
          client
              .loadClass("CustomService")
              .getMethod("call", String.class)
              .invoke(null, call(service, "address"));
    }
  }

  private static void restart(KvProcess node, Path jar, List<Object> clients) throws Exception {
    node.terminate();
    node.use(jar, "--snapshot-every", "64KiB");
    node.start();
    node.awaitReady();
    check(clients, node);
  }

  private Versions earlierVersions() throws ReflectiveOperationException {
    Class<?> versions = oldPrograms.loadClass(Versions.class.getName());
    return new Versions(versions.getField("NEWEST_LEVEL").getInt(null), 1);
  }

  /** Finalizes the upgrade, and restarts a member from a log with wide commands. */
  private static void widenAfterTheUpgrade(KvCluster cluster, List<Object> clients, boolean wasWide)
      throws Exception {
    for (KvProcess node : cluster.nodes()) {
      node.terminate();
      if (!wasWide) {
        assertThat(hasWideCommand(node))
            .as("a command that the earlier release cannot read")
            .isFalse();
      }
      node.use(CURRENT, "--upgrade-delay", "1s");
      node.start();
      node.awaitReady();
    }
    KvProcess second = cluster.node(2);
    Wait.await("a wide command in the log")
        .until(
            () -> {
              burst(cluster.node(1));
              second.terminate();
              boolean isWide = hasWideCommand(second);
              second.start();
              second.awaitReady();
              return isWide;
            });
    check(clients, second);
  }

  private static void burst(KvProcess node) throws IOException {
    ClientOptions options = ClientOptions.defaults().withTimeout(LONG);
    try (Coordination client =
        Coordination.connect(it -> it.seeds(address(node)).stayWithFirstSeed().options(options))) {
      var config = client.config(Codec.strings());
      IntStream.range(0, 500)
          .mapToObj(i -> config.put("burst/" + i, "x"))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  private static boolean hasWideCommand(KvProcess node) throws IOException {
    Codec<SessionRequest<byte[]>> codec = SessionRequest.codec(Codec.bytes());
    boolean[] isFound = {false};
    StoredCommands.read(
        node.data(),
        command -> {
          isFound[0] = codec.decode(command.buffer()).isWide();
          return !isFound[0];
        });
    return isFound[0];
  }

  private static void check(List<Object> clients, KvProcess at) throws Exception {
    for (Object client : clients) {
      client.getClass().getMethod("check", String.class).invoke(client, address(at));
    }
  }

  /** Fills the log of a node until it has a new snapshot. */
  private static void awaitSnapshot(KvProcess node) throws IOException {
    List<Path> before = snapshots(node);
    ClientOptions options = ClientOptions.defaults().withTimeout(LONG);
    try (Coordination client =
        Coordination.connect(it -> it.seeds(address(node)).options(options))) {
      Wait.await("a new snapshot of node " + node.id())
          .until(
              () -> {
                client.config(Codec.bytes()).put("filler", new byte[128 << 10]).join();
                return !before.containsAll(snapshots(node));
              });
    }
  }

  private static List<Path> snapshots(KvProcess node) throws IOException {
    try (Stream<Path> files = Files.list(node.data())) {
      return files.filter(it -> it.toString().endsWith(".bin")).toList();
    }
  }

  private static String address(KvProcess node) {
    return "127.0.0.1:" + node.port();
  }

  private static AutoCloseable start(ClassLoader release, String program, String one, String other)
      throws ReflectiveOperationException {
    return (AutoCloseable)
        release
            .loadClass(program)
            .getConstructor(String.class, String.class)
            .newInstance(one, other);
  }

  private static Object call(Object program, String method) throws ReflectiveOperationException {
    return program.getClass().getMethod(method).invoke(program);
  }
}
