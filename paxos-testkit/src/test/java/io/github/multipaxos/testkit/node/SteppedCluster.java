package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.NoStateMachine;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Nodes 1 to n in one thread, on a clock that the test advances. Nothing else takes time, so the
 * same calls always lead to the same run.
 */
final class SteppedCluster {

  private static final PaxosConfig CONFIG =
      PaxosConfig.builder().tick(Duration.ofMillis(50)).build();

  private final Time time = new Time();
  private final MemoryNetwork network = MemoryNetwork.stepped();
  private final Members members;
  private final Supplier<? extends StateMachine<Long, Long>> machines;
  private final PaxosConfig config;
  private final List<MemoryDisk> disks = new ArrayList<>();
  private final List<Running> running = new ArrayList<>();
  private final Map<Integer, UnaryOperator<Transport>> transports = new HashMap<>();
  private final Map<Integer, Codec<Long>> codecs = new HashMap<>();
  private final Set<Integer> held = new HashSet<>();
  private final Set<Integer> existing = new HashSet<>();

  private static final class Time implements TimeSource {
    private long millis;

    @Override
    public long nanos() {
      return millis * 1_000_000;
    }

    @Override
    public long wallMillis() {
      return millis;
    }
  }

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  /** A process that runs. */
  private record Running(
      NodeId id, MemoryLog log, Transport transport, SteppedNode<Long, Long> node) {}

  SteppedCluster(int size) throws IOException {
    this(size, CONFIG, Echo::new);
  }

  SteppedCluster(int size, PaxosConfig config) throws IOException {
    this(size, config, Echo::new);
  }

  SteppedCluster(
      int size, PaxosConfig config, Supplier<? extends StateMachine<Long, Long>> machines)
      throws IOException {
    this(size, config, machines, UnaryOperator.identity());
  }

  /** Starts a cluster in which the transport of every first member is wrapped. */
  SteppedCluster(
      int size,
      PaxosConfig config,
      Supplier<? extends StateMachine<Long, Long>> machines,
      UnaryOperator<Transport> around)
      throws IOException {
    this.config = config;
    this.machines = machines;
    this.members = members(size);
    for (int id = 1; id <= size; id++) {
      wrapTransport(id, around);
      start(id);
    }
  }

  /** Returns the list of the nodes 1 to {@code size}. */
  static Members members(int size) {
    return Members.parse(
        IntStream.rangeClosed(1, size)
            .mapToObj(id -> id + "=memory:" + id)
            .collect(Collectors.joining(",")));
  }

  void start(int id) throws IOException {
    start(id, members, false);
  }

  /** Starts a node with its own list of members. A new node must have the next id. */
  void start(int id, Members listed, boolean isJoining) throws IOException {
    start(id, listed, isJoining, machines.get());
  }

  /** Starts a later member without a state machine. */
  void startWitness(int id) throws IOException {
    start(id, members(id), true, new NoStateMachine<>());
  }

  private void start(int id, Members listed, boolean isJoining, StateMachine<Long, Long> machine)
      throws IOException {
    MemoryLog log = MemoryLog.stepped(disk(id));
    Transport transport =
        transports
            .getOrDefault(id, UnaryOperator.identity())
            .apply(new WithoutIds(network.newTransport()));
    SteppedNode<Long, Long> node =
        SteppedNode.start(
            new NodeSettings<Long, Long>(
                new ClusterId("stepped"),
                NodeId.of(id),
                listed,
                isJoining,
                machine,
                codecs.getOrDefault(id, Codec.longs()),
                log,
                transport,
                config,
                event -> {},
                time,
                Versions.NEWEST_LEVEL,
                existing.contains(id),
                Attachments.none()),
            Runnable::run,
            (core, inputs, effects) -> {},
            () -> !held.contains(id));
    running.add(new Running(NodeId.of(id), log, transport, node));
    log.sync();
  }

  /** Kills the process of a node. */
  void kill(int id) {
    Running killed = find(id);
    running.remove(killed);
    killed.node.crash("killed");
    killed.transport.close();
    disks.get(id - 1).kill();
  }

  private Running find(int id) {
    return running.stream().filter(it -> it.id.value() == id).findFirst().orElseThrow();
  }

  MemoryDisk disk(int id) {
    if (id > disks.size()) {
      disks.add(new MemoryDisk(id));
    }
    return disks.get(id - 1);
  }

  /** Gives a node that is down another disk, and returns the one that it had. */
  MemoryDisk swapDisk(int id, MemoryDisk other) {
    return disks.set(id - 1, other);
  }

  /** Wraps the transport of a node from its next start on. */
  void wrapTransport(int id, UnaryOperator<Transport> around) {
    transports.put(id, around);
  }

  /** Gives a node another codec from its next start on. */
  void useCodec(int id, Codec<Long> codec) {
    codecs.put(id, codec);
  }

  /** Makes a node refuse an empty log from its next start on. */
  void requireExisting(int id) {
    existing.add(id);
  }

  /** Stops or resumes the state machine of a node: it neither applies nor restores meanwhile. */
  void holdStateMachine(int id, boolean isHeld) {
    if (isHeld) {
      held.add(id);
    } else {
      held.remove(id);
    }
  }

  MemoryNetwork network() {
    return network;
  }

  SteppedNode<Long, Long> node(int id) {
    return find(id).node;
  }

  /** Returns the node that all running nodes follow, or 0. */
  int leader() {
    List<Integer> leaders =
        running.stream()
            .map(it -> it.node.status().leader().map(NodeId::value).orElse(0))
            .distinct()
            .toList();
    return leaders.size() == 1 ? leaders.get(0) : 0;
  }

  CompletableFuture<Long> propose(int node, long command, Duration timeout) {
    return node(node).propose(command, timeout);
  }

  CompletableFuture<Long> read(int node, Duration timeout) {
    return node(node).read(Consistency.LINEARIZABLE, Moment::slot, timeout);
  }

  /** Lets time pass, tick by tick. */
  void pass(Duration duration) {
    long end = time.millis + duration.toMillis();
    while (time.millis < end) {
      time.millis += config.tick().toMillis();
      running.forEach(it -> it.node.runOnce());
      work();
    }
  }

  /** Makes the log of a node durable, without a step. */
  void sync(int id) {
    find(id).log.sync();
  }

  /** Lets time pass in which no node runs. */
  void passWithoutSteps(Duration duration) {
    time.millis += duration.toMillis();
  }

  private void work() {
    boolean isBusy = true;
    while (isBusy) {
      running.forEach(it -> it.log.sync());
      isBusy = network.deliverAll() > 0;
      for (Running one : running) {
        if (one.node.hasEvents()) {
          one.node.runOnce();
          isBusy = true;
        }
        while (!held.contains(one.id.value()) && one.node.apply()) {
          isBusy = true;
        }
      }
    }
  }
}
