package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The hosts that join a recovered fleet first get a snapshot of its predecessor, with the id of
 * that cluster. That is no second history (rule F10).
 */
class RecoveredFleetTest {

  @TempDir private Path root;

  @Test
  void joiningHostsDivideNobody() throws IOException {
    try (VirtualFleet old = new VirtualFleet(root, 3, "main").startAll()) {
      old.plus(3, "main", 5);
      old.pass(Duration.ofSeconds(5));
      old.join(old.node(3, "main").snapshot());
      old.stop(1, 2, 3);
      old.lose(1, "");
      old.lose(2, "");
      old.paxos(0, "recover /host-3 --all --in-place --host 3 --accept-data-loss --cluster shop-2");
    }

    try (VirtualFleet fleet = new VirtualFleet(root, 3, "main")) {
      fleet.settings.add("cluster=shop-2");
      // With slow lines, a round of inquiries falls between the snapshot and the log after it.
      Duration far = Duration.ofMillis(400);
      fleet.driver.delays().roundTrip(1, 3, far).roundTrip(2, 3, far).roundTrip(1, 2, far);
      assertJoinUndivided(fleet);

      fleet.lose(1, "");
      assertJoinUndivided(fleet);
      assertThat(fleet.plus(1, "main", 1)).isEqualTo(6);
    }
  }

  private static void assertJoinUndivided(VirtualFleet fleet) throws IOException {
    fleet.startAll();
    for (int second = 0; second < 30; second++) {
      fleet.driver.advance(Duration.ofSeconds(1));
      assertThat(fleet.pods())
          .allSatisfy(it -> assertThat(fleet.reasons(it)).doesNotContain("two histories"));
    }
    assertThat(fleet.voters(3, "main")).hasSize(3);
  }
}
