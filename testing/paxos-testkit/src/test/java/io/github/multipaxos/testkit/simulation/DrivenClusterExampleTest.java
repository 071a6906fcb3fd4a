package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.simulation.SimulationTest.Counter;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Runs the example of virtual time in docs/contribute/testing.md. */
class DrivenClusterExampleTest {

  @Test
  void keepsTheCommandWhenTheLeaderIsKilled() {
    var cluster =
        new DrivenCluster<>(3, id -> PaxosNode.builder(new Counter(), Codec.longs())).startAll();
    cluster.driver().elect(2);
    cluster.node(1).propose(7L).join(); // This runs the driver until the answer has come.
    cluster.kill(2);
    cluster.driver().advance(Duration.ofSeconds(5));

    assertThat(cluster.leader()).isIn(1, 3);
    assertThat(cluster.node(3).propose(1L).join()).isEqualTo(8);
  }
}
