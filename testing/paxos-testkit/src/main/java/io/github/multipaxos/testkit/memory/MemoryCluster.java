package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a cluster of real nodes in the process of a test, with logs and a network in memory. A test
 * can kill and restart nodes, cut links, and advance the time.
 *
 * <p>It has started when all its nodes are ready. Like a new cluster on sockets, it then has a
 * cluster id and the newest feature level, unless {@link PaxosConfig#upgradeDelay} is zero.
 *
 * <p>The cluster itself is used by one thread. The {@link PaxosNode}s that it returns may be used
 * by any thread.
 *
 * @param <M> the state machine
 * @param <C> the command type
 * @param <R> the result type
 */
public final class MemoryCluster<M extends StateMachine<C, R>, C, R> implements AutoCloseable {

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

  private MemoryCluster(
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

  /**
   * Starts nodes 1 to {@code nodes}, with timeouts that replace a failed leader within about half a
   * second.
   *
   * @param machines creates a new state machine for each start of each node
   */
  public static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes, Supplier<M> machines, Codec<C> codec) {
    return start(nodes, machines, codec, (machine, builder) -> {});
  }

  /**
   * Starts nodes like {@link #start(int, Supplier, Codec)}, with further options.
   *
   * @param setUp is called before each start of a node with a state machine, for instance to call
   *     {@code wakeUp} and {@code feed} of the builder, or {@code config} for other settings
   */
  public static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes,
      Supplier<M> machines,
      Codec<C> codec,
      BiConsumer<? super M, PaxosNode.Builder<C, R>> setUp) {
    return new MemoryCluster<>(nodes, machines, codec, ClusterFixture.CONFIG, setUp);
  }

  /** Starts nodes 1 to {@code nodes} with the given settings. */
  public static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes, Supplier<M> machines, Codec<C> codec, PaxosConfig config) {
    return new MemoryCluster<>(nodes, machines, codec, config, (machine, builder) -> {});
  }

  /** Returns a running node. */
  public PaxosNode<C, R> node(int id) {
    return cluster.member(id).node;
  }

  /**
   * Returns the state machine of a running node, for what is thread-safe in it, such as a feed. Use
   * {@link #read} for its state.
   */
  public M machine(int id) {
    return cluster.member(id).machine;
  }

  /**
   * Runs a linearizable query on the state machine of a node. The query sees the effect of every
   * operation that was answered before.
   */
  public <T> T read(int id, Function<? super M, T> query) {
    Running<M, C, R> target = cluster.member(id);
    return target.node.read(Consistency.LINEARIZABLE, at -> query.apply(target.machine)).join();
  }

  /** Cuts the power of a node. Records that its log has not synced are lost. */
  public void kill(int id) {
    cluster.kill(id);
  }

  /**
   * Restarts a killed node with a new state machine and with the records that its disk has kept.
   */
  public void restart(int id) {
    if (!cluster.ids().contains(id)) {
      throw new IllegalStateException(
          "node " + id + " does not exist; the nodes are " + cluster.ids());
    }
    cluster.start(id);
  }

  /**
   * Starts another node, which does not vote before {@link PaxosNode#changeMembers} has added it,
   * with the address {@link #addressOf}.
   *
   * @param id an id that no node has had
   */
  public void join(int id) {
    if (cluster.ids().contains(id)) {
      throw new IllegalStateException("node " + id + " exists; the nodes are " + cluster.ids());
    }
    cluster.start(id);
  }

  /** Starts a node like {@link #join}, but as a witness, without a state machine. */
  public void joinWitness(int id) {
    witnesses.add(id);
    join(id);
  }

  /** Returns the address of a node, for {@link PaxosNode#changeMembers}. */
  public String addressOf(int id) {
    return cluster.addressOf(id);
  }

  /** Cuts all links of a node. The node keeps running. */
  public void isolate(int id) {
    cluster.isolate(id);
  }

  /** Restores all links. */
  public void heal() {
    cluster.heal();
  }

  /** Returns the network, so that a test can cut single links or drop single messages. */
  public MemoryNetwork network() {
    return cluster.network();
  }

  /**
   * Sets the wall clocks of all nodes forward. The next command is applied at the new time.
   *
   * <p>Requires a running majority, because the leader learns the clocks of the others from a round
   * of heartbeats.
   */
  public void advanceTime(Duration duration) {
    cluster.stepClocks(duration);
    cluster.caughtUp(cluster.runningIds().iterator().next());
  }

  /** Closes all running nodes. */
  @Override
  public void close() {
    cluster.close();
  }
}
