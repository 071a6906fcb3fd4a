package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/** Runs a cluster of {@code kv-server} processes on free ports of this machine. */
final class KvCluster implements AutoCloseable {

  private static final ProtocolCommand MEMBER = () -> "MEMBER".getBytes(StandardCharsets.US_ASCII);

  private final List<KvProcess> nodes = new CopyOnWriteArrayList<>(); // a workload reads it too
  private final List<KvProcess> all = new ArrayList<>(); // also those that are no members
  private final Path directory;
  private final String members;
  private List<String> options;

  private KvCluster(int size, Path directory, List<String> options) {
    this.directory = directory;
    this.options = options;
    List<Integer> ports = freePorts(2 * size);
    StringBuilder members = new StringBuilder();
    for (int id = 1; id <= size; id++) {
      members.append(id == 1 ? "" : ",").append(id).append("=127.0.0.1:").append(ports.get(id - 1));
    }
    this.members = members.toString();
    for (int id = 1; id <= size; id++) {
      nodes.add(new KvProcess(id, ports.get(size + id - 1), this.members, dataOf(id), options));
    }
    all.addAll(nodes);
  }

  private Path dataOf(int id) {
    return directory.resolve("data-" + id);
  }

  /**
   * Starts nodes without data that know the present members. They are in {@link #nodes} after
   * {@link #change}.
   */
  List<KvProcess> join(int... ids) {
    List<Integer> ports = freePorts(2 * ids.length);
    String present =
        String.join(",", nodes.stream().map(it -> it.id() + "=" + it.peerAddress()).toList());
    List<KvProcess> started = new ArrayList<>();
    for (int i = 0; i < ids.length; i++) {
      String list = present + "," + ids[i] + "=127.0.0.1:" + ports.get(2 * i);
      List<String> joining = new ArrayList<>(options);
      joining.add("--join");
      KvProcess node = new KvProcess(ids[i], ports.get(2 * i + 1), list, dataOf(ids[i]), joining);
      node.start();
      all.add(node);
      started.add(node);
    }
    started.forEach(KvProcess::awaitReady);
    return started;
  }

  /**
   * Starts a recovered node at the addresses of the one whose data it continues. It is then the
   * only member, and nodes that join later use the new name of the cluster.
   */
  KvProcess continueAs(KvProcess survivor, int id, String cluster) {
    options = List.of("--cluster", cluster);
    String list = id + "=" + survivor.peerAddress();
    KvProcess node = new KvProcess(id, survivor.port(), list, dataOf(id), options);
    all.add(node);
    nodes.clear();
    nodes.add(node);
    node.start();
    node.awaitReady();
    return node;
  }

  /**
   * Requests a membership change on a node, and waits until it is complete. Repeats a request that
   * is refused, as an operator would: the leader may have crashed. Clients then use the new members
   * only. Those that have left continue to run.
   *
   * @param edits the arguments of {@code MEMBER}
   * @param members the members after the change
   */
  void change(KvProcess at, List<String> edits, List<KvProcess> members) {
    Wait.await("the change " + edits)
        .pollInterval(Duration.ofMillis(200))
        .ignoreExceptionsMatching( // a member that restarts does not listen yet
            it -> it instanceof JedisConnectionException || JedisConnections.isTransient(it))
        .until(() -> isComplete(members) || request(at, edits) && isComplete(members));
    nodes.addAll(members.stream().filter(it -> !nodes.contains(it)).toList());
    nodes.removeIf(it -> !members.contains(it));
  }

  /** Requests a change, and returns whether the node has answered that it is complete. */
  static boolean request(KvProcess at, List<String> edits) {
    try (Jedis jedis = JedisConnections.open(at)) {
      Object reply = jedis.sendCommand(MEMBER, edits.toArray(String[]::new));
      return SafeEncoder.encode((byte[]) reply).equals("OK");
    }
  }

  /** Returns whether all nodes that are up vote, in a cluster with exactly these members. */
  private static boolean isComplete(List<KvProcess> members) {
    String ids =
        members.stream()
            .map(KvProcess::id)
            .sorted()
            .map(id -> id + "=[^,]*")
            .collect(Collectors.joining(","));
    return members.stream()
        .filter(KvProcess::isUp)
        .map(KvCluster::info)
        .allMatch(
            info -> "voter".equals(info.get("membership")) && info.get("members").matches(ids));
  }

  /**
   * Starts a node without data that is to replace a node that is down. It has the addresses of that
   * node, and takes its place in {@link #nodes}.
   */
  KvProcess startReplacement(KvProcess dead, int id) {
    String list = members.replace(dead.id() + "=", id + "=");
    KvProcess node = new KvProcess(id, dead.port(), list, dataOf(id), List.of("--join"));
    nodes.set(nodes.indexOf(dead), node);
    all.add(node);
    node.start();
    node.awaitReady();
    return node;
  }

