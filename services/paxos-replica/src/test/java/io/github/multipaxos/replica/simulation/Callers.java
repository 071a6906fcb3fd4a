package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Requests.Order;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The application's code in each process. It sends requests through embedded clients, and passes
 * the answers to the judges. One client sends the load, one only urgent commands, and one is idle:
 * it holds a seat and watches the balances.
 */
final class Callers {

  private static final Duration URGENT_TIMEOUT = Duration.ofSeconds(2);

  /** A command with an idempotency key. */
  record KeyedOrder(String key, Duration retention, Order order) {}

  private record Clients(
      PaxosClient<Object, Object, Object> busy,
      PaxosClient<Object, Object, Object> urgent,
      PaxosClient<Object, Object, Object> idle) {}

  private final Cluster cluster;
  private final RandomSource random;
  private final Map<Integer, Clients> clients = new HashMap<>();
  private final Set<Integer> urgentCalls = new TreeSet<>();
  private final Map<Integer, Long> watchedSlots = new HashMap<>();
  private long lastId;

  Callers(Cluster cluster, RandomSource random) {
    this.cluster = cluster;
    this.random = random;
    cluster.onStart(this::onStart);
  }

  long nextId() {
    return ++lastId;
  }

  private void onStart(Node node) {
    if (!node.isWitness) {
      NodeProcess process = node.process;
      var idle = process.newClient(random);
      clients.put(node.id, new Clients(process.newClient(random), process.newClient(random), idle));
      urgentCalls.remove(node.id);
      var _ =
          process
              .node()
              .whenReady()
              .thenRunAsync(
                  () -> {
                    if (process.isAlive()) {
                      var claim = new Requests.Claim(nextId(), "idle " + node.id);
                      var unusedAnswer = send(node, claim, () -> idle.exec(claim));
                      watch(node, process, idle);
                    }
                  },
                  cluster.driver);
    }
  }

  /** Sends a command in the session of the load. */
  CompletableFuture<Object> call(Node node, Order order) {
    return send(node, order, () -> clients.get(node.id).busy.exec(order));
  }

  /** Sends a command without a session. */
  CompletableFuture<Object> propose(Node node, Order order) {
    return send(node, order, () -> node.process.replica().propose(order));
  }

  @SuppressWarnings("unchecked") // every order is a command
  CompletableFuture<Object> call(Node node, KeyedOrder keyed) {
    var command = (Command<?, Object>) keyed.order;
    return send(
        node,
        keyed.order,
        () ->
            clients
                .get(node.id)
                .busy
                .call(command, CallOptions.defaults().withKey(keyed.key, keyed.retention)));
  }

  /** Sends an urgent command, unless the last one of the member is still under way. */
  void callUrgently(Node node, Order order) {
    Clients its = clients.get(node.id);
    if (!urgentCalls.add(node.id)) {
      return;
    }
    Stream.of(its.busy, its.idle).forEach(it -> cluster.rates.onSession(it.session(), node));
    long began = cluster.nanos();
    NodeProcess process = node.process;
    var _ =
        send(node, order, () -> its.urgent.exec(order, URGENT_TIMEOUT))
            .whenComplete(
                (result, failure) -> {
                  if (process.isAlive()) {
                    urgentCalls.remove(node.id);
                    if (failure != null) {
                      cluster.rates.onUrgentFailure(node, began, failure);
                    }
                  }
                });
  }

  private CompletableFuture<Object> send(
      Node node, Order order, Supplier<CompletableFuture<Object>> call) {
    NodeProcess process = node.process;
    Answers.Sent sent = cluster.answers.onSent(order);
    CompletableFuture<Object> answer = call.get();
    var _ =
        answer.whenCompleteAsync(
            (result, failure) -> {
              if (process.isAlive()) {
                onAnswer(sent, result, failure);
              }
            },
            cluster.driver);
    return answer;
  }

  private void onAnswer(Answers.Sent sent, Object result, Throwable failure) {
    String code = Answers.outcomeOf(result, failure) instanceof Model.Failure it ? it.code() : "OK";
    cluster.story.count("code " + code);
    if (code.equals(ErrorCodes.STATE_FULL)) {
      cluster.rates.onStateFull(failure);
    }
    cluster.answers.onAnswer(sent, result, failure);
  }

  /** Runs a linearizable query. */
  CompletableFuture<Answer<Object>> query(Node node, Object query) {
    return query(node, query, ClientOptions.defaults().timeout());
  }

  CompletableFuture<Answer<Object>> query(Node node, Object query, Duration timeout) {
    return query(node, clients.get(node.id).busy, query, timeout);
  }

  private CompletableFuture<Answer<Object>> query(
      Node node, PaxosClient<Object, Object, Object> client, Object query, Duration timeout) {
    long leastSlot = cluster.answers.acknowledgedSlot();
    long began = cluster.nanos();
    NodeProcess process = node.process;
    return client
        .query(Consistency.LINEARIZABLE, query, timeout)
        .whenComplete(
            (answer, failure) -> {
              if (!process.threads().wereAllBusyAfter(began)) {
                cluster.rates.onQuery(node, failure == null);
              }
              if (failure == null) {
                long nanos = query instanceof Requests.Survey it ? it.millis() * 1_000_000 : 0;
                process.shop().onQuery(answer.slot(), nanos);
                cluster.story.count("a query");
                cluster.answers.onAnswer(query, answer, leastSlot);
              } else if (!(failure instanceof RejectedException)) {
                cluster.story.violate("V1", query + " fails with " + failure);
              }
            });
  }

  /** Returns whether the watch of each replica has got the last event. */
  boolean haveWatchedAll() {
    var events = cluster.answers.model().events();
    return cluster.replicas().stream()
        .allMatch(it -> events.higherKey(watchedSlots.getOrDefault(it.id, 0L)) == null);
  }

  /** Follows the balances as the manual says, and begins again after a gap. */
  private void watch(Node node, NodeProcess process, PaxosClient<Object, Object, Object> client) {
    Runnable again = () -> process.after(Cluster.SECOND, () -> watch(node, process, client));
    var _ =
        query(node, client, new Requests.Show("nobody"), ClientOptions.defaults().timeout())
            .whenComplete(
                (answer, failure) -> {
                  if (failure == null) {
                    client
                        .watch("balance/", answer.slot())
                        .subscribe(new Watcher(node, answer.slot(), again));
                  } else {
                    again.run();
                  }
                });
  }

  private final class Watcher implements Flow.Subscriber<Update<Object>> {
    private final Node node;
    private final Runnable again;
    private long slot;

    Watcher(Node node, long slot, Runnable again) {
      this.node = node;
      this.slot = slot;
      this.again = again;
      watchedSlots.put(node.id, slot);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Update<Object> update) {
      cluster.story.count("a watch gets " + update.getClass().getSimpleName());
      if (!(update instanceof Update.Gap)) {
        cluster.answers.onUpdate(slot, update);
      }
      slot = update.slot();
      watchedSlots.put(node.id, slot);
    }

    @Override
    public void onError(Throwable stopped) {}

    @Override
    public void onComplete() {
      again.run();
    }
  }
}
