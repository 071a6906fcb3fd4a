package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeWarning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule BD8: both remedies work on hosts that are not ready. Host 2 is the canary. */
@Tag("full")
class DisputedHostsTest {

  @TempDir private Path root;

  private static void dispute(VirtualHosts hosts, String group) {
    hosts.plus(1, group, Total.DOUBLED);
    hosts.until(() -> isDisputed(hosts, 1, group) && isDisputed(hosts, 2, group));
  }

  private static boolean isDisputed(VirtualHosts hosts, int id, String group) {
    return hosts.node(id, group).details().warnings().stream()
        .anyMatch(it -> it.code().equals(NodeWarning.STATE_DISPUTED));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void hostsWithAListSettleAllTheirGroups(boolean removes) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 2, 3)) {
      hosts.canary = 2;
      hosts.found("main a").start(3, "main a");
      hosts.change(1, to -> to.addWitness(3, hosts.address(3)));
      dispute(hosts, "main");
      assertThat(hosts.plus(2, "a", 0)).isZero();
      dispute(hosts, "a");
      hosts.change(1, to -> to.addWitness(3, hosts.address(3))); // is only confirmed

      if (removes) {
        hosts.change(1, to -> to.remove(2));
      } else {
        hosts.canary = 0;
        hosts.start(2, "main a");
      }

      for (String group : List.of("main", "a")) {
        assertThat(hosts.plus(removes ? 1 : 2, group, 0)).isEqualTo(Total.DOUBLED);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFleetSettlesWithEitherRemedy(boolean removes) throws IOException {
    try (VirtualFleet fleet = new VirtualFleet(root, 3, "main")) {
      disputeIn(fleet);

      if (removes) {
        fleet.change(1, to -> to.remove(2));
      } else {
        fleet.canary = 0;
        fleet.stop(2);
        fleet.startAll();
      }

      assertThat(fleet.plus(removes ? 1 : 2, "main", 0)).isEqualTo(Total.DOUBLED);
      fleet.pass(Duration.ofSeconds(30));
      assertThat(fleet.voters(1, "main")).hasSize(removes ? 2 : 3);
    }
  }

  /** Without the witness, a fleet would otherwise add a third replica, which would decide. */
  @Test
  void aFleetNeverSettlesByItself() throws IOException {
    try (VirtualFleet fleet = new VirtualFleet(root, 3, "main")) {
      disputeIn(fleet);

      fleet.change(1, to -> to.remove(3));
      fleet.scale(4);
      fleet.pass(Duration.ofMinutes(1));

      assertThat(fleet.voters(1, "main")).containsExactly(1, 2);
      assertThat(isDisputed(fleet, 1, "main")).isTrue();
    }
  }

  private static void disputeIn(VirtualFleet fleet) throws IOException {
    fleet.canary = 2;
    fleet.startAll().complete();
    fleet.change(1, to -> to.addWitness(3, fleet.address(3)));
    dispute(fleet, "main");
  }
}
