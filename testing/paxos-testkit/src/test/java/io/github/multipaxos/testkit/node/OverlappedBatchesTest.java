package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader sends the next proposals between applying two full batches. */
class OverlappedBatchesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int BATCH = 4;

  private final DrivenCluster<Long, Long> cluster =
      Echo.cluster(
          1, PaxosConfig.builder().batchBytes((int) Command.bytes(BATCH, BATCH * 8L)).build());
  private final PaxosNode<Long, Long> node = cluster.node(1);
  private final List<Long> results = new ArrayList<>();

  /**
   * Returns the number of results after each step, from the one that finds three batches chosen.
   */
  private List<Integer> resultsAfterSteps(Runnable caller) {
    cluster.advance(TIMEOUT);
    node.propose(0L).join(); // the first slot of a second is hashed, which is an event
    cluster.driver().settle();
    cluster.process(1).pause(); // the test takes the steps
    SteppedNode<?, ?> steps = cluster.process(1).stepped();
    for (long command = 0; command < 3 * BATCH; command++) {
      var _ = node.propose(command, TIMEOUT).thenAccept(results::add).thenRun(caller);
    }
    steps.runOnce();
    cluster.driver().settle(); // syncs the log
    List<Integer> counts = new ArrayList<>();
    for (int step = 0; step < 3; step++) {
      steps.runOnce();
      counts.add(results.size());
    }
    return counts;
  }

  @Test
  void takesAStepBetweenBatchesWhoseCallersProposeAgain() {
    assertThat(resultsAfterSteps(this::proposeAgain)).containsExactly(BATCH, 2 * BATCH, 3 * BATCH);
    assertThat(results).isSorted();
  }

  private void proposeAgain() {
    var _ = node.propose(-1L, TIMEOUT);
  }

  @Test
  void appliesAllBatchesAtOnceIfNoEventWaits() {
    assertThat(resultsAfterSteps(() -> {})).containsOnly(3 * BATCH);
  }
}
