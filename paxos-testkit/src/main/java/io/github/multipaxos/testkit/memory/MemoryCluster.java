package io.github.multipaxos.testkit.memory;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.NodeStatus;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs a cluster of real nodes in the process of a test, with logs and a network in memory. A test
 * can kill and restart nodes, cut links, and advance the time.
 *
 * <p>Like a new cluster on sockets, it has a cluster id and the newest feature level, unless {@link
 * PaxosConfig#upgradeDelay} is zero.
 *
 * <p>The cluster itself is used by one thread. The {@link PaxosNode}s that it returns may be used
 * by any thread.
 *
 * @param <M> the state machine
 * @param <C> the command type
 * @param <R> the result type
 */
public final class MemoryCluster<M extends StateMachine<C, R>, C, R> implements AutoCloseable {

  private static final Duration UPGRADE_WAIT = Duration.ofSeconds(5);

  private final Supplier<M> machines;
  private final Codec<C> codec;
  private final PaxosConfig config;
  private final BiConsumer<? super M, PaxosNode.Builder<C, R>> setUp;
  private final Members members;
  private final MemoryNetwork network = MemoryNetwork.threaded();
  private final SortedMap<Integer, MemoryDisk> disks = new TreeMap<>();
  private final SortedSet<Integer> witnesses = new TreeSet<>();
  private final SortedMap<Integer, Running<M, C, R>> running = new TreeMap<>();
  private volatile Duration passed = Duration.ZERO;

  private record Running<M, C, R>(M machine, PaxosNode<C, R> node) {}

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
    this.members =
        Members.of(IntStream.rangeClosed(1, nodes).mapToObj(MemoryCluster::memberOf).toList());
    members.ids().forEach(id -> disks.put(id.value(), new MemoryDisk()));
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
    PaxosConfig config =
        PaxosConfig.builder()
            .heartbeat(Duration.ofMillis(50))
            .electionTimeout(Duration.ofMillis(300))
            .retransmit(Duration.ofMillis(100))
            .operationTimeout(Duration.ofSeconds(30))
            .closeTimeout(Duration.ZERO)
            .build();
    return started(new MemoryCluster<>(nodes, machines, codec, config, setUp));
  }

  /** Starts nodes 1 to {@code nodes} with the given settings. */
  public static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> start(
      int nodes, Supplier<M> machines, Codec<C> codec, PaxosConfig config) {
    return started(new MemoryCluster<>(nodes, machines, codec, config, (machine, builder) -> {}));
  }

  private static <M extends StateMachine<C, R>, C, R> MemoryCluster<M, C, R> started(
      MemoryCluster<M, C, R> cluster) {
    cluster.disks.keySet().forEach(cluster::restart);
    cluster.running.values().forEach(it -> awaitFounding(it.node));
    if (!cluster.config.upgradeDelay().isZero()) {
      cluster.awaitNewestLevel();
    }
    return cluster;
  }

  /**
   * Founding needs all members, so a fault that a test injects before it would stop the cluster.
   */
  private static void awaitFounding(PaxosNode<?, ?> node) {
    while (!node.status().awaited().isEmpty()
        && node.status().role() != Role.STOPPED
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  /**
   * A new cluster raises its level with its first decrees (rule M12). The wait is limited, because
   * the options of a test may have turned that off.
   */
  private void awaitNewestLevel() {
    long began = System.nanoTime();
    for (Running<M, C, R> each : running.values()) {
      while (isUpgrading(each.node.status())
          && System.nanoTime() - began < UPGRADE_WAIT.toNanos()
          && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  /** The upgrade ends the first leader's term, which a test should not see. */
  private static boolean isUpgrading(NodeStatus status) {
    return status.role() != Role.STOPPED
        && (status.members().versions().level() < Versions.NEWEST_LEVEL
            || status.leader().isEmpty());
  }

  /** Returns a running node. */
  public PaxosNode<C, R> node(int id) {
    return running(id).node;
  }

  /**
   * Returns the state machine of a running node, for what is thread-safe in it, such as a feed. Use
   * {@link #read} for its state.
   */
  public M machine(int id) {
    return running(id).machine;
  }

  private Running<M, C, R> running(int id) {
    Running<M, C, R> found = running.get(id);
    if (found == null) {
      throw new IllegalStateException(
          "node " + id + " is not running; the running nodes are " + running.keySet());
    }
    return found;
  }

  /**
   * Runs a linearizable query on the state machine of a node. The query sees the effect of every
   * operation that was answered before.
   */
  public <T> T read(int id, Function<? super M, T> query) {
    Running<M, C, R> target = running(id);
    return target.node.read(Consistency.LINEARIZABLE, at -> query.apply(target.machine)).join();
  }

  /** Cuts the power of a node. Records that its log has not synced are lost. */
  public void kill(int id) {
    Running<M, C, R> killed = running(id);
    disks.get(id).cutPower();
    killed.node.close();
    running.remove(id);
  }

  /**
   * Restarts a killed node with a new state machine and with the records that its disk has kept.
   */
  public void restart(int id) {
    if (running.containsKey(id) || !disks.containsKey(id)) {
      throw new IllegalStateException(
          "node "
              + id
              + (disks.containsKey(id) ? " is already running" : " does not exist")
              + "; the nodes are "
              + disks.keySet());
    }
    M machine = machines.get();
    try {
      PaxosNode.Builder<C, R> builder =
          (witnesses.contains(id) ? PaxosNode.<C, R>witness() : PaxosNode.builder(machine, codec))
              .cluster("memory")
              .self(id)
              .config(config)
              .log(MemoryLog.threaded(disks.get(id)))
              .transport(network.newTransport())
              .wallClock(() -> Instant.now().plus(passed));
      if (!witnesses.contains(id)) {
        setUp.accept(machine, builder);
      }
      boolean isFirstMember = members.get(NodeId.of(id)).isPresent();
      PaxosNode<C, R> node =
          isFirstMember
              ? builder.members(members).start()
              : builder.members(members.with(memberOf(id))).joins().start();
      running.put(id, new Running<>(machine, node));
    } catch (IOException e) {
      throw new IllegalStateException("node " + id + " cannot be started: " + e.getMessage(), e);
    }
  }

  /**
   * Starts another node, which does not vote before {@link PaxosNode#changeMembers} has added it,
   * with the address {@link #addressOf}.
   *
   * @param id an id that no node has had
   */
  public void join(int id) {
    if (disks.putIfAbsent(id, new MemoryDisk()) != null) {
      throw new IllegalStateException("node " + id + " exists; the nodes are " + disks.keySet());
    }
    restart(id);
  }

  /** Starts a node like {@link #join}, but as a witness, without a state machine. */
  public void joinWitness(int id) {
    witnesses.add(id);
    join(id);
  }

  /** Returns the address of a node, for {@link PaxosNode#changeMembers}. */
  public String addressOf(int id) {
    return memberOf(id).address();
  }

  private static Member memberOf(int id) {
    return new Member(NodeId.of(id), "memory", id);
  }

  /** Cuts all links of a node. The node keeps running. */
  public void isolate(int id) {
    network.isolate(NodeId.of(id), disks.keySet().stream().map(NodeId::of).toList());
  }

  /** Restores all links. */
  public void heal() {
    network.healAll();
  }

  /** Returns the network, so that a test can cut single links or drop single messages. */
  public MemoryNetwork network() {
    return network;
  }

  /**
   * Sets the wall clocks of all nodes forward. The next command is applied at the new time.
   *
   * <p>Requires a running majority, because the leader learns the clocks of the others from a round
   * of heartbeats.
   */
  public void advanceTime(Duration duration) {
    passed = passed.plus(duration);
    read(running.firstKey(), machine -> true);
  }

  /** Closes all running nodes. */
  @Override
  public void close() {
    running.values().forEach(it -> it.node.close());
    running.clear();
  }
}
