package io.github.multipaxos.system.stored;

import static io.github.multipaxos.system.stored.Reopened.patiently;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts stored hosts with the ledger and a group of reminders. Host 3 was stopped before the last
 * command, and the others were killed. Listed hosts have a fourth as a witness.
 */
class StoredGroupsTest {

  @TempDir private Path directory;

  private final List<Replica<Ledger.State, Ledger.Request, Object>> ledgers = new ArrayList<>();
  private final List<Replica<Reminders.State, Reminders.Request, Boolean>> reminders =
      new ArrayList<>();

  /** From level 14 on, host 2 stays down, so a majority of the four needs the witness. */
  @ParameterizedTest
  @ValueSource(strings = {"hosts-1", "hosts-14", "hosts-15"})
  void theGroupsContinueWithTheirWitness(String name) throws Exception {
    try (Reopened sample = open(name)) {
      Members members = Loopback.members(4);
      startWitness(sample, members);
      startReplicas(sample, 1, listed(1, members));
      startReplicas(sample, 3, listed(3, members));
      if (name.equals("hosts-1")) {
        startReplicas(sample, 2, listed(2, members)); // An upgrade needs every member.
      }

      assertContinues(sample);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"fleet-14", "fleet-15"})
  void theFleetContinuesAndFinishesItsErasure(String name) throws Exception {
    try (Reopened sample = open(name)) {
      assertThat(filesWithTheSecret(sample.path("host-3"))).isNotEmpty();
      String address = Loopback.fleetAddress(3);
      for (int id = 1; id <= 2; id++) {
        startReplicas(sample, id, inFleet(id, address));
      }
      ledgers.get(0).whenReady().get();
      assertThat(ledgers.get(0).node().details().erasing()).contains(NodeId.of(3));

      startReplicas(sample, 3, inFleet(3, address));

      assertContinues(sample);
      for (var ledger : ledgers) {
        patiently().until(() -> ledger.node().details().erasing().isEmpty());
      }
    }
    assertThat(filesWithTheSecret(directory)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"hosts-1", "hosts-14", "hosts-15"})
  void theBackupOfTheMainGroupIsRestored(String name) throws Exception {
    try (Reopened sample = open(name)) {
      sample.restore("main.backup", "host-5", "--group=main", "--host=1");

      Map<String, Object> alone =
          Map.of("cluster", "restored", "id", 1, "members", Loopback.members(1).toString());
      var ledger = startLedger(sample, startHost(sample, 5, alone));

      assertThat(ledger.read(Ledger.State::lines).get())
          .startsWith(sample.lines("trace.txt").toArray(String[]::new));
    }
  }

  /** The sessions of Ann were open, and two of the timers had an hour left. */
  private void assertContinues(Reopened sample) throws Exception {
    List<String> trace = sample.lines("trace.txt");
    for (var ledger : ledgers) {
      patiently().until(() -> ledger.read(it -> it.seats().isEmpty()).get());
      List<String> found = ledger.read(Ledger.State::lines).get();
      assertThat(found).startsWith(trace.toArray(String[]::new)).hasSize(trace.size() + 1);
      assertThat(found).last().asString().startsWith("expired ann");
    }
    for (var replica : reminders) {
      patiently().until(() -> replica.read(it -> it.due().size() + it.guests().size()).get() == 0);
      assertThat(replica.read(it -> List.copyOf(it.journal())).get())
          .startsWith("fired in the log", "left bob")
          .containsExactlyInAnyOrder(
              "fired in the log",
              "left bob",
              "fired of the snapshot",
              "fired of the log",
              "expired ann");
    }
  }

  private static List<Path> filesWithTheSecret(Path root) throws IOException {
    List<Path> found = new ArrayList<>();
    try (var files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains("second secret")) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private Reopened open(String name) throws IOException {
    return new Reopened(Reopened.sampleOf(name), directory);
  }

  private static Map<String, Object> listed(int id, Members members) {
    return Map.of("id", id, "members", members.toString());
  }

  private static Map<String, Object> inFleet(int id, String address) {
    return Map.of("fleet.address", address, "fleet.self", id - 1, "fleet.size", 3);
  }

  private void startReplicas(Reopened sample, int id, Map<String, Object> place)
      throws IOException {
    PaxosHost host = startHost(sample, id, place);
    ledgers.add(startLedger(sample, host));
    var replica =
        Replica.builder(new Reminders())
            .node(host.group("reminders").andThen(it -> it.wallClock(sample.clock())))
            .start();
    sample.closeLater(replica::close);
    reminders.add(replica);
  }

  private static Replica<Ledger.State, Ledger.Request, Object> startLedger(
      Reopened sample, PaxosHost host) throws IOException {
    var ledger =
        Replica.builder(new Ledger())
            .node(host.main().andThen(it -> it.wallClock(sample.clock())))
            .start();
    sample.closeLater(ledger::close);
    return ledger;
  }

  private static void startWitness(Reopened sample, Members members) throws IOException {
    PaxosHost host = startHost(sample, 4, listed(4, members));
    for (var group : List.of(host.main(), host.group("reminders"))) {
      PaxosNode.Builder<?, ?> witness = PaxosNode.witness().wallClock(sample.clock());
      group.accept(witness);
      sample.closeLater(witness.start()::close);
    }
  }

  private static PaxosHost startHost(Reopened sample, int id, Map<String, Object> place)
      throws IOException {
    Path data = sample.path("host-" + id);
    String store = Files.exists(data.resolve("tables")) ? "disk" : "heap";
    Map<String, Object> own =
        Map.of("cluster", "hosts", "data", data, "tables.store", store, "tables.memory", "16MiB");
    Settings settings = Settings.of(place).or(Settings.of(own)).or(Reopened.SETTINGS);
    PaxosHost host = PaxosHost.builder().settings(settings).start();
    sample.closeLater(host::close);
    return host;
  }
}
