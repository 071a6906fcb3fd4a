package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.replica.simulation.Callers.KeyedOrder;
import io.github.multipaxos.replica.simulation.shop.Release;
import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Requests.Order;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The load. Customers choose amounts, periods and lengths, so these include zero and the largest
 * value. A few customers are much busier than the rest.
 */
final class Customers {

  static final String SECRET = "secret-";

  private static final int NAMES = 150;
  private static final int UPLOAD_BYTES = 256 << 10;
  private static final List<String> CITIES = List.of("Bern", "Bologna", "Oslo", "Odense", "Rome");

  private final Cluster cluster;
  private final Callers callers;
  private final RandomSource random;

  /** How often a customer enters a value at the end of its range. */
  private final double oddness;

  private final List<KeyedOrder> keyed = new ArrayList<>();
  private final Set<String> reminded = new TreeSet<>();
  private final Deque<Requests.Upload> uploads = new ArrayDeque<>();
  private long nextDocument;
  private int sentAhead;
  private boolean isOpen = true;

  Customers(Cluster cluster, Callers callers, RandomSource random) {
    this.cluster = cluster;
    this.callers = callers;
    this.random = random;
    this.oddness = random.pick(List.of(0.0, 0.002, 0.02));
  }

  void start() {
    cluster.every(
        Duration.ofNanos(Cluster.SECOND / cluster.plan.rate()), () -> onAnyMember(this::sendNext));
    cluster.every(Duration.ofMillis(900), () -> onAnyMember(this::read));
    cluster.every(Duration.ofMillis(400), () -> onAnyMember(this::upload));
    cluster.every(
        Duration.ofSeconds(1),
        () -> onAnyMember(it -> callers.callUrgently(it, new Requests.Ping(callers.nextId()))));
  }

  /** Sends only commands that change nothing, after a {@link #stop}. */
  void keepPinging() {
    cluster.every(
        Duration.ofMillis(250),
        () ->
            cluster.serving().stream()
                .limit(1)
                .forEach(it -> callers.callUrgently(it, new Requests.Ping(callers.nextId()))));
  }

  void stop() {
    isOpen = false;
  }

  void resume() {
    isOpen = true;
  }

  /** Returns the latest commands with a key that the cluster must still know. */
  List<KeyedOrder> latestKeyed() {
    List<KeyedOrder> kept = keyed.stream().filter(it -> it.retention().toHours() > 0).toList();
    return kept.subList(Math.max(0, kept.size() - 20), kept.size());
  }

  /** Makes a request on a member that serves, unless the shop is closed. */
  void onAnyMember(Consumer<Node> request) {
    List<Node> serving = cluster.serving();
    if (isOpen && !serving.isEmpty()) {
      request.accept(random.pick(serving));
    }
  }

  private boolean isOdd() {
    return random.chance(oddness);
  }

  private String name() {
    return "c" + random.below(1 + random.below(1 + random.below(NAMES)));
  }

  private long amount() {
    return isOdd() ? random.pick(List.of(0L, Long.MAX_VALUE)) : random.tailed(1, 200);
  }

  private void read(Node node) {
    String letter = random.pick(CITIES).substring(0, 1);
    if (node.release.stage().has(Release.Stage.WITHDRAWALS) && random.chance(0.3)) {
      var unusedTerms = callers.query(node, node.release.showTerms());
    }
    var _ =
        callers.query(
            node, random.chance(0.9) ? new Requests.Show(name()) : new Requests.InRegion(letter));
  }

  /** Now and then the next commands come at once, so that a slot has a batch of them. */
  private void sendNext(Node node) {
    if (sentAhead > 0) {
      sentAhead--;
      return;
    } else if (random.chance(0.02)) {
      cluster.story.count("a batch of commands");
      sentAhead = 4 + random.below(cluster.plan.rate() / 2);
    }
    for (int i = 0; i <= sentAhead; i++) {
      send(node);
    }
  }

  private void send(Node node) {
    cluster.rates.onSent(node);
    int way = random.below(100);
    CompletableFuture<Object> answer;
    if (way < 25) {
      answer = callers.call(node, keyedOrder());
    } else {
      Order order = order(node);
      answer = way < 40 ? callers.propose(node, order) : callers.call(node, order);
    }
    var _ =
        answer.whenComplete(
            (result, failure) -> {
              if (Answers.isAnswer(failure)) {
                cluster.rates.onAnswer(node);
              }
            });
  }

