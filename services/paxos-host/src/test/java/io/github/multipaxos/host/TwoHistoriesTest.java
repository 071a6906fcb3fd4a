package io.github.multipaxos.host;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fleet meets volumes that an earlier cluster of its name has left (rules F3 and F10). */
class TwoHistoriesTest {

  private static final long EARLIER = 7;
  private static final long LATER = 100;

  @TempDir private Path root;
  private VirtualFleet fleet;

  @AfterEach
  void stop() {
    fleet.close();
  }

  /** Runs a cluster, stops it, and deletes the volumes of its first hosts. */
  private void leaveVolumes(int size, int deleted, String... groups) throws IOException {
    fleet = new VirtualFleet(root, 3, groups).startAll().complete();
    fleet.detach(3); // the members that join later call from outside the first ones (rule N13)
    fleet.scale(size);
    fleet.complete().groups.forEach(it -> fleet.plus(1, it, EARLIER));
    fleet.pods().forEach(fleet::stop);
    for (int id = 1; id <= deleted; id++) {
      fleet.detach(id);
    }
    fleet.expectAnotherCluster();
  }

  private void foundAgain(int size) throws IOException {
    fleet.scale(size);
    fleet.complete().groups.forEach(it -> fleet.plus(1, it, LATER));
  }

  private void foundAloneAndGrow(String... groups) throws IOException {
    leaveVolumes(3, 1, groups);
    foundAgain(1);
    fleet.scale(3);
    fleet.pass(ofSeconds(15));
  }

  private void assertAllRefuse() {
    for (int id : fleet.pods()) {
      assertThat(fleet.isReady(id)).as("host %d is ready", id).isFalse();
      for (String group : fleet.groups) {
        PaxosNode<Long, Long> node = fleet.node(id, group);
        assertThat(fleet.reasons(id)).contains("the group '" + group + "' has two histories");
        assertThat(node.details().leader()).as("they keep voting").isPresent();
        assertThat(node.details().warnings())
            .extracting(NodeWarning::code)
            .contains(NodeWarning.TWO_HISTORIES);
        assertThat(node.whenReady()).isNotDone();
        assertRefused(node.propose(1L));
        assertRefused(node.read(Consistency.LINEARIZABLE, () -> 0));
      }
    }
    assertThat(fleet.restarts).isEmpty();
  }

