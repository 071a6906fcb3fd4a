package io.github.multipaxos.benchmarks.zones;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.benchmarks.paxos.StatelessMachine;
import io.github.multipaxos.benchmarks.zones.Placement.Caller;
import io.github.multipaxos.benchmarks.zones.Placement.Joiner;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.testkit.simulation.engine.Tally;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A cluster with a {@link Placement} in virtual time, for one measurement. */
final class PlacedCluster {

  private static final Duration NEAR = Duration.ofMillis(2);
  private static final Duration SYNC = Duration.ofMillis(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration WARM_UP = Duration.ofSeconds(3);
  private static final int CALLS_PER_SECOND = 100;
  private static final int PAYLOAD_BYTES = 128;

  private final DrivenCluster<byte[], Boolean> cluster;
  private final RandomSource random;

  /** Starts the members, and makes member 1 lead. A lease of zero means no leases. */
  PlacedCluster(Placement placement, Duration roundTrip, Duration lease, long seed) {
    PaxosConfig config = PaxosConfig.builder().leaseDuration(lease).build();
    random = new RandomSource(seed);
    cluster =
        new DrivenCluster<>(
            placement.founders(),
            id -> PaxosNode.builder(new StatelessMachine(), Codec.bytes()).config(config));
    for (int id = 1; id <= placement.size(); id++) {
      cluster.delays().sync(id, SYNC);
      for (int other = 1; other < id; other++) {
        boolean isFar = placement.far().contains(id) || placement.far().contains(other);
        cluster.delays().roundTrip(id, other, isFar ? roundTrip : NEAR);
      }
    }
    for (int id = 1; id <= placement.size(); id++) {
      cluster.swapDisk(id, new MemoryDisk(random.between(1, 1L << 60))); // seeds the node's timers
      if (id > placement.founders() && placement.joiner() == Joiner.WITNESS) {
        cluster.start(id, PaxosNode.<byte[], Boolean>witness().config(config));
      } else {
        cluster.start(id);
      }
      passRandomTime(); // so that the ticks of the nodes are not in phase
    }
    cluster.node(1).whenReady().join();
    addJoiner(placement.joiner(), placement.size());
    cluster.driver().elect(1);
  }

  private void addJoiner(Joiner joiner, int id) {
    String address = "memory:" + id;
    if (joiner == Joiner.WITNESS) {
      cluster.node(1).changeMembers(to -> to.addWitness(id, address)).join();
    } else if (joiner == Joiner.LEARNER) {
      cluster.node(1).changeMembers(to -> to.addLearner(id, address)).join();
    }
  }

  private void passRandomTime() {
    cluster.advance(Duration.ofNanos(random.below(100_000_000L)));
  }

  /**
   * Returns the median latencies of writes, and of linearizable, lease and local reads, which a
   * member is given at the same time.
   */
  List<Duration> latencies(Caller caller, Duration time) {
    caller.down().forEach(cluster::kill);
    PaxosNode<byte[], Boolean> node = cluster.node(caller.id());
    node.whenReady().join();
    List<OpenLoad> loads =
        List.of(
            writes(node),
            reads(node, Consistency.LINEARIZABLE),
            reads(node, Consistency.LEASE),
            reads(node, Consistency.LOCAL));
    cluster.advance(WARM_UP);
    loads.forEach(OpenLoad::take);
    cluster.advance(time);
    List<Tally> tallies = loads.stream().map(OpenLoad::take).toList();
    if (cluster.leader() != 1 || tallies.stream().anyMatch(it -> !it.failures().isEmpty())) {
      throw new IllegalStateException(
          "the cluster was not stable while the " + caller.name() + " was measured: " + tallies);
    }
    return tallies.stream().map(it -> it.percentile(50)).toList();
  }

  /** Freezes or kills the leader, and returns the longest pause of the writes of member 2. */
  Duration pauseAfterLosingTheLeader(boolean freezes) {
    OpenLoad load = writes(cluster.node(2));
    cluster.advance(WARM_UP);
    passRandomTime();
    load.take();
    if (freezes) {
      cluster.process(1).pause();
    } else {
      cluster.kill(1);
    }
    cluster.driver().await("another leader", () -> leads(2) || leads(3));
    cluster.advance(WARM_UP);
    return load.take().longestGap();
  }

  private boolean leads(int id) {
    return cluster.process(id).leaderToken() != 0;
  }

  private OpenLoad writes(PaxosNode<byte[], Boolean> node) {
    return load(timeout -> node.propose(new byte[PAYLOAD_BYTES], timeout));
  }

  private OpenLoad reads(PaxosNode<byte[], Boolean> node, Consistency consistency) {
    return load(timeout -> node.read(consistency, at -> true, timeout));
  }

  private OpenLoad load(Function<Duration, CompletableFuture<?>> call) {
    passRandomTime(); // so that the calls of different loads share no messages
    return OpenLoad.start(cluster.driver(), CALLS_PER_SECOND, TIMEOUT, call);
  }
}
