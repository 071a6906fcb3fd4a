package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Hosts join a fleet that continues the data of another. After a restore, they first get a snapshot
 * with the id of that predecessor, which is no second history (rule F10).
 */
class RecoveredFleetTest {

  private static final String RECOVER = "recover /host-3 --all --in-place --accept-data-loss";
  private static final String RESTORE = "restore /main.backup --group main --to /host-3";

  @TempDir private Path root;

  private VirtualFleet fleet;
  private long predecessor;

  private void continueBy(String command) throws IOException {
    try (VirtualFleet old = new VirtualFleet(root, 3, "main").startAll()) {
      old.plus(3, "main", 5);
      old.pass(Duration.ofSeconds(5));
      old.join(old.node(3, "main").backup(root.resolve("main.backup")));
      predecessor = old.node(3, "main").details().members().clusterId();
      old.stop(1, 2, 3);
      old.lose(1, "");
      old.lose(2, "");
      if (command.equals(RESTORE)) {
        old.lose(3, "");
      }
      Operator.paxos(old, 0, command + " --host 3 --cluster shop-2");
    }

    fleet = new VirtualFleet(root, 3, "main");
    fleet.expectAnotherCluster();
    fleet.settings.add("cluster=shop-2");
    // With slow lines, a round of inquiries falls between the snapshot and the log after it.
    Duration far = Duration.ofMillis(400);
    fleet.driver.delays().roundTrip(1, 3, far).roundTrip(2, 3, far).roundTrip(1, 2, far);
  }

  @AfterEach
  void close() {
    fleet.close();
  }

  @Test
  @Tag("full")
  void hostsJoinAfterARecovery() throws IOException {
    continueBy(RECOVER);
    assertJoinUndivided();

    assertThat(fleet.plus(1, "main", 1)).isEqualTo(6);
  }

  @Test
  @Tag("full")
  void joiningHostsDivideNobody() throws IOException {
    continueBy(RESTORE);
    assertJoinUndivided();

    fleet.lose(1, "");
    assertJoinUndivided();
    assertThat(fleet.plus(1, "main", 1)).isEqualTo(6);
  }

  @Test
  @Tag("full")
  void aHostThatWasWithdrawnWhileItCaughtUpJoinsAgain() throws IOException {
    continueBy(RESTORE);
    fleet.startAll().complete();
    fleet.lose(1, "");
    fleet.startAll();
    fleet.until(() -> fleet.node(1, "main").details().members().clusterId() == predecessor);
    NodeId withdrawn = fleet.node(1, "main").details().identity().node();
    fleet.crash(1);
    fleet.until(() -> !fleet.node(3, "main").details().members().members().containsKey(withdrawn));

    fleet.startAll().complete();

    assertThat(fleet.plus(1, "main", 1)).isEqualTo(6);
  }

  private void assertJoinUndivided() throws IOException {
    fleet.startAll();
    for (int second = 0; second < 30; second++) {
      fleet.driver.advance(Duration.ofSeconds(1));
      assertThat(fleet.pods())
          .allSatisfy(it -> assertThat(fleet.reasons(it)).doesNotContain("two histories"));
    }
    assertThat(fleet.voters(3, "main")).hasSize(3);
  }
}
