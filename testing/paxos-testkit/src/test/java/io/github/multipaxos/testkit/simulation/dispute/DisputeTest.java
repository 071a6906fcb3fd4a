package io.github.multipaxos.testkit.simulation.dispute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.watch.FeedReader;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule BD8: what a cluster does and refuses while its state is disputed. */
class DisputeTest {

  private static final Duration A_WHILE = Duration.ofSeconds(15);

  private static CanaryCluster disputed() {
    return disputed(new CanaryCluster(2, true));
  }

  private static CanaryCluster disputed(CanaryCluster cluster) {
    cluster.node(1).propose(CanaryCluster.FAULTY).join();
    cluster.driver.await(cluster::isDisputedEverywhere);
    return cluster;
  }

  private static void assertFails(CompletableFuture<?> call, Class<? extends PaxosException> type) {
    assertThatThrownBy(call::join)
        .cause()
        .isInstanceOfSatisfying(
            type, it -> assertThat(it.code()).isEqualTo(ErrorCodes.STATE_DISPUTED))
        .hasMessageContainingAll("Roll back", "paxos members remove");
  }

  private static void assertSettlesAt(CanaryCluster cluster, int id, long count) {
    cluster.driver.await(() -> cluster.isReady(id));
    assertThat(cluster.read(id, Consistency.LINEARIZABLE).join()).isEqualTo(count);
  }

  @Test
  void rejectsEveryRequestAndEndsTheTermUntilTheRollback() {
    CanaryCluster cluster = disputed();

    for (int id = 1; id <= 2; id++) {
      PaxosNode<String, Long> node = cluster.node(id);
      Stream.of(
              node.propose("late"),
              node.urgent().propose("late"),
              node.snapshot(),
              node.erase(),
              cluster.read(id, Consistency.LOCAL),
              cluster.read(id, Consistency.LEASE),
              cluster.read(id, Consistency.LINEARIZABLE))
          .forEach(it -> assertFails(it, RejectedException.class));
      assertThat(node.details().health().isLive()).isTrue();
      assertThat(cluster.isReady(id)).isFalse();
      assertThat(node.whenReady()).isNotDone();
      assertThat(cluster.nodes.process(id).leaderToken()).isZero();
    }

    cluster.rollBack();
    assertSettlesAt(cluster, 2, 2);
    assertThat(cluster.nodes.process(1).leaderToken()).isPositive();
  }

  @Test
  void withholdsTheResultTheEventAndTheSnapshotOfACommandInFlight() {
    CanaryCluster cluster = new CanaryCluster(2, true);
    cluster.nodes.delays().roundTrips(3, Duration.ofMillis(20));
    cluster.node(1).propose(CanaryCluster.FAULTY).join();
    cluster.driver.await(() -> cluster.isDisputed(1));
    FeedReader<Long> events =
        cluster.feed(1).reader("", NodeHandle.of(cluster.node(1)).status().appliedSlot(), () -> {});

    assertFails(
        cluster.node(2).propose("x".repeat(CanaryCluster.SNAPSHOT_BYTES)),
        OutcomeUnknownException.class);
    cluster.driver.advance(A_WHILE);

    assertThat(events.poll(it -> true)).isNull();
    assertThat(cluster.running)
        .allMatch(id -> NodeHandle.of(cluster.node(id)).status().snapshotSlot() == 0);
    cluster.rollBack();
    assertSettlesAt(cluster, 2, 3);
    assertThat(events.poll(it -> true)).isInstanceOf(Update.Gap.class);
    cluster.driver.await(() -> NodeHandle.of(cluster.node(1)).status().snapshotSlot() > 0);
  }

