package io.github.multipaxos.system.stored;

import static io.github.multipaxos.system.stored.Reopened.LONG;
import static io.github.multipaxos.system.stored.Reopened.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.system.stored.Ledger.Look;
import io.github.multipaxos.system.stored.Ledger.Request;
import io.github.multipaxos.system.stored.Ledger.State;
import io.github.multipaxos.system.stored.Ledger.Take;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays tables that were stored at the levels whose rules differ. Members 1 and 2 have a snapshot
 * and open votes. Member 3 has only its log, which is shorter.
 */
class StoredLevelsTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"1", "6", "8", "9", "10", "11", "12", "13", "14", "15", "1-to-14", "14-to-15"})
  void theClusterAppliesEachSlotByTheRulesOfItsLevel(String level) throws Exception {
    try (Reopened sample = tables(level)) {
      Members members = Loopback.members(3);
      List<Replica<State, Request, Object>> all = new ArrayList<>();
      for (int id = 1; id <= 3; id++) {
        all.add(start(sample, new Ledger(), "ledger", id, members));
      }
      List<String> trace = sample.lines("trace.txt");

      for (var replica : all) {
        assertThat(replica.read(State::lines).get()).isEqualTo(trace);
      }
      assertRepeatsTheOutcomes(all.get(2), sample.lines("outcomes.txt"));
      for (var replica : all) {
        assertFinishesItsWork(replica);
        assertThat(replica.read(State::lines).get()).isEqualTo(trace);
      }
      // An erasure is complete only when each member has had the hash of the majority.
      assertThat(all.get(0).node().erase().get().remainders()).isEmpty();
    }
  }

  /** The stored hash must be compared. One of another form would let every replay pass. */
  @ParameterizedTest
  @ValueSource(strings = {"8", "9", "10", "11", "12", "13", "14", "15"})
  void aMemberRefusesAReleaseThatReplaysOtherRows(String level) throws Exception {
    Ledger release =
        new Ledger() {
          @Override
          long draw(Moment at) {
            state().counts().merge("piled", 1L, Long::sum);
            return super.draw(at);
          }
        };

    assertRefuses(level, release, "it differs from what the cluster had in the digest");
  }

  /** Below level 12, results are compared only if the digests cannot be. */
  @ParameterizedTest
  @ValueSource(ints = {8, 11, 12, 13, 14, 15})
  void aMemberRefusesAReleaseThatReplaysOtherResults(int level) throws Exception {
    Ledger release =
        new Ledger() {
          @Override
          long draw(Moment at) {
            return super.draw(at) + 1;
          }

          @Override
          public int digestOnlyVersion() {
            return super.digestOnlyVersion() + (level < 12 ? 1 : 0);
          }
        };

    assertRefuses("" + level, release, "it differs from what the cluster had in the results");
  }

  @ParameterizedTest
  @CsvSource({"6, 84e4bdc2e3955103", "14, ea504116ab5894b3"})
  void aMemberKeepsTheIdOfItsCluster(String level, String id) throws Exception {
    try (Reopened sample = tables(level)) {
      var replica = start(sample, new Ledger(), "ledger", 1, Loopback.members(3));

      // A node shows the configuration in its log only after its first step.
      await().atMost(LONG).until(() -> replica.node().details().clusterId().isPresent());
      assertThat(replica.node().details().clusterId()).hasValue(id);
    }
  }

  /** At level 1 a cluster has no id, so only the ids of the directories tell the two apart. */
  @Test
  void aClusterWithoutAnIdRefusesAMemberOfAnotherOfTheSameName() throws Exception {
    try (Reopened sample = tables("1");
        var other = new Reopened("6a99f207/directories/tables-6.zip", directory.resolve("other"))) {
      Members members = Loopback.members(3);
      var replica = start(sample, new Ledger(), "ledger", 1, members);
      start(sample, new Ledger(), "ledger", 2, members);

      start(other, new Ledger(), "ledger", 3, members);

      NodeId third = NodeId.of(3);
      patiently().until(() -> replica.node().details().peers().get(third).isRefused());
      assertThat(replica.node().details().peers().get(third).describeProblem(third).orElseThrow())
          .contains("another data directory");
      assertThat(replica.read(State::lines).get()).isEqualTo(sample.lines("trace.txt"));
    }
  }

  @Test
  void anEmptyStateBelowLevel12EndsNoMigration() throws Exception {
    Ledger release =
        new Ledger() {
          @Override
          void declareMigrations() {}

          @Override
          public int oldestCommandVersion() {
            return 2;
          }

          @Override
          public int newestCommandVersion() {
            return 2;
          }
        };

    assertRefuses("11", release, "this release lacks");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "11", "14", "15"})
  void theBackupFromTheMiddleOfABacklogIsRestored(String level) throws Exception {
    try (Reopened sample = tables(level)) {
      sample.restore("ledger.backup", "restored-4");

      Members alone = Members.parse("4=127.0.0.1:" + Loopback.freePort());
      var replica = start(sample, new Ledger(), "restored", 4, alone);

      assertThat(replica.read(State::lines).get()).isEqualTo(sample.lines("backup.txt"));
      assertFinishesItsWork(replica);
    }
  }

  @Test
  void aRemovedTableWithRowsOnlyWarnsBelowLevel12() throws Exception {
    try (var sample = new Reopened("6a99f207/directories/removed-table.zip", directory)) {
      Members members = Loopback.members(3);
      var replica = start(sample, new Shelf(), "shelf11", 1, members);
      start(sample, new Shelf(), "shelf11", 2, members);
      start(sample, new Shelf(), "shelf11", 3, members);

      assertThat(replica.read(it -> List.copyOf(it.kept().keySet())).get())
          .containsExactly("salt", "tea");
      assertThat(replica.node().details().warnings())
          .extracting(NodeWarning::message)
          .anyMatch(it -> it.contains("the table old with 2 rows"));
      assertThatThrownBy(() -> start(sample, new Shelf(), "shelf12", 1, Loopback.members(3)))
          .hasMessageContaining("the table old with 2 rows");
    }
  }

  private void assertRefuses(String level, Ledger release, String reason) throws IOException {
    try (Reopened sample = tables(level)) {
      assertThatThrownBy(
              () ->
                  start(sample, release, "ledger", 3, Loopback.members(3))
                      .whenReady()
                      .get(LONG.toSeconds(), TimeUnit.SECONDS))
          .hasMessageContaining(reason);
    }
  }

  /** A line has the key, which is a word and a name, and the first outcome. */
  private static void assertRepeatsTheOutcomes(
      Replica<State, Request, Object> replica, List<String> lines) throws InterruptedException {
    for (String line : lines) {
      String key = line.substring(0, line.indexOf('='));
      String name = key.substring(key.indexOf(' ') + 1);
      Command<Ledger, String> command = key.startsWith("look") ? new Look(name) : new Take(name);
      String outcome;
      try {
        outcome =
            replica
                .client()
                .call(command, CallOptions.defaults().withKey(key, Duration.ofDays(30)))
                .get();
      } catch (ExecutionException e) {
        outcome = e.getCause() instanceof RefusedException it ? it.code() : e.toString();
      }
      assertThat(key + "=" + outcome).isEqualTo(line);
    }
  }

  /** Each timer must fire once, and each row must be migrated once. */
  private static void assertFinishesItsWork(Replica<State, Request, Object> replica)
      throws Exception {
    Reopened.upgrade(replica.node(), 2);
    patiently()
        .until(() -> replica.read(it -> !it.hasTimers() && it.stock().hasMigratedAll(2)).get());

    Map<String, Long> counts = replica.read(it -> Map.copyOf(it.counts())).get();
    assertThat(counts.get("fired")).isPositive().isEqualTo(counts.get("piled"));
    assertThat(counts.get("steps")).isPositive().isEqualTo(counts.get("begun"));
    assertThat(replica.read(it -> List.copyOf(it.stock().values())).get()).containsOnly(12L);
  }

  private Reopened tables(String level) throws IOException {
    return new Reopened(Reopened.sampleOf("tables-" + level), directory);
  }

  private static <S, C, R> Replica<S, C, R> start(
      Reopened sample, TableMachine<S, C, R> machine, String cluster, int id, Members members)
      throws IOException {
    String store = Files.exists(sample.path(cluster + "-" + id + "/tables")) ? "disk" : "heap";
    Settings tables = Settings.of(Map.of("tables.store", store, "tables.memory", "16MiB"));
    Replica<S, C, R> replica =
        Replica.builder(machine)
            .node(node -> sample.place(node, cluster, id, members).settings(tables))
            .start();
    sample.closeLater(replica::close);
    return replica;
  }
}
