package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.host.Tenancy;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One member's place in a {@link Cluster}: its disk, which outlives restarts, and the node that
 * runs there, if one does.
 *
 * @param <M> the state machine
 */
final class TestMember<M extends StateMachine<String, String>> {

  private final NodeId id;
  private final Cluster<M> cluster;
  private final Function<NodeId, M> machines;
  private final MemoryDisk disk;
  private final Observations<NodeEvent> events;
  private final PaxosConfig.Builder config;
  private UnaryOperator<DurableLog> log = plain -> plain;
  private UnaryOperator<Transport> transport = plain -> plain;
  private Codec<String> codec = Codec.strings();
  private NodeListener listener = event -> {};
  private @Nullable Tenancy<PaxosNode<?, ?>> tenancy;
  private Optional<DrivenNode> process = Optional.empty();
  private int writes;
  private volatile @Nullable M machine;
  private volatile @Nullable PaxosNode<String, String> node;

  TestMember(
      NodeId id, Cluster<M> cluster, Function<NodeId, M> machines, PaxosConfig.Builder config) {
    this.id = id;
    this.cluster = cluster;
    this.machines = machines;
    this.config = config;
    this.disk = new MemoryDisk(id.value());
    this.events = cluster.observations();
  }

  // Before the start

  TestMember<M> config(Consumer<PaxosConfig.Builder> change) {
    change.accept(config);
    return this;
  }

  TestMember<M> log(UnaryOperator<DurableLog> around) {
    log = around;
    return this;
  }

  TestMember<M> transport(UnaryOperator<Transport> around) {
    transport = around;
    return this;
  }

  TestMember<M> codec(Codec<String> codec) {
    this.codec = codec;
    return this;
  }

  /** Calls this too, after the event was written down. */
  TestMember<M> listener(NodeListener listener) {
    this.listener = listener;
    return this;
  }

  TestMember<M> hostedBy(Tenancy<PaxosNode<?, ?>> place) {
    tenancy = place;
    return this;
  }

  // Its life

  void start() {
    M fresh = machines.apply(id);
    try {
      PaxosNode.Builder<String, String> builder =
          PaxosNode.builder(fresh, codec)
              .self(id.value())
              .cluster(cluster.name())
              .members(cluster.members())
              .log(log.apply(cluster.runner().newLog(disk)))
              .transport(transport.apply(cluster.runner().newTransport()))
              .config(config.build())
              .listener(this::happened);
      process = cluster.runner().place(builder, id);
      if (tenancy != null) {
        NodeBuilder.of(builder).placeIn(tenancy);
      }
      node = builder.start();
      machine = fresh;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void happened(NodeEvent event) {
    events.add(event);
    listener.onEvent(event);
  }

  /** The process and the machine it runs on are gone: nothing more is said, nothing more kept. */
  void losePower() {
    cluster.isolate(id);
    disk.cutPower();
    node().close();
    node = null;
  }

  void close() {
    node().close();
    node = null;
  }

  /** Starts the node again, on what its disk has kept. */
  void restart() {
    cluster.network().healAll();
    start();
  }

  // What there is to see

  NodeId id() {
    return id;
  }

  boolean isUp() {
    return node != null;
  }

  PaxosNode<String, String> node() {
    return Objects.requireNonNull(node, () -> "node " + id + " is not up");
  }

  M machine() {
    return Objects.requireNonNull(machine, () -> "node " + id + " was never up");
  }

  MemoryDisk disk() {
    return disk;
  }

  Observations<NodeEvent> events() {
    return events;
  }

  /** Returns the process of a node in virtual time. */
  DrivenNode process() {
    return process.orElseThrow();
  }

  Runner runner() {
    return cluster.runner();
  }

  boolean isReady() {
    return node().details().health().isReady();
  }

  boolean leads() {
    return isUp() && node().details().role() == Role.LEADER;
  }

  /** Waits for the last event there is, and returns why the node stopped. */
  String awaitFailure() {
    events.awaitOne("node " + id + " to stop", event -> event instanceof NodeEvent.Stopped);
    List<NodeEvent> all = events.all();
    return ((NodeEvent.Stopped) all.get(all.size() - 1)).failure().orElseThrow();
  }

  // What clients do

  CompletableFuture<String> propose(String command) {
    return node().propose(command);
  }

  CompletableFuture<String> propose(String command, Duration timeout) {
    return node().propose(command, timeout);
  }

  <T> CompletableFuture<T> read(Function<M, T> query) {
    M asked = machine();
    return node().read(Consistency.LINEARIZABLE, () -> query.apply(asked));
  }

  <T> CompletableFuture<T> readLocally(Function<M, T> query) {
    M asked = machine();
    return node().read(Consistency.LOCAL, () -> query.apply(asked));
  }

  /** Writes something new, which must succeed, and returns it. */
  String write() {
    String command = "write-" + id + "-" + ++writes;
    assertThat(OperationResult.of(propose(command, Observations.MAX_WAIT)))
        .as("the answer to %s", command)
        .isInstanceOf(OperationResult.Done.class);
    return command;
  }
}
