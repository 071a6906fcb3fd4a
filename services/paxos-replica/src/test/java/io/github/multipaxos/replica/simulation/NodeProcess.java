package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.QueryPool;
import io.github.multipaxos.client.member.EmbeddedClients;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.simulation.shop.Books;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** One process of a member: a replica with its embedded clients, or a witness. */
final class NodeProcess implements ClientClock {

  private final Driver driver;
  private DrivenNode driven;
  private PaxosNode<?, ?> node;
  private Replica<Books, Object, Object> replica;
  private MeteredShop shop;
  private MemoryLog log;
  private final List<PaxosClient<Object, Object, Object>> clients = new ArrayList<>();
  private final QueryThreads threads = new QueryThreads(this);
  private boolean isAlive = true;

  NodeProcess(Driver driver) {
    this.driver = driver;
  }

  void start(Node member, Cluster cluster) throws IOException {
    if (member.isWitness) {
      var witness = PaxosNode.witness();
      place(witness, member, cluster);
      node = witness.start();
      return;
    }
    shop = new MeteredShop(member, cluster, this);
    replica =
        ReplicaHandle.startServing(
            shop.served(), SessionLimits.defaults(), it -> place(it, member, cluster));
    node = replica.node();
    shop.served()
        .tables()
        .orElseThrow()
        .queries()
        .use(new QueryPool(QueryThreads.COUNT, threads), this);
    var _ =
        replica.deliver(
            Books::outbox,
            (batch, grant) -> {
              if (member.isSuspect && cluster.plan.hasWitness()) {
                cluster.receiver.distrust();
              }
              cluster.receiver.deliver(batch);
            });
  }

  private void place(PaxosNode.Builder<?, ?> builder, Node member, Cluster cluster) {
    builder.settings(cluster.plan.settings()).cluster(cluster.name());
    builder.wallClock(() -> Instant.ofEpochMilli(driver.wallMillis() + member.clockErrorMillis));
    if (member.founders == null) {
      builder.joinsAs(member.id, "memory:" + member.id);
    } else {
      builder.self(member.id).members(member.founders);
    }
    log = driver.newLog(member.id, member.disk);
    builder.log(log).transport(driver.newTransport());
    driven = driver.place(builder);
    driven.snapshotsCost(cluster.plan::snapshotNanos);
    driven.stopOn(SafetyViolation.class);
    driven.onFailure(why -> driver.execute(() -> cluster.onFailure(member, this, why)));
  }

  /** Starts a further client in this process. */
  PaxosClient<Object, Object, Object> newClient(RandomSource random) {
    ClientOptions options = ClientOptions.defaults().withExecutor(this::execute);
    clients.add(EmbeddedClients.start(replica.endpoint(), options, this, random::nextLong));
    return clients.get(clients.size() - 1);
  }

  /** Closes the clients and the node, while time passes. */
  void close() {
    var closed = clients.stream().map(PaxosClient::closeAsync).toList();
    driver.runUntil(
        () -> closed.stream().allMatch(CompletableFuture::isDone), Duration.ofSeconds(3));
    if (replica == null) {
      node.close();
    } else {
      replica.close();
    }
  }

  void kill() {
    isAlive = false;
    if (driven != null) {
      driven.kill();
      driver.forget(log);
    }
  }

  boolean isAlive() {
    return isAlive;
  }

  DrivenNode driven() {
    return driven;
  }

  PaxosNode<?, ?> node() {
    return node;
  }

  Replica<Books, Object, Object> replica() {
    return replica;
  }

  MeteredShop shop() {
    return shop;
  }

  QueryThreads threads() {
    return threads;
  }

  private void execute(Runnable task) {
    driver.execute(
        () -> {
          if (isAlive) {
            task.run();
          }
        });
  }

  @Override
  public long nanos() {
    return driver.nanos();
  }

  @Override
  public Registration after(long nanos, Runnable task) {
    AtomicBoolean isClosed = new AtomicBoolean();
    driver.after(
        Duration.ofNanos(nanos),
        () -> {
          if (isAlive && !isClosed.get()) {
            task.run();
          }
        });
    return () -> isClosed.set(true);
  }
}
