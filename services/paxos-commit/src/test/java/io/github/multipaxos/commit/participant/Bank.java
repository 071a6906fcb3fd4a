package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** Three replicas of {@link Accounts}. Any thread may propose while the test's thread does harm. */
final class Bank
    extends ClusterFixture<PaxosNode<ParticipantCommand<Change>, ParticipantReply<Long>>> {

  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final List<Integer> IDS = List.of(1, 2, 3);

  private final Map<Integer, ParticipantMachine<Change, Long>> machines = new ConcurrentHashMap<>();
  private final Map<Integer, PaxosNode<ParticipantCommand<Change>, ParticipantReply<Long>>> nodes =
      new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();

  Bank() {
    found(IDS.size());
  }

  @Override
  protected PaxosNode<ParticipantCommand<Change>, ParticipantReply<Long>> launch(
      int id, Consumer<PaxosNode.Builder<?, ?>> place) throws IOException {
    machines.put(id, new ParticipantMachine<>(new Accounts(), Change.CODEC));
    var builder = PaxosNode.builder(machines.get(id), ParticipantCommand.codec(Change.CODEC));
    place.accept(builder);
    nodes.put(id, builder.start());
    return nodes.get(id);
  }

  @Override
  protected PaxosNode<?, ?> nodeOf(
      PaxosNode<ParticipantCommand<Change>, ParticipantReply<Long>> member) {
    return member;
  }

  private <T> T read(int id, Function<ParticipantMachine<Change, Long>, T> query) {
    return node(id).read(Consistency.LINEARIZABLE, () -> query.apply(machines.get(id))).join();
  }

  /** Returns each node in turn, also one that has been killed. */
  PaxosNode<ParticipantCommand<Change>, ParticipantReply<Long>> node() {
    return List.copyOf(nodes.values()).get(turn.getAndIncrement() % IDS.size());
  }

  CompletableFuture<ParticipantReply<Long>> propose(
      ParticipantCommand<Change> command, Duration timeout) {
    return node().propose(command, timeout);
  }

  void deposit(String account, long amount) {
    var _ = propose(ParticipantCommand.of(new Change(account, amount)), PATIENCE).join();
  }

  /** Returns the balance, on which all replicas must agree. */
  long balance(String account) {
    List<Long> all =
        IDS.stream()
            .map(id -> read(id, it -> ((Accounts) it.innermost()).balance(account)))
            .distinct()
            .toList();
    if (all.size() > 1) {
      throw new AssertionError("the replicas have the balances " + all + " for " + account);
    }
    return all.get(0);
  }

  int prepared() {
    return read(1, it -> ((Replies.Listing<Long>) it.listing()).prepared().size());
  }

  void restartLeader() {
    int id = leader();
    snapshot(id);
    kill(id);
    start(id);
  }

  void restartAllFromSnapshots() {
    IDS.forEach(this::snapshot);
    IDS.forEach(this::kill);
    IDS.forEach(this::start);
  }

  private void snapshot(int id) {
    caughtUp(id).snapshot().join();
  }
}
