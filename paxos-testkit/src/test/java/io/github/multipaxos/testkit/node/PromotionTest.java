package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule M8: node 2 replaces the only voter when it has the state, not when it has the log. */
class PromotionTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Duration TICK = Duration.ofMillis(50);

  private SteppedCluster cluster;

  @BeforeEach
  void startOnlyVoter() throws IOException {
    cluster = new SteppedCluster(1, PaxosConfig.builder().tick(TICK).build(), Sum::new);
    cluster.pass(SETTLED);
    write();
  }

  private void write() {
    CompletableFuture<Long> write = cluster.propose(1, 1, SETTLED);
    cluster.pass(TICK);
    assertThat(write).isCompleted();
  }

  private void join() throws IOException {
    cluster.start(2, SteppedCluster.members(2), true);
  }

  private CompletableFuture<?> change(UnaryOperator<MembershipEdit> edit) {
    return cluster.node(1).changeMembers(now -> edit.apply(new MembershipEdit(now)).wanted());
  }

  private void requireReplacementWaitsForTheStateMachine() {
    CompletableFuture<?> change = change(to -> to.replace(1, 2, "memory:2"));
    cluster.pass(SETTLED);
    assertThat(cluster.node(2).status().chosenSlot())
        .isEqualTo(cluster.node(1).status().chosenSlot());
    assertThat(cluster.node(1).status().members().membership().voters())
        .containsExactly(NodeId.of(1));
    write();

    cluster.holdStateMachine(2, false);
    cluster.pass(SETTLED);
    assertThat(change).isCompleted();
  }

  @Test
  void waitsUntilTheLogIsApplied() throws IOException {
    cluster.holdStateMachine(2, true);
    join();

    requireReplacementWaitsForTheStateMachine();
  }

  @Test
  void waitsUntilTheSnapshotIsRestored() throws IOException {
    for (int snapshots = 0; snapshots < 3; snapshots++) { // the log begins after the older of two
      write();
      CompletableFuture<Long> snapshot = cluster.node(1).snapshot();
      cluster.pass(SETTLED);
      assertThat(snapshot).isCompleted();
    }
    cluster.holdStateMachine(2, true);
    join();

    requireReplacementWaitsForTheStateMachine();
    assertThat(cluster.node(2).status().snapshotSlot()).isPositive();
  }

  @Test
  void waitsForALearnerWhoseStateMachineHasStalled() throws IOException {
    join();
    CompletableFuture<?> added = change(to -> to.addLearner(2, "memory:2"));
    cluster.pass(SETTLED);
    assertThat(added).isCompleted();
    cluster.holdStateMachine(2, true);

    CompletableFuture<?> change = change(to -> to.add(2, "memory:2").remove(1));
    cluster.pass(SETTLED);
    assertThat(cluster.node(1).status().members().isChanging()).isTrue();

    cluster.holdStateMachine(2, false);
    cluster.pass(SETTLED);
    assertThat(change).isCompleted();
  }

  @Test
  void promotesAMemberThatIsAlwaysALittleBehind() throws IOException {
    join();
    CompletableFuture<?> change = change(to -> to.add(2, "memory:2"));

    for (int tick = 0; tick < 200 && !change.isDone(); tick++) {
      cluster.holdStateMachine(2, tick % 3 != 0);
      CompletableFuture<Long> load = cluster.propose(1, 1, SETTLED);
      cluster.pass(TICK);
      assertThat(load).isNotCompletedExceptionally();
    }

    assertThat(change).isCompleted();
  }
}
