package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule M8: node 2 replaces the only voter when it has the state, not when it has the log. */
class PromotionTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Duration TICK = Duration.ofMillis(50);

  private DrivenCluster<Long, Long> cluster;

  @BeforeEach
  void startOnlyVoter() {
    cluster = Echo.cluster(1, PaxosConfig.builder().tick(TICK).build(), Sum::new);
    cluster.advance(SETTLED);
    write();
  }

  private void write() {
    CompletableFuture<Long> write = cluster.node(1).propose(1L, SETTLED);
    cluster.advance(TICK);
    assertThat(write).isCompleted();
  }

  private CompletableFuture<?> change(Consumer<MembershipEdit> edit) {
    return cluster.node(1).changeMembers(edit);
  }

  private void requireReplacementWaitsForTheStateMachine() {
    CompletableFuture<?> change = change(to -> to.replace(1, 2, "memory:2"));
    cluster.advance(SETTLED);
    assertThat(cluster.node(2).details().chosenSlot())
        .isEqualTo(cluster.node(1).details().chosenSlot());
    assertThat(cluster.node(1).details().members().membership().voters())
        .containsExactly(NodeId.of(1));
    write();

    cluster.process(2).holdStateMachine(false);
    cluster.advance(SETTLED);
    assertThat(change).isCompleted();
  }

  @Test
  void waitsUntilTheLogIsApplied() {
    cluster.start(2);
    cluster.process(2).holdStateMachine(true);

    requireReplacementWaitsForTheStateMachine();
  }

  @Test
  void waitsUntilTheSnapshotIsRestored() {
    for (int snapshots = 0; snapshots < 3; snapshots++) { // the log begins after the older of two
      write();
      CompletableFuture<Long> snapshot = cluster.node(1).snapshot();
      cluster.advance(SETTLED);
      assertThat(snapshot).isCompleted();
    }
    cluster.start(2);
    cluster.process(2).holdStateMachine(true);

    requireReplacementWaitsForTheStateMachine();
    assertThat(cluster.node(2).details().snapshotSlot()).isPositive();
  }

  @Test
  void waitsForALearnerWhoseStateMachineHasStalled() {
    cluster.start(2);
    CompletableFuture<?> added = change(to -> to.addLearner(2, "memory:2"));
    cluster.advance(SETTLED);
    assertThat(added).isCompleted();
    cluster.process(2).holdStateMachine(true);

    CompletableFuture<?> change = change(to -> to.add(2, "memory:2").remove(1));
    cluster.advance(SETTLED);
    assertThat(cluster.node(1).details().members().isChanging()).isTrue();

    cluster.process(2).holdStateMachine(false);
    cluster.advance(SETTLED);
    assertThat(change).isCompleted();
  }

  @Test
  void promotesAMemberThatIsAlwaysALittleBehind() {
    cluster.start(2);
    CompletableFuture<?> change = change(to -> to.add(2, "memory:2"));

    for (int tick = 0; tick < 200 && !change.isDone(); tick++) {
      cluster.process(2).holdStateMachine(tick % 3 != 0);
      CompletableFuture<Long> load = cluster.node(1).propose(1L, SETTLED);
      cluster.advance(TICK);
      assertThat(load).isNotCompletedExceptionally();
    }

    assertThat(change).isCompleted();
  }
}
