package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A founded cluster in virtual time with any commands, to which members can be added. */
final class Replicas<M extends StateMachine<C, R>, C, R> {

  static final PaxosConfig CONFIG =
      PaxosConfig.builder()
          .operationTimeout(Duration.ofSeconds(30))
          .closeTimeout(Duration.ZERO)
          .build();

  private final Map<Integer, M> machines = new HashMap<>();
  private final DrivenCluster<C, R> nodes;
  private final PaxosConfig config;

  Replicas(int size, Supplier<M> factory, Codec<C> codec, PaxosConfig config) {
    this(size, factory, config, machine -> PaxosNode.builder(machine, codec));
  }

  Replicas(
      int size,
      Supplier<M> factory,
      PaxosConfig config,
      Function<M, PaxosNode.Builder<C, R>> builders) {
    this.config = config;
    this.nodes =
        new DrivenCluster<>(
            size,
            id -> {
              M machine = factory.get();
              machines.put(id, machine);
              return builders.apply(machine).config(config);
            });
    nodes.startAll();
    IntStream.rangeClosed(1, size).forEach(id -> node(id).whenReady().join());
  }

  Driver driver() {
    return nodes.driver();
  }

  MemoryNetwork network() {
    return nodes.network();
  }

  PaxosNode<C, R> node(int id) {
    return nodes.node(id);
  }

  M machine(int id) {
    return Objects.requireNonNull(machines.get(id));
  }

  <T> T read(int id, Function<M, T> query) {
    return node(id).read(Consistency.LINEARIZABLE, () -> query.apply(machine(id))).join();
  }

  /** Starts a node again, or one that joins. */
  void start(int id) {
    nodes.start(id);
  }

  void startWitness(int id) {
    nodes.start(id, PaxosNode.<C, R>witness().config(config));
    nodes.process(id).stopOnErrors(); // it may be a witness by mistake
  }

  /** Cuts the power of a node. Its peers notice that at once. */
  void kill(int id) {
    nodes.cutPower(id);
  }

  void isolate(int id) {
    nodes.isolate(id);
  }

  String addressOf(int id) {
    return "memory:" + id;
  }

  /** Waits until one of these nodes leads, and returns it. */
  int leaderOf(int... ids) {
    IntPredicate leads = id -> node(id).details().role() == Role.LEADER;
    driver().await("a leader", () -> IntStream.of(ids).anyMatch(leads));
    driver().settle();
    return IntStream.of(ids).filter(leads).findFirst().orElseThrow();
  }
}
