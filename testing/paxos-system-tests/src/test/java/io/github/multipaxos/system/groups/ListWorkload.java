package io.github.multipaxos.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.groups.HostProcess.Reply;
import io.github.multipaxos.testkit.check.History;
import io.github.multipaxos.testkit.check.history.Answer;
import io.github.multipaxos.testkit.check.history.Call;
import io.github.multipaxos.testkit.check.history.ListAppend;
import io.github.multipaxos.testkit.check.history.RecordedHistory;
import io.github.multipaxos.testkit.process.Wait;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A client for each group on each host, which appends a value and reads the list, again and again.
 * No value is used twice, so one that reaches a wrong group shows as well.
 */
final class ListWorkload implements AutoCloseable {

  /**
   * The clients of a host take turns, so that the load falls with the speed of the machine. A turn
   * ends with its round, or after a second, because a group without a leader answers late.
   */
  private static final int TURNS = 6;

  private final History<Call, Answer> history = new History<>();
  private final List<Client> clients = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private final long startNanos = System.nanoTime();

  /** Leaves CPU time for elections and handshakes. */
  private volatile int mostPauseMillis = 1000;

  /** Gives the values, which also tell in which order the clients' rounds began. */
  private final AtomicLong lastValue = new AtomicLong();

  /** Starts clients that use the process until it ends. */
  void add(HostProcess host) {
    add(host, ListHost.GROUPS);
  }

  /** Starts clients for these groups only. */
  void add(HostProcess host, List<String> groups) {
    List<Client> added = groups.stream().map(group -> new Client(host, group)).toList();
    clients.addAll(added);
    Queue<Client> rested = new ArrayDeque<>(added); // used by the timer only
    for (int turn = 0; turn < Math.min(TURNS, groups.size()); turn++) {
      timer.execute(() -> takeTurn(host, rested));
    }
  }

  private void takeTurn(HostProcess host, Queue<Client> rested) {
    Client client = rested.poll();
    Runnable next = () -> takeTurn(host, rested);
    if (host.hasEnded()) {
      return;
    } else if (client == null) {
      later(next, 10);
      return;
    }
    int pause = ThreadLocalRandom.current().nextInt(mostPauseMillis);
    var _ =
        client
            .round()
            .thenRun(() -> later(() -> rested.add(client), pause))
            .copy() // a timeout must not keep the client from returning
            .completeOnTimeout(null, 1, TimeUnit.SECONDS)
            .thenRunAsync(next, timer);
  }

  private void later(Runnable task, int millis) {
    var _ = timer.schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  /** Lightens the load for a long phase, in which the build's other tests need the cores too. */
  void slowDown() {
    mostPauseMillis = 6000;
  }

  /** Raises the load for a test with few groups. */
  void speedUp() {
    mostPauseMillis = 200;
  }

  /** Returns a mark that only later rounds exceed. */
  long mark() {
    return lastValue.get();
  }

  /** Returns in how many groups a host has acknowledged an append and a read after the mark. */
  long groupsServed(HostProcess host, long mark) {
    return clientsOf(host).filter(client -> client.lastServed > mark).count();
  }

  /** Waits until each of the hosts has acknowledged a new append and a read in every group. */
  void awaitProgress(String after, HostProcess... hosts) {
    long mark = mark();
    Wait.await("progress after " + after)
        .watching(
            () ->
                Stream.of(hosts)
                    .flatMap(this::clientsOf)
                    .filter(it -> it.lastServed > mark)
                    .count())
        .failFast(
            () -> {
              assertThat(errors).isEmpty();
              assertThat(hosts).noneMatch(HostProcess::hasEnded);
            })
        .untilAsserted(
            () -> {
              for (HostProcess host : hosts) {
                List<Client> behind = clientsOf(host).filter(it -> it.lastServed <= mark).toList();
                assertThat(behind).as("groups without progress on %s", host).isEmpty();
              }
            });
    System.out.printf(
        "progress after %s: at %d s, %d appends%n",
        after, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos), mark());
  }

  /** Reads every group at a host, beside its clients, which may all be waiting. */
  void readAll(HostProcess host) {
    for (Client client : clientsOf(host).toList()) {
      var _ = client.call("read", "");
    }
  }

  private Stream<Client> clientsOf(HostProcess host) {
    return clients.stream().filter(client -> client.host.equals(host));
  }

  /** Stops the clients, and requires that the history of every group is linearizable. */
  void verify() {
    close(); // a read could otherwise show an append that began after the history was copied
    Wait.await().until(timer::isTerminated);
    assertThat(errors).isEmpty();
    assertThat(ListAppend.violationIn(new RecordedHistory(history.operations(), List.of())))
        .isEmpty();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  private final class Client {
    private final HostProcess host;
    private final String group;
    private volatile long lastServed;
    private volatile String lastFailure = "no failure";

    Client(HostProcess host, String group) {
      this.host = host;
      this.group = group;
    }

    CompletableFuture<Void> round() {
      long value = lastValue.incrementAndGet();
      return call("append", Long.toString(value))
          .thenComposeAsync(
              isOk -> isOk ? call("read", "") : CompletableFuture.completedFuture(false), timer)
          .thenAccept(isOk -> lastServed = isOk ? value : lastServed);
    }

    CompletableFuture<Boolean> call(String verb, String value) {
      var invocation =
          history.invoke(host.id(), new Call(verb, group, value.isEmpty() ? null : value, 0));
      return host.ask(verb + " " + group + " " + value).thenApply(it -> record(invocation, it));
    }

    private boolean record(History<Call, Answer>.Invocation invocation, Reply reply) {
      switch (reply.outcome()) {
        case "ok" -> invocation.ok(new Answer(values(reply.text()), 0));
        case "rejected" -> invocation.fail();
        case "unknown" -> invocation.info();
        default -> errors.add(group + " on host " + host.id() + ": " + reply.text());
      }
      lastFailure = reply.isOk() ? lastFailure : reply.text();
      return reply.isOk();
    }

    @Override
    public String toString() {
      return group + " (" + lastFailure + ")";
    }
  }

  private static List<String> values(String text) {
    return text.isEmpty() ? List.of() : Stream.of(text.split(" ")).map(String::intern).toList();
  }
}
