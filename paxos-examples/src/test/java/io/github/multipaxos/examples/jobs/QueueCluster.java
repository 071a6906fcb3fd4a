package io.github.multipaxos.examples.jobs;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/** Three nodes in memory, founded by the first release of the job queue. */
public final class QueueCluster extends ClusterFixture<PaxosNode<?, ?>> {

  private static final PaxosConfig ROLLING =
      CONFIG.with(Settings.of(Map.of("upgrade-delay", "500ms", "close-timeout", "3s")));

  /** Starts a node with the state machine of any release. Its disk keeps what it had. */
  public <C, R> PaxosNode<C, R> start(int id, StateMachine<C, R> machine, Codec<C> codec)
      throws IOException {
    return start(id, (any, place) -> launch(PaxosNode.builder(machine, codec), place));
  }

  @Override
  protected PaxosNode<?, ?> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    return launch(PaxosNode.builder(new JobQueue(), JobQueue.COMMANDS), place);
  }

  private static <C, R> PaxosNode<C, R> launch(
      PaxosNode.Builder<C, R> node, Consumer<PaxosNode.Builder<?, ?>> place) throws IOException {
    place.accept(node);
    return node.config(ROLLING).start();
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(PaxosNode<?, ?> member) {
    return member;
  }
}
