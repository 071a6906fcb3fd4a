package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.memory.MemoryCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Three replicas of {@link Accounts}. Any thread may propose while the test's thread does harm. */
final class Bank implements AutoCloseable {

  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final List<Integer> IDS = List.of(1, 2, 3);

  private final MemoryCluster<
          ParticipantMachine<Change, Long>, ParticipantCommand<Change>, ParticipantReply<Long>>
      cluster =
          MemoryCluster.start(
              IDS.size(),
              () -> new ParticipantMachine<>(new Accounts(), Change.CODEC),
              ParticipantCommand.codec(Change.CODEC));
  private final Map<Integer, PaxosNode<ParticipantCommand<Change>, ParticipantReply<Long>>> nodes =
      new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();

  Bank() {
    IDS.forEach(id -> nodes.put(id, cluster.node(id)));
  }

  /** Returns each node in turn. */
  PaxosNode<ParticipantCommand<Change>, ParticipantReply<Long>> node() {
    return List.copyOf(nodes.values()).get(turn.getAndIncrement() % IDS.size());
  }

  CompletableFuture<ParticipantReply<Long>> propose(
      ParticipantCommand<Change> command, Duration timeout) {
    return node().propose(command, timeout);
  }

  void deposit(String account, long amount) {
    var unused = propose(ParticipantCommand.of(new Change(account, amount)), PATIENCE).join();
  }

  /** Returns the balance, on which all replicas must agree. */
  long balance(String account) {
    List<Long> all =
        IDS.stream()
            .map(id -> cluster.read(id, it -> ((Accounts) it.innermost()).balance(account)))
            .distinct()
            .toList();
    if (all.size() > 1) {
      throw new AssertionError("the replicas have the balances " + all + " for " + account);
    }
    return all.get(0);
  }

  int prepared() {
    return cluster.read(1, it -> ((Replies.Listing<Long>) it.listing()).prepared().size());
  }

  /** Kills and restarts the node that node 1 takes for the leader. */
  void restartLeader() {
    int id = cluster.node(1).status().leader().map(it -> it.value()).orElse(1);
    snapshot(id);
    cluster.kill(id);
    restart(id);
  }

  void restartAllFromSnapshots() {
    IDS.forEach(this::snapshot);
    IDS.forEach(cluster::kill);
    IDS.forEach(this::restart);
  }

  private void snapshot(int id) {
    cluster.node(id).read(Consistency.LINEARIZABLE, at -> true, PATIENCE).join();
    cluster.node(id).snapshot().join();
  }

  private void restart(int id) {
    cluster.restart(id);
    nodes.put(id, cluster.node(id));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
