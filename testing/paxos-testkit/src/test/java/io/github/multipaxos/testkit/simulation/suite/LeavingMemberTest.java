package io.github.multipaxos.testkit.simulation.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import org.junit.jupiter.api.Test;

class LeavingMemberTest {

  /** A new node without a member list may have to reach the leaving one, which may even lead. */
  @Test
  void hasItsAddressInTheConfigurationWhileItsSuccessorJoins() {
    var cluster =
        new DrivenCluster<>(
            3, id -> PaxosNode.builder(new KeyValueMachine(), KeyValueMachine.codec()));
    cluster.startAll().node(1).whenReady().join();

    var _ = cluster.node(1).changeMembers(to -> to.replace(3, 4, "memory:4"));
    cluster.driver().await(() -> NodeHandle.of(cluster.node(2)).status().members().isChanging());

    ClusterConfiguration changing = NodeHandle.of(cluster.node(2)).status().members();
    assertThat(changing.members().get(NodeId.of(3)).address()).isEqualTo("memory:3");
  }
}
