package io.github.multipaxos.host;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Hosts on threads and sockets, with the default timers and unsynced logs. Each group is a {@link
 * Total}. Unless threads or sockets are the subject, use {@link VirtualHosts}.
 */
class TestHosts implements AutoCloseable {

  private static final Map<String, String> COMMON =
      Map.of(
          "cluster", "shop",
          "operation-timeout", "60s",
          "min-reconnect", "10ms",
          "max-reconnect", "20ms",
          "durability", "UNSAFE_NO_SYNC",
          "segment-bytes", "64k");

  /** Ends the command {@link Total#HANG}. */
  final CompletableFuture<Void> release = new CompletableFuture<>();

  /** The host that starts with a faulty release, or 0. */
  int canary;

  private final Path root;
  private final int firstHosts;
  private final Map<Integer, String> addresses = new HashMap<>();
  private final Map<Integer, PaxosHost> running = new TreeMap<>();
  private final Set<Integer> witnesses;

  TestHosts(Path root, int firstHosts, Integer... witnesses) {
    this.root = root;
    this.firstHosts = firstHosts;
    this.witnesses = Set.of(witnesses);
  }

  static ConditionFactory await() {
    return Awaitility.await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofSeconds(60));
  }

  void until(BooleanSupplier condition) {
    await().until(condition::getAsBoolean);
  }

  String address(int id) {
    return addresses.computeIfAbsent(id, it -> "127.0.0.1:" + Loopback.freePort());
  }

  Path data(int id) {
    return root.resolve("host-" + id);
  }

  /** Returns the settings of a host's first start, with further ones as {@code key=value}. */
  Settings settings(int id, String... more) {
    return loneSettings(id, more).or(Settings.of(Map.of("spread-leaders", false)));
  }

  /** Returns those of the settings that a node without a host takes too. */
  Settings loneSettings(int id, String... more) {
    Map<String, Object> values = new HashMap<>(COMMON);
    values.putAll(Map.of("id", id, "data", data(id), "close-timeout", "0"));
    boolean isListed = Stream.of(more).anyMatch(it -> it.startsWith("members="));
    if ((id > firstHosts && !isListed) || List.of(more).contains("join=true")) {
      values.put("join-as", address(id));
    } else {
      values.put(
          "members",
          IntStream.rangeClosed(1, firstHosts)
              .mapToObj(it -> it + "=" + address(it))
              .collect(Collectors.joining(",")));
    }
    for (String setting : more) {
      values.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    return Settings.of(values);
  }

  /** Starts or restarts a host, and then its groups, whose names are separated by spaces. */
  PaxosHost start(int id, String groups, String... more) throws IOException {
    stop(id);
    PaxosHost host = open(PaxosHost.builder().settings(settings(id, more)));
    running.put(id, host);
    for (String group : groups.isEmpty() ? new String[0] : groups.split(" ", -1)) {
      add(id, group);
    }
    return host;
  }

  PaxosHost open(PaxosHost.Builder host) throws IOException {
    return host.start();
  }

  /** Starts the first hosts, and waits until they are ready. */
  TestHosts found(String groups, String... more) throws IOException {
    for (int id = 1; id <= firstHosts; id++) {
      start(id, groups, more);
    }
    running.values().forEach(it -> join(it.whenReady()));
    return this;
  }

  /** The futures of a node that waits for its replica do not make virtual time pass. */
  <T> T join(CompletableFuture<T> future) {
    until(future::isDone);
    return future.join();
  }

  PaxosNode<Long, Long> add(int id, String group) throws IOException {
    PaxosNode.Builder<Long, Long> node =
        witnesses.contains(id)
            ? PaxosNode.witness()
            : PaxosNode.builder(new Total(release, id == 1).canaryIf(id == canary), Codec.longs());
    host(id).group(group).accept(node);
    return node.start();
  }

  PaxosHost host(int id) {
    return running.get(id);
  }

  @SuppressWarnings("unchecked") // see add
  PaxosNode<Long, Long> node(int id, String group) {
    return (PaxosNode<Long, Long>) host(id).groups().get(group);
  }

  /** Adds to a group's total, and returns it. */
  long plus(int id, String group, long amount) {
    join(node(id, group).whenReady());
    return node(id, group).propose(amount).join();
  }

  void change(int id, Consumer<MembershipEdit> edit) {
    join(host(id).changeMembers(edit));
  }

  /** Returns the voters of a group, as a host knows them. */
  List<Integer> voters(int id, String group) {
    return node(id, group).details().members().membership().voters().stream()
        .map(NodeId::value)
        .toList();
  }

  void stop(int... ids) {
    for (int id : ids) {
      PaxosHost host = running.remove(id);
      if (host != null) {
        host.close();
      }
    }
  }

  Path root() {
    return root;
  }

  /** Stops a host, and deletes a directory below its data. */
  void lose(int id, String directory) throws IOException {
    stop(id);
    FileTrees.delete(data(id).resolve(directory));
  }

  @Override
  public void close() {
    release.complete(null);
    running.values().forEach(PaxosHost::close);
  }
}
