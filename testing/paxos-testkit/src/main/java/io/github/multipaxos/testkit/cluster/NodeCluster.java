package io.github.multipaxos.testkit.cluster;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.memory.MemoryCluster;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The {@link MemoryCluster}, whose members are plain nodes. */
public final class NodeCluster<M extends StateMachine<C, R>, C, R>
    implements MemoryCluster<M, C, R> {

  private final Supplier<M> machines;
  private final Codec<C> codec;
  private final PaxosConfig config;
  private final BiConsumer<? super M, PaxosNode.Builder<C, R>> setUp;
  private final SortedSet<Integer> witnesses = new TreeSet<>();
  private final Nodes cluster = new Nodes();

  private record Running<M, C, R>(M machine, PaxosNode<C, R> node) implements AutoCloseable {
    @Override
    public void close() {
      node.close();
    }
  }

  /** Runs on real time, like the timers of the application that is tested. */
  private final class Nodes extends ClusterFixture<Running<M, C, R>> {
    Nodes() {
      super("memory", null);
    }

    @Override
    protected Running<M, C, R> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
        throws IOException {
      M machine = machines.get();
      boolean isWitness = witnesses.contains(id);
      PaxosNode.Builder<C, R> builder =
          isWitness ? PaxosNode.witness() : PaxosNode.builder(machine, codec);
      place.accept(builder);
      builder.cluster("memory").config(config);
      if (!isWitness) {
        setUp.accept(machine, builder);
      }
      return new Running<>(machine, builder.start());
    }

    @Override
    protected PaxosNode<?, ?> nodeOf(Running<M, C, R> member) {
      return member.node;
    }
  }

  private NodeCluster(
      int nodes,
      Supplier<M> machines,
      Codec<C> codec,
      PaxosConfig config,
      BiConsumer<? super M, PaxosNode.Builder<C, R>> setUp) {
    this.setUp = setUp;
    this.machines = machines;
    this.codec = codec;
    this.config = config;
    cluster.found(nodes);
  }

  public static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes, Supplier<M> machines, Codec<C> codec) {
    return start(nodes, machines, codec, (machine, builder) -> {});
  }

  public static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes,
      Supplier<M> machines,
      Codec<C> codec,
      BiConsumer<? super M, PaxosNode.Builder<C, R>> setUp) {
    return new NodeCluster<>(nodes, machines, codec, ClusterFixture.CONFIG, setUp);
  }

  public static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes, Supplier<M> machines, Codec<C> codec, PaxosConfig config) {
    return new NodeCluster<>(nodes, machines, codec, config, (machine, builder) -> {});
  }

  @Override
  public PaxosNode<C, R> node(int id) {
    return cluster.member(id).node;
  }

  @Override
  public M machine(int id) {
    return cluster.member(id).machine;
  }

  @Override
  public <T> T read(int id, Function<? super M, T> query) {
    Running<M, C, R> target = cluster.member(id);
    return target.node.read(Consistency.LINEARIZABLE, at -> query.apply(target.machine)).join();
  }

  @Override
  public void kill(int id) {
    cluster.kill(id);
  }

  @Override
  public void restart(int id) {
    if (!cluster.ids().contains(id)) {
      throw new IllegalStateException(
          "node " + id + " does not exist; the nodes are " + cluster.ids());
    }
    cluster.start(id);
  }

  @Override
  public void join(int id) {
    if (cluster.ids().contains(id)) {
      throw new IllegalStateException("node " + id + " exists; the nodes are " + cluster.ids());
    }
    cluster.start(id);
  }

  @Override
  public void joinWitness(int id) {
    witnesses.add(id);
    join(id);
  }

  @Override
  public String addressOf(int id) {
    return cluster.addressOf(id);
  }

  @Override
  public void isolate(int id) {
    cluster.isolate(id);
  }

  @Override
  public void heal() {
    cluster.heal();
  }

  @Override
  public MemoryNetwork network() {
    return cluster.network();
  }

  @Override
  public void advanceTime(Duration duration) {
    cluster.stepClocks(duration);
    cluster.caughtUp(cluster.runningIds().iterator().next());
  }

  @Override
  public void close() {
    cluster.close();
  }
}
