package io.github.multipaxos.spring;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.util.function.Consumer;

/** Three members of the coordination service in memory. */
public final class TestCluster extends ClusterFixture<Coordination> {

  private final ClientOptions options;

  public TestCluster(ClientOptions options) {
    this.options = options;
    found(3);
  }

  @Override
  protected Coordination launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    Coordination member = Coordination.start(options, place);
    own(member.client()); // ends its session while the cluster has a quorum
    return member;
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(Coordination member) {
    return member.endpoint().orElseThrow().node();
  }
}
