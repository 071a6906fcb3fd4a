package io.github.multipaxos.system.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.system.compatibility.FrozenPrograms;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Starts a fleet on the directories that three replicas of commit e21705e9 wrote. Their state
 * machine is the frozen {@code Lending}, and {@code WriteLending} beside it shows what they did.
 * Every start takes new ports, which come before the stored addresses.
 */
class StoredFleetTest {

  @TempDir private Path directory;
  private URLClassLoader loader;
  private final List<Replica<Object, Object, Object>> replicas = new ArrayList<>();

  @BeforeEach
  void unpack(@TempDir Path classes) throws IOException {
    Sample.at("e21705e9/directories/fleet.zip").unpackInto(directory);
    String classPath = System.getProperty("java.class.path");
    loader = FrozenPrograms.compile(classPath, classes, "writers/lending/Lending").onThisRelease();
  }

  @AfterEach
  void stop() throws IOException {
    replicas.forEach(Replica::close);
    loader.close();
  }

  @Test
  void opensWholeAndContinues() throws Exception {
    List<String> stored = Files.readAllLines(directory.resolve("state.txt"));

    start();

    assertThat(replicas)
        .as("which replicas begin with a snapshot")
        .map(it -> it.node().details().snapshotSlot() > 0)
        .containsExactly(true, true, false);
    assertAllHave(stored);

    List<String> sessions = Files.readAllLines(directory.resolve("sessions.txt"));
    assertThat(sessions).hasSize(3);
    for (String session : sessions) {
      retryAndClose(session.split(",", -1));
    }
    replicas.get(1).propose(command("Lend", "k0", "ann", 0L)).join();
    Object result = replicas.get(2).client().exec(command("Add", "new")).join();

    List<String> later = stateOf(replicas.get(0));
    long changes = Long.parseLong(stored.get(stored.size() - 1).replace("changes ", ""));
    assertThat(result).as("the retries count for nothing").isEqualTo("change " + (changes + 2));
    assertThat(later).containsSequence("journal ann has k0", "journal k0 is overdue");
    assertThat(later).filteredOn(it -> it.startsWith("book ")).last().asString().contains(" new ");
    assertAllHave(later);

    replicas.get(0).node().snapshot().get();
    replicas.forEach(Replica::close);
    replicas.clear();
    start();

    assertAllHave(later);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  @SuppressWarnings("unchecked") // the types of the frozen class are unknown to the compiler
  @Tag("full")
  void replaysInATestCluster(int ordinal) throws Exception {
    Class<?> lending = loader.loadClass("Lending");
    Supplier<ReplicaMachine<Object, Object, Object>> machines =
        () -> (ReplicaMachine<Object, Object, Object>) ReflectionSupport.newInstance(lending);

    try (var cluster = TestCluster.from(directory.resolve("host-" + ordinal), machines)) {
      assertThat(cluster.replay().hash()).as("%s", cluster.replay()).isSameAs(Replay.Hash.MATCHES);
      assertThat(stateOf(cluster.replica(1)))
          .containsExactlyElementsOf(Files.readAllLines(directory.resolve("state.txt")));
      assertThat(cluster.propose(command("Add", "new")).join()).asString().startsWith("change ");
    }
  }

  /**
   * Repeats the command with which a stored session has reserved a book, and ends the session.
   *
   * @param session its id, its key, the book, and the first result
   */
  private void retryAndClose(String[] session) throws ReflectiveOperationException {
    SessionId id = SessionId.parse(session[0]);
    long key = Long.parseLong(session[1]);
    String book = session[2];

    assertThat(send(key, new SessionCommand.Exec<>(id, 1, 0, command("Reserve", book))))
        .isEqualTo(new SessionReply.Applied<>(session[3]));
    assertThat(send(key, new SessionCommand.Close<>(id))).isInstanceOf(SessionReply.Closed.class);
    assertThat(stateOf(replicas.get(0)))
        .contains("journal " + book + " is free")
        .noneMatch(it -> it.startsWith("reserved " + book + " "));
  }

  @SuppressWarnings("unchecked") // the node of a replica runs sessions
  private SessionReply<Object> send(long key, SessionCommand<Object> command) {
    var node = (PaxosNode<SessionRequest<Object>, SessionResponse<Object>>) replicas.get(0).node();
    return node.propose(SessionRequest.of(key, command)).join().reply();
  }

  private void assertAllHave(List<String> state) throws ReflectiveOperationException {
    for (var replica : replicas) {
      assertThat(stateOf(replica))
          .as("host %d", replica.host().id())
          .containsExactlyElementsOf(state);
    }
  }

  private List<String> stateOf(Replica<Object, Object, Object> replica)
      throws ReflectiveOperationException {
    Method lines =
        loader.loadClass("Lending").getMethod("lines", loader.loadClass("Lending$State"));
    return replica.read(state -> call(lines, state)).join().stream().map(String::valueOf).toList();
  }

  private static List<?> call(Method lines, Object state) {
    try {
      return (List<?>) lines.invoke(null, state);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Object command(String name, Object... components) throws ReflectiveOperationException {
    return loader.loadClass("Lending$" + name).getConstructors()[0].newInstance(components);
  }

  @SuppressWarnings("unchecked") // the types of the frozen class are unknown to the compiler
  private void start() throws Exception {
    String address = Loopback.fleetAddress(3);
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      Object machine = loader.loadClass("Lending").getConstructor().newInstance();
      Map<String, Object> settings =
          Map.of(
              "fleet.address",
              address,
              "fleet.self",
              ordinal,
              "fleet.size",
              3,
              "data",
              directory.resolve("host-" + ordinal),
              "bootstrap",
              false,
              "segment-bytes",
              "64KiB",
              "operation-timeout",
              "1m",
              "max-reconnect",
              "50ms");
      replicas.add(
          Replica.start((ReplicaMachine<Object, Object, Object>) machine, Settings.of(settings)));
    }
    for (var replica : replicas) {
      replica.whenReady().get(); // Unlike join, this ends when the test's time is up.
    }
  }
}