  /** Kills all members, and starts them at other addresses, which only their own settings name. */
  void moveToOtherAddresses() {
    nodes.forEach(KvProcess::kill);
    List<Integer> ports = freePorts(nodes.size());
    List<String> list = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      list.add(nodes.get(i).id() + "=127.0.0.1:" + ports.get(i));
    }
    for (int i = 0; i < nodes.size(); i++) {
      KvProcess old = nodes.get(i);
      KvProcess moved =
          new KvProcess(old.id(), old.port(), String.join(",", list), old.data(), options);
      nodes.set(i, moved);
      all.add(moved);
    }
    startAll();
  }

  /** Starts a cluster with additional options and returns when every node is ready for clients. */
  static KvCluster start(int size, Path directory, String... options) {
    KvCluster cluster = new KvCluster(size, directory, List.of(options));
    return cluster.create();
  }

  /** Starts a cluster of nodes that run another release. */
  static KvCluster startRelease(int size, Path directory, Path jar, List<String> options) {
    KvCluster cluster = new KvCluster(size, directory, options);
    cluster.nodes.forEach(node -> node.use(jar, options.toArray(String[]::new)));
    return cluster.create();
  }

  /**
   * Starts all nodes, and waits until they vote. A new node votes only after it has met every other
   * member, so a test that stopped one earlier could lose the quorum.
   */
  private KvCluster create() {
    try {
      startAll();
      Wait.await("every node to vote")
          .until(
              () ->
                  nodes.size() == 1
                      || nodes.stream()
                          .allMatch(it -> it.logged("confirmed by every other member") > 0));
      return this;
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  static List<Integer> freePorts(int count) {
    return Stream.generate(Loopback::freePort).limit(count).toList();
  }

  List<KvProcess> nodes() {
    return nodes;
  }

  KvProcess node(int id) {
    return all.stream().filter(it -> it.id() == id).findFirst().orElseThrow();
  }

  /** Starts all nodes that are down at the same time and waits until all nodes are ready. */
  void startAll() {
    nodes.stream().filter(node -> !node.isUp()).forEach(KvProcess::start);
    nodes.forEach(KvProcess::awaitReady);
  }

  /** Returns the fields of a node's {@code INFO replication}. */
  static Map<String, String> info(KvProcess node) {
    try (Jedis jedis = JedisConnections.open(node)) {
      Map<String, String> info = new LinkedHashMap<>();
      for (String line : jedis.info("replication").split("\r?\n")) {
        int colon = line.indexOf(':');
        if (colon > 0) {
          info.put(line.substring(0, colon), line.substring(colon + 1));
        }
      }
      return info;
    }
  }

  /** Returns a node that reports to be the leader, if there is one. */
  Optional<KvProcess> leader() {
    for (KvProcess node : nodes) {
      try {
        if (node.isUp() && "leader".equals(info(node).get("role"))) {
          return Optional.of(node);
        }
      } catch (JedisException e) {
        // paused or stopping, so it cannot serve as leader
      }
    }
    return Optional.empty();
  }

  KvProcess awaitLeader() {
    return Wait.await("a leader")
        .pollInterval(Duration.ofMillis(100))
        .until(this::leader, Optional::isPresent)
        .orElseThrow();
  }

  /** Waits until all nodes have applied the same slot, then checks that their digests are equal. */
  void assertReplicasAreEqual() {
    List<Map<String, String>> infos = new ArrayList<>();
    Wait.await("all replicas at one slot")
        .watching(this::lowestAppliedSlot)
        .pollInterval(Duration.ofMillis(200))
        .until(
            () -> {
              infos.clear();
              nodes.forEach(node -> infos.add(info(node)));
              return infos.stream().map(info -> info.get("applied_slot")).distinct().count() == 1;
            });
    assertThat(infos).extracting(info -> info.get("state_digest")).doesNotContainNull();
    assertThat(infos.stream().map(info -> info.get("state_digest")).distinct())
        .as("state digests at slot %s", infos.get(0).get("applied_slot"))
        .hasSize(1);
  }

  private long lowestAppliedSlot() {
    return nodes.stream()
        .mapToLong(it -> Long.parseLong(info(it).get("applied_slot")))
        .min()
        .orElse(0);
  }

  @Override
  public void close() {
    for (KvProcess node : all) {
      if (node.isUp()) {
        node.kill();
      }
    }
  }
}
