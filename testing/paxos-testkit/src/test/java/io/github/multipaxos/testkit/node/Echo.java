package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.function.Supplier;

/** Answers each command with itself. */
class Echo implements Stateless<Long, Long> {

  /** Long ticks, because idle nodes cost most of the time. */
  static final PaxosConfig CONFIG = PaxosConfig.builder().tick(Duration.ofMillis(50)).build();

  /** Starts the nodes 1 to {@code size} in virtual time. */
  static DrivenCluster<Long, Long> cluster(int size) {
    return cluster(size, CONFIG);
  }

  static DrivenCluster<Long, Long> cluster(int size, PaxosConfig config) {
    return cluster(size, config, Echo::new);
  }

  /** Starts a cluster that has the first level, and no id, until it is asked to upgrade. */
  static DrivenCluster<Long, Long> clusterWithoutId(int size) {
    PaxosConfig config =
        PaxosConfig.builder().tick(Duration.ofMillis(50)).upgradeDelay(Duration.ZERO).build();
    DrivenCluster<Long, Long> cluster =
        new DrivenCluster<>(
            size, id -> PaxosNode.builder(new Echo(), Codec.longs()).config(config));
    cluster.driver().serveAt(Levels.ALL);
    return cluster.startAll();
  }

  /** Starts such a cluster with other state machines. */
  static DrivenCluster<Long, Long> cluster(
      int size, PaxosConfig config, Supplier<? extends StateMachine<Long, Long>> machines) {
    return new DrivenCluster<>(
            size, id -> PaxosNode.builder(machines.get(), Codec.longs()).config(config))
        .startAll();
  }

  @Override
  public Long apply(Long command, Moment at) {
    return command;
  }
}
