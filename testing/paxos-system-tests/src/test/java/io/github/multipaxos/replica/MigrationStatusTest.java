package io.github.multipaxos.replica;

import static io.github.multipaxos.replica.MigrationFormats.LENGTHS;
import static io.github.multipaxos.replica.MigrationFormats.NOTES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.operations.NodeMetrics;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.MigrationFormats.Notes;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.wrapper.MigrationName;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What an operator sees of the migrations of three members, in virtual time. */
class MigrationStatusTest {

  /** Matches each name of the library but those of its types of requests. */
  private static final String HIDDEN_TABLE = "paxos:(?!(migration|read|sessions|timers)\\b)";

  private static final Settings BY_HAND =
      Settings.of(Map.of("upgrade-delay", "0s", "snapshot-bytes", "0"));

  private final Driver driver = new Driver();
  private final List<DrivenNode> processes = new ArrayList<>();
  private final List<Replica<?, Object, Object>> replicas = new ArrayList<>();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  private void start(Supplier<Notes> machines) throws IOException {
    for (int id : List.of(1, 2, 3)) {
      replicas.add(
          ReplicaHandle.startInTest(
              MigrationFormats.served(machines.get()),
              SessionLimits.defaults(),
              node -> {
                node.self(id).members(DrivenCluster.members(3)).settings(BY_HAND);
                node.log(driver.newLog(id, new MemoryDisk(id))).transport(driver.newTransport());
                processes.add(driver.place(node));
              }));
    }
    driver.elect(1);
    rest();
    replicas.get(0).propose("a bb ccc").join();
    rest();
    NodeMetrics.bind(node(2), registry);
  }

  @AfterEach
  void stop() {
    processes.forEach(DrivenNode::kill);
  }

  private PaxosNode<?, ?> node(int id) {
    return replicas.get(id - 1).node();
  }

  private void rest() {
    driver.advance(Duration.ofSeconds(8));
  }

  private void upgrade() {
    node(1).changeMembers(MembershipEdit::upgrade).join();
    rest();
  }

  private void step(MigrationName migration, int rows) {
    replicas.get(0).propose(new MigrationStep(migration, 3, rows)).join();
    rest();
  }

  /** Asks a follower, and makes one space of several. */
  private String get(String path) throws IOException {
    try (var server = OperationsServer.start(node(2), OperationsOptions.onPort(0));
        var body = server.page().resolve(path).toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8).replaceAll(" +", " ").replace('"', '\'');
    }
  }

  private double rows(String kind) {
    return registry
        .get("paxos.migration.rows." + kind)
        .tags("table", "notes", "command_version", "2")
        .gauge()
        .value();
  }

  @Test
  void followsAMigrationFromItsWaitToItsEnd() throws IOException {
    start(Notes::new);
    assertThat(get("/status.txt"))
        .contains(
            "\nnotes 2 waiting 0 3 begins when the cluster uses command version 2: by default 5 min after all members are upgraded, or with 'paxos members --all upgrade'\n");

    upgrade();
    step(NOTES, 1);

    assertThat(get("/status.txt"))
        .contains(
            "\nnotes 2 running 1 2 ",
            "\nlengths 3 waiting 0 1 begins after that of notes to version 2\n")
        .doesNotContainPattern(HIDDEN_TABLE);
    assertThat(get("/status"))
        .contains("{'table':'notes','version':2,'state':'running','rowsDone':1,'rowsLeft':2,")
        .doesNotContainPattern(HIDDEN_TABLE);
    assertThat(List.of(rows("done"), rows("left"))).containsExactly(1.0, 2.0);

    step(NOTES, 5);

    assertThat(get("/status.txt"))
        .contains("\nnotes 2 finished 3 0 keep its code", "\nlengths 3 running 0 3 ");
    assertThat(List.of(rows("done"), rows("left"))).containsExactly(3.0, 0.0);
  }

  @Test
  void saysThatTheCodeMayGoOnlyWhenEveryMemberReportsASnapshotOfTheEnd() throws IOException {
    start(Notes::new);
    upgrade();
    step(NOTES, 5);
    node(3).snapshot().join();
    step(LENGTHS, 5);
    node(2).snapshot().join();
    rest();

    assertThat(get("/status.txt"))
        .containsPattern("\nnotes 2 finished .* on node 1\n")
        .containsPattern("\nlengths 3 finished .* run 'paxos snapshot' on nodes 1, 3\n");
    assertThat(get("/status")).contains("'neededBy':[1],", "'neededBy':[1,3],");

    node(1).snapshot().join();
    node(3).snapshot().join();
    rest();

    assertThat(get("/status.txt"))
        .contains("\nlengths 3 finished 3 0 its code may be deleted")
        .doesNotContain("notes 2 finished");

    processes.remove(2).kill();
    rest();

    assertThat(get("/status.txt")).containsPattern("keep its code .* no report from node 3\n");
  }

  @Test
  void showsAFailingRowAsAStall() throws IOException {
    start(
        () ->
            new Notes() {
              @Override
              void count(long id, String text, Moment at) {
                if (id == 2) {
                  throw new IllegalStateException("a secret");
                }
              }
            });
    upgrade();
    var warning = registry.get("paxos.warning").tag("code", NodeWarning.MIGRATION_STALLED).gauge();
    assertThat(warning.value()).isZero();

    step(NOTES, 5);

    assertThat(get("/status.txt"))
        .contains("\nnotes 2 stalled 1 2 see the warning MIGRATION_STALLED\n", "the row 2 ")
        .contains("\nlengths 3 waiting ")
        .doesNotContain("secret");
    assertThat(warning.value()).isOne();
  }
}
