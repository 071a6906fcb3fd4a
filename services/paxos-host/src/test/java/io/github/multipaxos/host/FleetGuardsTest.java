package io.github.multipaxos.host;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.disk.HostDirectory.Exchange;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guards of a fleet that matter only when two things happen at once. */
class FleetGuardsTest {

  @TempDir private Path root;

  private VirtualFleet found(int size, String... groups) throws IOException {
    return new VirtualFleet(root, size, groups).startAll().complete();
  }

  @Test
  @Tag("full")
  void learnsOfAGroupThatNoHostHasStarted() throws IOException {
    try (VirtualFleet fleet = found(3, "main", "orders")) {
      fleet.detach(3);
      fleet.stop(1, 2);

      fleet.groups.remove("orders");
      fleet.startAll().pass(ofSeconds(10));

      assertThat(fleet.host(3).unstartedGroups()).containsExactly("orders");
      assertThat(fleet.isReady(3)).isFalse();
    }
  }

  @Test
  @Tag("full")
  void takesALogThatItCannotReadForAHistory() throws IOException {
    try (VirtualFleet fleet = found(3, "main", "orders")) {
      fleet.detach(2);
      fleet.detach(3);
      fleet.stop(1);
      fleet.startPod(1, List.of("main"));
      Files.writeString(fleet.data(1).resolve("groups/orders/identity"), "damaged");

      fleet.startPod(3, List.of("orders"));
      fleet.pass(ofSeconds(5));

      assertThat(fleet.reasons(3)).contains("group 'orders'", "The hosts with data are [1]");
    }
  }

  @Test
  void keepsALogThatWasFilledAfterItHadDecidedToStartOver() throws IOException {
    try (VirtualFleet fleet = found(3, "main")) {
      Identity replica = fleet.node(3, "main").details().identity();
      fleet.stop(3);
      Files.writeString(
          fleet.data(3).resolve("host/main.anew"),
          "format=1\nremoved=0\nnext=0\ndirectory="
              + new Exchange(replica, false, false, Optional.empty()).directory()
              + "\n");

      fleet.startAll();

      assertThat(fleet.data(3).resolve("host/main.anew")).doesNotExist();
      assertThat(fleet.node(3, "main").details().identity().incarnation())
          .isEqualTo(replica.incarnation());
    }
  }

  @Test
  void keepsALogThatHasGainedStateSinceALeaderProvedItRemoved() throws IOException {
    try (VirtualFleet fleet = found(3, "main")) {
      fleet.plus(3, "main", 7);
      Identity replica = fleet.node(3, "main").details().identity();
      fleet.stop(3);
      Files.writeString(
          fleet.data(3).resolve("host/main.anew"),
          "format=1\nremoved=1\nstate=0\nnext=0\ndirectory="
              + new Exchange(replica, true, false, Optional.empty()).directory()
              + "\n");

      fleet.startAll();

      assertThat(fleet.data(3).resolve(".retired")).doesNotExist();
      assertThat(fleet.plus(3, "main", 0)).isEqualTo(7);
    }
  }

  @Test
  void keepsSuchALogOnAHostWithAListOfMembersToo() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1).found("main")) {
      hosts.plus(1, "main", 7);
      Identity replica = hosts.node(1, "main").details().identity();
      hosts.stop(1);
      Files.writeString(
          hosts.data(1).resolve("host/main.anew"),
          "format=1\nremoved=1\nstate=0\nnext=0\ndirectory="
              + new Exchange(replica, true, false, Optional.empty()).directory()
              + "\n");

      hosts.start(1, "main");

      assertThat(hosts.data(1).resolve(".retired")).doesNotExist();
      assertThat(hosts.plus(1, "main", 0)).isEqualTo(7);
    }
  }

  @Test
  @Tag("full")
  void restartsOnlyWhenItsOtherGroupsHaveASpareVoter() throws IOException {
    try (VirtualFleet fleet = found(5, "main", "orders")) {
      fleet.site.isolated().add(NodeId.of(3));
      fleet.stop(4);
      fleet.pass(ofSeconds(5));
      fleet.node(1, "orders").changeMembers(to -> to.remove(3).remove(4)).join();
      fleet.stop(5);

      fleet.site.isolated().clear();
      fleet.pass(ofSeconds(20));

      assertThat(fleet.restarts).isEmpty();
      assertThat(fleet.reasons(3)).contains("restarts when no group needs its vote");
      fleet.startAll().complete();
      assertThat(fleet.restarts).singleElement().asString().contains("must restart");
    }
  }

  @Test
  @Tag("full")
  void isReadyInNoGroupWhileItWaitsForItsVoteInOne() throws IOException {
    try (VirtualFleet fleet = found(5, "main", "orders")) {
      fleet.detach(3);
      fleet.startPod(3, List.of("orders"));
      fleet.driver.await(
          () -> !HostedGroup.isWaiting(NodeHandle.of(fleet.node(3, "orders")).status()));
      fleet.crash(3);

      // A replacement would be promoted on its own, but a new host waits for the other joiner.
      fleet.resize(6);
      fleet.startPod(6, fleet.groups);
      fleet.pass(ofSeconds(20));

      assertThat(fleet.node(6, "orders").details().members().all(Kind.JOINING)).hasSize(2);
      assertThat(fleet.node(6, "main").whenReady()).isCompleted();
      assertThat(fleet.node(6, "main").details().health().isReady()).isFalse();
    }
  }

  @Test
  void hasNotJoinedUntilAReadShowsThatItsEpochServes() throws IOException {
    try (VirtualFleet fleet = found(3, "main")) {
      fleet.detach(3);
      fleet.startAll();
      fleet.driver.await(() -> votes(NodeHandle.of(fleet.node(3, "main")).status()));

      fleet.site.isolated().add(NodeId.of(3));
      fleet.pass(ofSeconds(5));

      assertThat(fleet.reasons(3)).contains("catches up to join the group 'main'");
    }
  }

  private static boolean votes(NodeStatus status) {
    return status.leader().isPresent() && status.members().isVoter(status.identity().node());
  }
}