  @Test
  @Tag("full")
  void proposesNoTickAndFinalizesNoUpgrade() {
    CanaryCluster cluster = disputed();
    cluster.deadlineMillis = Driver.BEGIN_MILLIS;
    cluster.commandVersion = 2;
    cluster.restart(1);
    cluster.restart(2);
    cluster.driver.advance(A_WHILE);
    long slot = NodeHandle.of(cluster.node(1)).status().chosenSlot();

    assertThatThrownBy(cluster.node(1).changeMembers(MembershipEdit::upgrade)::join)
        .hasMessageContaining("would prevent a rollback");
    cluster.driver.advance(A_WHILE);

    assertThat(cluster.count(1)).isEqualTo(2);
    assertThat(NodeHandle.of(cluster.node(1)).status().chosenSlot()).isEqualTo(slot);
    assertThat(NodeHandle.of(cluster.node(1)).status().members().versions().commands())
        .isEqualTo(1);
    cluster.rollBack();
    cluster.driver.await(
        () ->
            cluster.count(1) > 2
                && NodeHandle.of(cluster.node(1)).status().members().versions().commands() == 2);
  }

  @Test
  @Tag("full")
  void outlastsARollbackToASnapshotOfTheWrongState() {
    CanaryCluster cluster = new CanaryCluster(2, true);
    cluster.node(2).propose(CanaryCluster.FAULTY).join();
    cluster.node(2).snapshot().join();
    cluster.driver.await(cluster::isDisputedEverywhere);

    cluster.rollBack();
    cluster.driver.advance(A_WHILE);

    assertThat(cluster.isDisputedEverywhere()).isTrue();
    cluster.node(1).changeMembers(to -> to.remove(2)).join();
    assertSettlesAt(cluster, 1, 2);
  }

  @Test
  @Tag("full")
  void isDecidedByAReplicaThatJoins() {
    CanaryCluster cluster = disputed();
    cluster.nodes.process(2).stopOn(SafetyViolation.class);
    cluster.start(4);

    cluster.node(1).changeMembers(to -> to.add(4, "memory:4")).join();

    assertSettlesAt(cluster, 4, 2);
    cluster.driver.await(() -> NodeHandle.of(cluster.node(2)).status().failure().isPresent());
  }

  @Test
  @Tag("full")
  void isDecidedByAReplicaThatWasDown() {
    CanaryCluster cluster = new CanaryCluster(2, true);
    cluster.nodes.process(2).stopOn(SafetyViolation.class);
    cluster.start(4);
    cluster.node(1).changeMembers(to -> to.add(4, "memory:4")).join();
    cluster.crash(4);

    disputed(cluster).start(4);

    assertSettlesAt(cluster, 1, 2);
    cluster.driver.await(() -> NodeHandle.of(cluster.node(2)).status().failure().isPresent());
  }

  @Test
  @Tag("full")
  void outlastsTheWitness() {
    CanaryCluster cluster = disputed();

    cluster.node(1).changeMembers(to -> to.remove(CanaryCluster.WITNESS)).join();
    cluster.driver.advance(A_WHILE);

    assertThat(cluster.isDisputedEverywhere()).isTrue();
    cluster.rollBack();
    assertSettlesAt(cluster, 2, 2);
  }

  @Test
  @Tag("full")
  void endsForAMemberThatGetsASnapshotInPlaceOfTheSettlement() {
    CanaryCluster cluster = disputed();
    cluster.nodes.isolate(CanaryCluster.WITNESS);
    cluster.rollBack();
    assertSettlesAt(cluster, 2, 2);
    for (int round = 0; round < 6; round++) {
      cluster.node(1 + round % 2).propose("next").join();
      cluster.node(1 + round % 2).snapshot().join();
      cluster.driver.advance(Duration.ofSeconds(2));
    }

    cluster.nodes.network().healAll();

    cluster.driver.await(() -> cluster.isReady(CanaryCluster.WITNESS));
    assertThat(NodeHandle.of(cluster.node(CanaryCluster.WITNESS)).status().snapshotSlot())
        .isPositive();
  }

  @Test
  @Tag("full")
  void outlastsTheResetOfTheHashOfResults() {
    CanaryCluster cluster = new CanaryCluster(2, false);
    while (NodeHandle.of(cluster.node(1)).status().chosenSlot() < AppliedResults.SPAN_SLOTS - 1) {
      cluster.node(1).propose("").join();
    }

    disputed(cluster).driver.advance(A_WHILE);

    assertThat(cluster.isDisputedEverywhere()).isTrue();
    cluster.rollBack();
    assertSettlesAt(cluster, 2, cluster.count(1));
  }
}
