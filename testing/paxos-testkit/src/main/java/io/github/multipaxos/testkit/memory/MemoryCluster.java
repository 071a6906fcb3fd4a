package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.cluster.NodeCluster;
import java.time.Duration;
import java.util.function.BiConsumer;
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
public interface MemoryCluster<M extends StateMachine<C, R>, C, R> extends AutoCloseable {

  /**
   * Starts nodes 1 to {@code nodes}, with timeouts that replace a failed leader within about half a
   * second.
   *
   * @param machines creates a new state machine for each start of each node
   */
  static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes, Supplier<M> machines, Codec<C> codec) {
    return NodeCluster.start(nodes, machines, codec);
  }

  /**
   * Starts nodes like {@link #start(int, Supplier, Codec)}, with further options.
   *
   * @param setUp is called before each start of a node with a state machine, for instance to call
   *     {@code wakeUp} and {@code feed} of the builder, or {@code config} for other settings
   */
  static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes,
      Supplier<M> machines,
      Codec<C> codec,
      BiConsumer<? super M, PaxosNode.Builder<C, R>> setUp) {
    return NodeCluster.start(nodes, machines, codec, setUp);
  }

  /** Starts nodes 1 to {@code nodes} with the given settings. */
  static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes, Supplier<M> machines, Codec<C> codec, PaxosConfig config) {
    return NodeCluster.start(nodes, machines, codec, config);
  }

  /** Returns a running node. */
  PaxosNode<C, R> node(int id);

  /**
   * Returns the state machine of a running node, for what is thread-safe in it, such as a feed. Use
   * {@link #read} for its state.
   */
  M machine(int id);

  /**
   * Runs a linearizable query on the state machine of a node. The query sees the effect of every
   * operation that was answered before.
   */
  <T> T read(int id, Function<? super M, T> query);

  /** Cuts the power of a node. Records that its log has not synced are lost. */
  void kill(int id);

  /**
   * Restarts a killed node with a new state machine and with the records that its disk has kept.
   */
  void restart(int id);

  /**
   * Starts another node, which does not vote before {@link PaxosNode#changeMembers} has added it,
   * with the address {@link #addressOf}.
   *
   * @param id an id that no node has had
   */
  void join(int id);

  /** Starts a node like {@link #join}, but as a witness, without a state machine. */
  void joinWitness(int id);

  /** Returns the address of a node, for {@link PaxosNode#changeMembers}. */
  String addressOf(int id);

  /** Cuts all links of a node. The node keeps running. */
  void isolate(int id);

  /** Restores all links. */
  void heal();

  /** Returns the network, so that a test can cut single links or drop single messages. */
  MemoryNetwork network();

  /**
   * Sets the wall clocks of all nodes forward. The next command is applied at the new time.
   *
   * <p>Requires a running majority, because the leader learns the clocks of the others from a round
   * of heartbeats.
   */
  void advanceTime(Duration duration);

  /** Closes all running nodes. */
  @Override
  void close();
}
