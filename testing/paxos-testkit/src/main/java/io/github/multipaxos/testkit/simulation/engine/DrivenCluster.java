package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Numbered nodes on a {@link Driver}, with disks and a network in memory. The address of a node is
 * {@code memory:} and its number.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class DrivenCluster<C, R> {

  private final Driver driver = new Driver();
  private final int founders;
  private final IntFunction<PaxosNode.Builder<C, R>> builders;
  private final Map<Integer, MemoryDisk> disks = new TreeMap<>();
  private final Map<Integer, UnaryOperator<Transport>> transports = new TreeMap<>();
  private final Map<Integer, Started<C, R>> started = new TreeMap<>();

  private record Started<C, R>(PaxosNode<C, R> node, DrivenNode process) {}

  /**
   * Prepares a cluster whose first members are 1 to {@code founders}. Higher ids join.
   *
   * @param builders returns a builder with a new state machine for each start of a node
   */
  public DrivenCluster(int founders, IntFunction<PaxosNode.Builder<C, R>> builders) {
    this.founders = founders;
    this.builders = builders;
  }

  /** Prepares a cluster whose nodes are all started with builders of their own. */
  public DrivenCluster(int founders) {
    this(
        founders,
        id -> {
          throw new IllegalStateException("node " + id + " needs a builder");
        });
  }

  /** Returns the list of the nodes 1 to {@code size}. */
  public static Members members(int size) {
    return Members.of(
        IntStream.rangeClosed(1, size)
            .mapToObj(id -> new Member(NodeId.of(id), "memory", id))
            .toList());
  }

  /** Starts the first members. */
  public DrivenCluster<C, R> startAll() {
    IntStream.rangeClosed(1, founders).forEach(this::start);
    return this;
  }

  /** Starts a node on its disk. */
  public void start(int id) {
    start(id, builders.apply(id));
  }

  /** Starts a node after {@code change} has had the last word on its builder. */
  public void start(int id, Consumer<PaxosNode.Builder<C, R>> change) {
    PaxosNode.Builder<C, R> builder = equipped(id, builders.apply(id));
    change.accept(id > founders ? builder.joins() : builder);
    launch(id, builder);
  }

  /** Starts a node with a builder of its own, such as that of a witness. */
  public void start(int id, PaxosNode.Builder<C, R> builder) {
    launch(id, equipped(id, id > founders ? builder.joins() : builder));
  }

  /** Restarts a founder, whose restore lasts until the test calls {@code stepped().restore()}. */
  public void startRestoring(int id) {
    PaxosNode.Builder<C, R> builder = equipped(id, builders.apply(id));
    DrivenNode process = driver.place(builder);
    process.deferRestore();
    launch(id, builder, process);
  }

  /** Starts a node as a first member with this list, whether it is one or not. */
  public void startAsFirstOf(int id, Members members) {
    launch(id, equipped(id, builders.apply(id)).members(members));
  }

  private PaxosNode.Builder<C, R> equipped(int id, PaxosNode.Builder<C, R> builder) {
    UnaryOperator<Transport> around = transports.getOrDefault(id, UnaryOperator.identity());
    return builder
        .self(id)
        .members(members(Math.max(id, founders)))
        .log(driver.newLog(id, disk(id)))
        .transport(around.apply(driver.newTransport()));
  }

  private void launch(int id, PaxosNode.Builder<C, R> builder) {
    launch(id, builder, driver.place(builder));
  }

  private void launch(int id, PaxosNode.Builder<C, R> builder, DrivenNode process) {
    try {
      started.put(id, new Started<>(builder.start(), process));
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Wraps the transport of a node from its next start on. */
  public void wrapTransport(int id, UnaryOperator<Transport> around) {
    transports.put(id, around);
  }

  /** Kills the process of a node, if it has one. Its disk keeps what was written. */
  public void kill(int id) {
    Started<C, R> killed = started.remove(id);
    if (killed != null) {
      killed.process.kill();
      disk(id).kill();
    }
  }

  /** Kills a node, whose disk loses what was not synced, and is no longer stalled. */
  public void cutPower(int id) {
    kill(id);
    disk(id).cutPower();
    disk(id).resumeSyncs();
  }

  /** Cuts all links of a node. */
  public void isolate(int id) {
    network().isolate(NodeId.of(id), disks.keySet().stream().map(NodeId::of).toList());
  }

  /** Gives a node that is down another disk, and returns the one that it had. */
  public MemoryDisk swapDisk(int id, MemoryDisk other) {
    MemoryDisk before = disk(id);
    disks.put(id, other);
    return before;
  }

  /** Lets time pass, and settles. */
  public void advance(Duration duration) {
    driver.advance(duration);
  }

  public Driver driver() {
    return driver;
  }

  /** Returns the delays of links and syncs, which the caller may change at any time. */
  public Delays delays() {
    return driver.delays();
  }

  public MemoryNetwork network() {
    return driver.network();
  }

  public MemoryDisk disk(int id) {
    return disks.computeIfAbsent(id, incarnation -> new MemoryDisk(incarnation));
  }

  public PaxosNode<C, R> node(int id) {
    return started(id).node;
  }

  public DrivenNode process(int id) {
    return started(id).process;
  }

  private Started<C, R> started(int id) {
    return Objects.requireNonNull(started.get(id), () -> "node " + id + " is down");
  }

  /** Returns the node that all running nodes follow, or 0. */
  public int leader() {
    List<Integer> leaders =
        started.values().stream()
            .filter(it -> it.process.isRunning())
            .map(it -> NodeHandle.of(it.node).status().leader().map(NodeId::value).orElse(0))
            .distinct()
            .toList();
    return leaders.size() == 1 ? leaders.get(0) : 0;
  }
}