  private static void assertRefused(CompletableFuture<?> operation) {
    assertThatThrownBy(() -> operation.getNow(null))
        .cause()
        .isInstanceOfSatisfying(
            RejectedException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.TWO_HISTORIES));
  }

  private void assertHealsWithout(List<Integer> side, long total) throws IOException {
    for (int id : side) {
      fleet.detach(id);
    }
    fleet.startAll();
    assertThat(fleet.holdsWithin(ofSeconds(60), fleet::isComplete)).as(fleet.describe()).isTrue();
    for (int id : fleet.pods()) {
      fleet.groups.forEach(it -> assertThat(fleet.plus(id, it, 0)).isEqualTo(total));
      assertThat(fleet.host(id).warnings()).isEmpty();
    }
  }

  @Test
  @Tag("full")
  void refusesOnBothSidesUntilTheLaterClusterIsGone() throws IOException {
    foundAloneAndGrow("main", "orders");
    assertAllRefuse();
    fleet.pass(ofMinutes(1));
    assertAllRefuse();

    assertHealsWithout(List.of(1), EARLIER);
  }

  @Test
  @Tag("full")
  void refusesOnBothSidesUntilTheEarlierClusterIsGone() throws IOException {
    foundAloneAndGrow("main");
    assertAllRefuse();
    assertThat(fleet.node(2, "main").backup(root.resolve("earlier.backup")).join()).isPositive();

    assertHealsWithout(List.of(2, 3), LATER);
  }

  @Test
  @Tag("full")
  void servesOnNeitherSideWhileItsHostsRestart() throws IOException {
    foundAloneAndGrow("main");
    BooleanSupplier anyServes = () -> fleet.pods().stream().anyMatch(fleet::isReady);

    for (int id : fleet.pods()) {
      fleet.stop(id);
      assertThat(fleet.holdsWithin(ofSeconds(15), anyServes)).isFalse();
      fleet.startPod(id, fleet.groups);
      assertRefused(fleet.node(id, "main").propose(1L));
      assertThat(fleet.holdsWithin(ofSeconds(15), anyServes)).isFalse();
    }

    assertAllRefuse();
  }

  @Test
  void endsTheTasksOfALeaderWhileItRefuses() throws IOException {
    leaveVolumes(3, 1, "main");
    foundAgain(1);
    AtomicInteger running = new AtomicInteger();
    var task =
        fleet
            .node(1, "main")
            .whileLeading(
                grant -> {
                  running.incrementAndGet();
                  try {
                    new CountDownLatch(1).await();
                  } finally {
                    running.decrementAndGet();
                  }
                });
    AtomicInteger returned = new AtomicInteger();
    var brief = fleet.node(1, "main").whileLeading(grant -> returned.incrementAndGet());
    try (task;
        brief) {
      TestHosts.await().until(() -> running.get() == 1 && returned.get() == 1);

      fleet.scale(3);
      fleet.pass(ofSeconds(15));
      TestHosts.await().until(() -> running.get() == 0);

      fleet.stop(2, 3);
      fleet.pass(ofSeconds(30));
      TestHosts.await().until(() -> running.get() == 1);
    }
    assertThat(returned).hasValue(1);
  }

  @Test
  @Tag("full")
  void refusesWhenItGrowsToOldVolumesThatHaveAQuorum() throws IOException {
    leaveVolumes(7, 3, "main");
    foundAgain(3);

    fleet.scale(7);
    fleet.pass(ofSeconds(15));

    assertAllRefuse();
    assertHealsWithout(List.of(4, 5, 6, 7), LATER);
  }

  @Test
  @Tag("full")
  void tellsAMemberThatCannotReachTheOtherLeader() throws IOException {
    leaveVolumes(3, 1, "main");
    foundAgain(1);
    fleet.site.isolated().add(NodeId.of(1));
    fleet.scale(3);
    fleet.until(() -> fleet.isReady(2) && fleet.isReady(3));
    int follower = 5 - PaxosHost.hostOf(fleet.node(2, "main").details().leader().orElseThrow());

    fleet.unlinked.addAll(List.of(NodeId.of(1), NodeId.of(follower)));
    fleet.site.isolated().clear();
    fleet.pass(ofSeconds(30));

    assertAllRefuse();
    fleet.unlinked.clear();
    assertHealsWithout(List.of(1), EARLIER);
  }

  @Test
  @Tag("full")
  void addsNoHostToEitherSideWhileItRefuses() throws IOException {
    foundAloneAndGrow("main");

    fleet.scale(4);
    fleet.pass(ofSeconds(30));

    assertThat(fleet.data(4).resolve("identity")).doesNotExist();
    assertHealsWithout(List.of(1), EARLIER);
  }

  @Test
  @Tag("full")
  void servesOnWhenItGrowsToOldVolumesWithoutAQuorum() throws IOException {
    leaveVolumes(5, 3, "main");
    foundAgain(3);

    fleet.scale(5);

    assertThat(fleet.holdsWithin(ofMinutes(1), () -> !fleet.isReady(1))).isFalse();
    assertThat(fleet.pods()).filteredOn(fleet::isReady).containsExactly(1, 2, 3);
    assertThat(fleet.restarts).isEmpty();
    assertThat(fleet.reasons(4)).contains("two histories", "this host has no leader");
    assertHealsWithout(List.of(4, 5), LATER);
  }

  @Test
  @Tag("full")
  void votesInNoFoundingWhileAStaleHostAboveTheSizeCalls() throws IOException {
    leaveVolumes(5, 3, "main");
    fleet.scale(3);
    fleet.driver.await(
        () ->
            fleet.pods().stream()
                .noneMatch(
                    it -> HostedGroup.isWaiting(NodeHandle.of(fleet.node(it, "main")).status())));

    fleet.startPod(4, fleet.groups);
    fleet.pass(ofMinutes(1));

    assertThat(fleet.pods()).noneMatch(fleet::isReady);
    assertThat(fleet.reasons(1)).contains("host 4 calls, and knows an earlier directory");
    fleet.stop(4);
    fleet.complete();
    assertThat(fleet.restarts).isEmpty();
  }

  /** Earlier releases applied rule N13 to fleets, and then refused every start. */
  @Test
  void startsAHostThatACallHasOnceStopped() throws IOException {
    fleet = new VirtualFleet(root, 3, "main").startAll().complete();
    fleet.stop(3);
    Files.writeString(fleet.data(3).resolve("host/refused"), "must not found a second cluster");

    fleet.startAll();

    assertThat(fleet.holdsWithin(ofSeconds(30), fleet::isComplete)).isTrue();
  }
}
