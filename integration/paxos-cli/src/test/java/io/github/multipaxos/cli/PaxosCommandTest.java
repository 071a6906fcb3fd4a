package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Backup;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.Total;
import io.github.multipaxos.protocol.step.LevelRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each subcommand that needs a running node. */
@Tag("full")
class PaxosCommandTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  private final Total.Cluster cluster = Total.unfinalizedCluster(3);
  private final Terminal terminal = new Terminal();
  private OperationsServer node;

  @BeforeEach
  void serve() throws IOException {
    node = OperationsServer.start(cluster.node(1), OperationsOptions.onPort(0).withChanges());
    cluster.node(1).propose(7L).join();
  }

  @AfterEach
  void close() {
    node.close();
    cluster.close();
  }

  @Test
  void saysWhyAClusterWithTwoDeadMembersDoesNotAnswer() {
    assertThat(terminal.ask(node, "status")).as(terminal.out()).isZero();
    cluster.kill(2);
    cluster.kill(3);

    await().atMost(MAX_WAIT).until(() -> terminal.ask(node, "status") == 1);

    assertThat(terminal.out())
        .startsWith("node 1 of cluster memory is not ready\n")
        .contains("no quorum: 2 of 3 unreachable. Start node 2 (memory:2) and node 3 (memory:3)");
    assertThat(terminal.ask(node, "status", "--json")).isEqualTo(1);
    assertThat(terminal.out()).startsWith("{\"cluster\":\"memory\"").contains("\"ready\":false");
  }

  @Test
  void saysWhatToDoIfTheNodeCannotBeReached() {
    node.close();

    assertThat(terminal.ask(node, "status")).isEqualTo(69);
    assertThat(terminal.err())
        .startsWith("cannot reach the status page at http://127.0.0.1:")
        .contains("Check that the process of this node runs");
    assertThat(terminal.ask(node, "snapshot")).isEqualTo(69);
  }

  @Test
  void listsAndChangesTheMembers() {
    cluster.start(4);

    assertThat(terminal.ask(node, "members", "--dry-run", "remove", 3)).isZero();
    assertThat(terminal.out()).contains("nothing was changed", "[1, 2]", "survive 0 more failures");
    assertThat(terminal.ask(node, "members", "replace", 3, 4, cluster.addressOf(4)))
        .as(terminal.err())
        .isZero();
    assertThat(terminal.out())
        .isEqualTo(
            "the members are [1, 2, 4], with level "
                + LevelRules.SERVED
                + " and command version 1\n");
    assertThat(terminal.ask(node, "members")).isZero();
    assertThat(terminal.out())
        .startsWith("NODE  KIND     CONNECTION ")
        .containsPattern("\n1 +voter +this node +1 +0  -\n")
        .containsPattern("\n4 +voter +connected +1 +0  memory:4\n")
        .doesNotContain("\n3 ");
    assertThat(terminal.ask(node, "members", "--json")).isZero();
    assertThat(terminal.out())
        .startsWith("{\"epoch\":3,\"changing\":false,\"members\":[{\"node\":1,");
  }

  @Test
  void showsForWhichMembersAChangeWaits() throws InterruptedException {
    Thread late =
        new Thread(
            () -> {
              await().atMost(MAX_WAIT).until(() -> !terminal.err().isEmpty());
              cluster.start(4);
            });
    late.start();

    assertThat(terminal.ask(node, "members", "add", 4, cluster.addressOf(4))).isZero();

    late.join();
    assertThat(terminal.err().lines())
        .first()
        .isEqualTo("waiting for new members to catch up: [4], not connected: [4]");
  }

  @Test
  void rejectsAChangeWithoutAQuorum() {
    cluster.kill(2);
    cluster.kill(3);
    await().atMost(MAX_WAIT).until(() -> cluster.node(1).details().leader().isEmpty());

    assertThat(terminal.ask(node, "members", "remove", 3)).isEqualTo(75);

    assertThat(terminal.err()).contains("[2, 3] are unreachable");
  }

  @Test
  void saysThatAChangeWaitsForAQuorumAndThatItsOutcomeIsUnknown() {
    AtomicBoolean isProposed = new AtomicBoolean();
    cluster
        .network()
        .loseIf(
            sent -> {
              if (sent.message() instanceof Message.Accept it && it.decree() instanceof StopSign) {
                isProposed.set(true);
              }
              return isProposed.get();
            });
    CompletableFuture<Integer> change =
        CompletableFuture.supplyAsync(() -> terminal.ask(node, "members", "remove", 3));
    await().atMost(MAX_WAIT).untilTrue(isProposed);

    cluster.kill(2);
    cluster.kill(3);

    await().atMost(MAX_WAIT).until(() -> terminal.err().contains("no quorum: 2 of 3 unreachable"));
    assertThat(terminal.err()).contains("waiting for the cluster; the change may be made later");
    node.close();
    assertThat(change.join()).isEqualTo(76);
  }

  /** Released commands depend on the words of the node that {@link ProgressText} reads. */
  @Test
  void reportsTheRemovalOfTheContactedNodeAsProgress() {
    cluster
        .network()
        .loseIf(sent -> sent.message() instanceof Message.Prepare it && it.ballot().epoch() > 0);

    CompletableFuture<Integer> change =
        CompletableFuture.supplyAsync(() -> terminal.ask(node, "members", "remove", 1));
    await().atMost(MAX_WAIT).until(() -> terminal.err().contains("\n"));
    cluster.network().loseIf(sent -> false);

    assertThat(change.join()).as(terminal.err()).isZero();
    assertThat(terminal.err())
        .contains("waiting for the remaining members to confirm the change; this node has left")
        .doesNotContain("not a member");
  }

  @Test
  void upgradesTheCluster() {
    assertThat(terminal.ask(node, "members", "upgrade")).as(terminal.err()).isZero();

    assertThat(terminal.out())
        .isEqualTo(
            "the members are [1, 2, 3], with level "
                + Versions.NEWEST_LEVEL
                + " and command version 2\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "members add 4",
        "members add four host:1",
        "members add 4 host",
        "members promote 4 host:1",
        "members remove 9",
        "transfer",
        "transfer two",
        "backup",
        "status now",
        "unknown"
      })
  void complainsOfWrongUse(String words) {
    assertThat(terminal.ask(node, (Object[]) words.split(" "))).isEqualTo(64);

    assertThat(terminal.err().lines()).hasSize(1);
    assertThat(terminal.out()).isEmpty();
  }

  @Test
  void transfersTheLeadership() throws IOException {
    int leader = cluster.leader();
    int target = leader == 3 ? 2 : 3;
    try (OperationsServer leading =
        OperationsServer.start(cluster.node(leader), OperationsOptions.onPort(0).withChanges())) {

      assertThat(terminal.ask(leading, "transfer", target)).as(terminal.err()).isZero();
      assertThat(terminal.out()).isEqualTo("node " + target + " leads\n");
      assertThat(terminal.ask(leading, "transfer", leader)).isEqualTo(75);
      assertThat(terminal.err()).contains("node " + leader + " does not lead");
      assertThat(terminal.ask(leading, "transfer", leader, "--json")).isEqualTo(75);
      assertThat(terminal.err()).contains("\"code\":\"NOT_LEADING\"");
    }
  }

  @Test
  void takesASnapshot() {
    assertThat(terminal.ask(node, "snapshot", "--json")).isZero();

    assertThat(terminal.out()).startsWith("{\"message\":\"took a snapshot of slot ");
    assertThat(cluster.node(1).details().snapshotSlot()).isPositive();
  }

  @Test
  void savesABackupAndNeverReplacesAFile(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("sum.backup");

    assertThat(terminal.ask(node, "backup", file)).as(terminal.err()).isZero();

    Backup saved = Backup.verify(file);
    assertThat(terminal.out())
        .isEqualTo(
            "saved cluster memory through slot "
                + saved.slot()
                + " to "
                + file
                + ", "
                + Files.size(file)
                + " bytes\n");
    assertThat(terminal.ask(node, "backup", file)).isEqualTo(66);
    assertThat(terminal.err()).contains("exists already");
    assertThat(terminal.ask(node, "backup", directory.resolve("none/sum.backup"))).isEqualTo(66);
    assertThat(terminal.err()).contains("none does not exist or cannot be written");
    assertThat(directory).isDirectoryContaining(file::equals);
  }

  @Test
  void isRefusedByANodeThatDoesNotAllowChanges() throws IOException {
    try (OperationsServer readOnly =
        OperationsServer.start(cluster.node(2), OperationsOptions.onPort(0))) {
      assertThat(terminal.ask(readOnly, "snapshot")).isEqualTo(77);
      assertThat(terminal.err()).contains("OperationsOptions.withChanges()");
      assertThat(terminal.ask(readOnly, "members")).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "status",
        "members",
        "transfer",
        "snapshot",
        "backup",
        "restore",
        "recover",
        "revoke",
        "log",
        "log verify",
        "generate-completion"
      })
  void helps(String subcommand) {
    String words = (subcommand + " --help").strip();

    assertThat(terminal.run((Object[]) words.split(" "))).isZero();
    assertThat(terminal.out()).contains("Usage: paxos " + subcommand);
  }

  @Test
  void completesWordsInShells() {
    assertThat(terminal.run("generate-completion")).isZero();

    assertThat(terminal.out()).contains("complete -F _complete_paxos", "--dry-run", "restore");
  }
}
