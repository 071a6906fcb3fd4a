package io.github.multipaxos.replica;

import static org.awaitility.Awaitility.await;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.table.store.Stores;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Replicas on a held clock. The release that a member runs may change between its starts. */
final class Replicas extends ClusterFixture<Replica<?, ?, ?>> {

  private final HeldClock clock;
  private IntFunction<ReplicaMachine<?, ?, ?>> release;

  Replicas(int size, IntFunction<ReplicaMachine<?, ?, ?>> release) {
    this(new HeldClock(), release);
    found(size);
    elect(1);
  }

  private Replicas(HeldClock clock, IntFunction<ReplicaMachine<?, ?, ?>> release) {
    super("127.0.0.1", clock);
    this.clock = clock;
    this.release = release;
  }

  @Override
  protected Replica<?, ?, ?> launch(int id, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    ReplicaMachine<?, ?, ?> machine = release.apply(id);
    if (machine instanceof TableMachine<?, ?, ?> tables
        && id != 2) { // One member has the other store.
      Stores.place(Transactions.of(tables).store());
    }
    return Replica.builder(machine).node(place).start();
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(Replica<?, ?, ?> member) {
    return member.node();
  }

  void deploy(IntFunction<ReplicaMachine<?, ?, ?>> next) {
    release = next;
  }

  @SuppressWarnings("unchecked") // each test knows the types of its release
  <S> Replica<S, Object, Object> replica(int id) {
    return (Replica<S, Object, Object>) member(id);
  }

  /** Opens the port of a member, and returns a client that knows only that one. */
  PaxosClient<Object, Object, Object> remote(int id, Authorizer<Object> rules) throws IOException {
    var endpoint = replica(id).endpoint();
    String address = "127.0.0.1:" + Loopback.freePort();
    own(
        ClientServer.builder(endpoint)
            .settings(Settings.of(Map.of("serve.listen", address)))
            .authorizer(rules)
            .start());
    var patient =
        ClientOptions.defaults().withTimeout(Duration.ofMinutes(1)).withTtl(Duration.ofMinutes(1));
    return own(RemoteClient.builder(endpoint.service()).options(patient).seeds(address).start());
  }

  Object propose(Object command) {
    return replica(1).propose(command).join();
  }

  void restartFromSnapshot(int id) {
    caughtUp(id).snapshot().join();
    stop(id);
    start(id);
    elect(1);
  }

  /** Lets so much time pass that the replicas compare a state at rest. */
  void rest() {
    clock.advance(Duration.ofSeconds(5));
  }

  void restUntil(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> {
              clock.advance(Duration.ofMillis(200));
              return condition.call();
            });
  }

  /** Returns the warnings of a member, each as its code and its message. */
  List<String> warnings(int id) {
    return node(id).details().warnings().stream()
        .filter(it -> !it.code().equals(NodeWarning.SILENT_PEER))
        .map(it -> it.code() + " " + it.message())
        .toList();
  }

  List<String> failures() {
    return runningIds().stream().flatMap(id -> node(id).details().failure().stream()).toList();
  }
}