  /** Returns a new command, the repeat of one, or another one with a used key. */
  private KeyedOrder keyedOrder() {
    if (!keyed.isEmpty() && random.chance(0.3)) {
      KeyedOrder used =
          keyed.get(keyed.size() - 1 - (int) Math.min(keyed.size() - 1, random.tailed(0, 100)));
      return random.chance(0.05) ? new KeyedOrder(used.key(), used.retention(), deposit()) : used;
    }
    Duration retention =
        random.pick(List.of(Duration.ofMillis(1), Duration.ofSeconds(20), Duration.ofDays(30)));
    Order order = random.chance(0.1) ? new Requests.Close(callers.nextId(), name()) : deposit();
    keyed.add(new KeyedOrder("key " + keyed.size(), retention, order));
    return keyed.get(keyed.size() - 1);
  }

  private Order deposit() {
    Optional<String> memo = random.chance(0.2) ? Optional.of("a gift") : Optional.empty();
    return new Requests.Deposit(callers.nextId(), name(), amount(), memo);
  }

  private Requests.Transfer transfer() {
    return new Requests.Transfer(callers.nextId(), name(), name(), Math.min(amount(), 1L << 40));
  }

  private Order order(Node node) {
    long id = callers.nextId();
    int kind = random.below(100);
    if (kind < 25) {
      String mail = "m" + random.below(5 * NAMES) + (isOdd() ? "" : "@example.org");
      String name = random.chance(0.1) ? "once " + id : name();
      return new Requests.Register(
          id, name, mail, isOdd() ? "" : random.pick(CITIES), SECRET + id + ";");
    } else if (kind < 30) {
      return new Requests.Close(id, name());
    } else if (kind < 45) {
      long millis = isOdd() ? random.pick(List.of(0L, Long.MAX_VALUE)) : random.tailed(1, 30_000);
      return new Requests.Hold(id, name(), random.pick(Requests.ARTICLES), millis);
    } else if (kind < 47) {
      return remind(id);
    } else if (kind < 52) {
      return new Requests.Payroll(
          id, Stream.generate(this::transfer).limit(random.tailed(0, 3)).toList());
    } else if (kind < 57 && node.release.stage().has(Release.Stage.WITHDRAWALS)) {
      return new Requests.Withdraw(id, name(), amount());
    }
    return kind < 78 ? transfer() : kind < 95 ? deposit() : new Requests.Ticket(id);
  }

  /** Customers end their reminders after a while, and the sooner, the more of them they get. */
  private Order remind(long id) {
    String name = name();
    long period = isOdd() ? random.pick(List.of(0L, 1L, Long.MAX_VALUE)) : random.tailed(500, 5000);
    if (period < Long.MAX_VALUE && reminded.add(name)) {
      cluster.driver.after(Duration.ofSeconds(period < 500 ? 15 : 60), () -> endReminders(name));
    }
    return new Requests.Remind(id, name, Optional.of(period));
  }

  private void endReminders(String name) {
    reminded.remove(name);
    List<Node> up = cluster.replicas().stream().filter(it -> it.isUp() && !it.isInService).toList();
    var order = new Requests.Remind(callers.nextId(), name, Optional.empty());
    CompletableFuture<Object> answer =
        up.isEmpty() ? new CompletableFuture<>() : callers.propose(random.pick(up), order);
    cluster.driver.after(
        Duration.ofSeconds(2),
        () -> {
          if (!answer.isDone() || answer.isCompletedExceptionally()) {
            endReminders(name);
          }
        });
  }

  /**
   * Ends all reminders that a restored backup has brought back, or that a lost command has left.
   */
  void endAllReminders() {
    cluster.answers.model().remindedNames().forEach(this::endReminders);
  }

  /** A customer uploads many documents of one length, so large rows come in runs. */
  private void upload(Node node) {
    if (uploads.isEmpty() && random.chance(nextDocument < 600 ? 0.2 : 0.02)) {
      boolean isLarge = cluster.plan.hasLargeRows() && nextDocument > 200 && random.chance(0.5);
      int length =
          isLarge
              ? random.pick(List.of(4 << 10, 16 << 10, 64 << 10))
              : random.pick(List.of(0, 20, 200));
      int count = isLarge ? UPLOAD_BYTES / length : 1 + random.below(100);
      for (long left = random.between(1, isLarge ? 30 : 6); left > 0; left--) {
        uploads.add(new Requests.Upload(callers.nextId(), nextDocument, count, length));
        nextDocument += count;
      }
    }
    if (!uploads.isEmpty()) {
      var _ = callers.call(node, uploads.remove());
    }
  }
}
