package io.github.multipaxos.system.processes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.compatibility.FrozenPrograms;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Mixes the clients and servers of an earlier release with those of this one. The clients are
 * frozen programs, which run in this JVM with a class loader for each release.
 */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".+")
class CoordinationUpgradeIT {

  private static final Path CURRENT =
      Path.of("../../integration/paxos-server/target/coordination-server.jar");

  private static Path earlier;
  private static ClassLoader oldPrograms;
  private static ClassLoader newPrograms;

  @TempDir private Path directory;

  /** The loaders stay open, because the library's shared threads outlive their clients. */
  @BeforeAll
  static void compile(@TempDir Path oldClasses, @TempDir Path newClasses) throws IOException {
    earlier = EarlierRelease.jar("coordination-server");
    String[] programs = {"upgrades/RemoteLock", "upgrades/CustomService"};
    oldPrograms = FrozenPrograms.compile(earlier.toString(), oldClasses, programs).on(earlier);
    newPrograms =
        FrozenPrograms.compile(System.getProperty("java.class.path"), newClasses, programs)
            .onThisRelease();
  }

  /** A client of each release holds a lock, and its rival waits, while the servers are replaced. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void locksStayHeldOnTheWayForwardAndBack(boolean isFinalized) throws Exception {
    try (KvCluster cluster = Rollout.found(directory, earlier, isFinalized)) {
      String servers =
          cluster.nodes().stream().map(CoordinationUpgradeIT::address).collect(joining(","));
      try (AutoCloseable oldClient = start(oldPrograms, "RemoteLock", servers, "old");
          AutoCloseable newClient = start(newPrograms, "RemoteLock", servers, "new")) {
        Rollout rollout =
            new Rollout(cluster, CURRENT, at -> check(List.of(oldClient, newClient), at));

        if (isFinalized) {
          rollout.restart(CURRENT, 1, 2, 3);
        } else {
          rollout.lead(3, 1);
          rollout.upgradeFollower(1);
          rollout.upgradeFollower(2);
          rollout.finalizeAt(1);
          rollout.restart(CURRENT, 3);
        }
        rollout.restart(earlier, 1, 2, 3);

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
        .extracting(failure -> ((PaxosException) failure).code())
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

  private static void check(List<Object> clients, KvProcess at) {
    try {
      for (Object client : clients) {
        client.getClass().getMethod("check", String.class).invoke(client, address(at));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a client has failed at node " + at.id(), e);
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
