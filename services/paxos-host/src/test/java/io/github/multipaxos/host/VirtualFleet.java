package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A fleet in virtual time, with the part of Kubernetes: volumes, a size file for each pod, and the
 * restart of a host that has failed. It checks all the time that each group has no more histories
 * than the test expects, and each id of a history one directory.
 */
final class VirtualFleet extends VirtualHosts {

  static final int MAX_HOSTS = 7;
  private static final Duration STEP = Duration.ofMillis(100);

  final List<String> groups = new ArrayList<>();
  final List<String> settings = new ArrayList<>();

  /** The reasons for which hosts were restarted. */
  final List<String> restarts = new ArrayList<>();

  Duration slowestInquiry = Duration.ofMillis(1);
  int size;

  private final Path root;
  private final Map<String, Set<Long>> clusterIds = new HashMap<>();
  private final Map<String, Long> directories = new HashMap<>();
  private int detached;
  private int clusters = 1;

  VirtualFleet(Path root, int size, String... groups) throws IOException {
    this(new RandomSource(1), root, size, groups);
  }

  VirtualFleet(RandomSource random, Path root, int size, String... groups) throws IOException {
    super(random, root, 0);
    this.root = root;
    this.groups.addAll(List.of(groups));
    resize(size);
  }

  @Override
  String address(int id) {
    return "kv-" + (id - 1) + ":7001";
  }

  @Override
  Settings settings(int id, String... more) {
    Map<String, Object> values = new TreeMap<>();
    values.putAll(Map.of("cluster", "shop", "data", data(id), "segment-bytes", "64k"));
    values.putAll(Map.of("tick", "50ms", "close-timeout", "1s", "operation-timeout", "20s"));
    values.putAll(Map.of("fleet.address", "kv-{}:7001", "fleet.self", "kv-" + (id - 1)));
    values.put("fleet.size-file", sizeFile(id));
    settings.forEach(it -> values.put(it.split("=", 2)[0], it.split("=", 2)[1]));
    return Settings.of(values);
  }

  @Override
  Duration inquiryDelay() {
    return Duration.ofNanos(site.random().between(100_000, slowestInquiry.toNanos()));
  }

  private Path sizeFile(int id) {
    return root.resolve("size-" + id);
  }

  /** Changes the size of all pods, and starts or stops none. */
  void resize(int next) throws IOException {
    size = next;
    for (int id = 1; id <= MAX_HOSTS; id++) {
      tellSize(id, next);
    }
  }

  void tellSize(int id, int told) throws IOException {
    Files.createDirectories(root);
    Files.writeString(sizeFile(id), told + "\n");
  }

  /** Changes the size and the pods, as a chart does. */
  void scale(int next) throws IOException {
    resize(next);
    IntStream.rangeClosed(next + 1, MAX_HOSTS).forEach(this::stop);
    startAll();
  }

  List<Integer> pods() {
    return IntStream.rangeClosed(1, size).boxed().toList();
  }

  List<Integer> running() {
    return IntStream.rangeClosed(1, MAX_HOSTS).filter(it -> host(it) != null).boxed().toList();
  }

  VirtualFleet startAll() throws IOException {
    for (int id : pods()) {
      startPod(id, groups);
    }
    return this;
  }

  /** Starts a host unless it runs, and those of the groups that it lacks. */
  void startPod(int id, List<String> wanted) throws IOException {
    if (!Files.exists(data(id))) {
      Files.createFile(Files.createDirectories(data(id)).resolve(Volumes.MARK));
    }
    if (host(id) == null) {
      start(id, "");
    }
    for (String group : wanted) {
      if (host(id).isRunning() && node(id, group) == null) {
        add(id, group);
      }
    }
  }

  /** Kills a host and takes its volume away. Returns where that is now. */
  Path detach(int id) throws IOException {
    if (host(id) != null) {
      crash(id);
    }
    Path away = root.resolve("detached-" + ++detached);
    return Files.exists(data(id)) ? Files.move(data(id), away) : away;
  }

  /** Gives a host an earlier volume again, and returns where its present one is now. */
  Path attach(int id, Path volume) throws IOException {
    Path present = detach(id);
    if (Files.exists(volume)) {
      Files.move(volume, data(id));
    }
    return present;
  }

  /** Lets time pass, and restarts the hosts that fail. */
  void pass(Duration time) {
    long end = nanos() + time.toNanos();
    holdsWithin(time.plusSeconds(1), () -> nanos() >= end);
  }

  @Override
  void until(BooleanSupplier condition) {
    if (!holdsWithin(Duration.ofMinutes(15), condition)) {
      throw new AssertionError("waited in vain:\n" + describe());
    }
  }

  boolean holdsWithin(Duration limit, BooleanSupplier condition) {
    long end = nanos() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (nanos() >= end) {
        return false;
      }
      driver.advance(STEP);
      supervise();
    }
    return true;
  }

  void supervise() {
    check();
    for (int id : running()) {
      String why =
          host(id)
              .failure()
              .or(
                  () ->
                      host(id).groups().values().stream()
                          .flatMap(it -> it.details().failure().stream())
                          .findFirst())
              .orElse(null);
      if (why != null) {
        site.tell("host " + id + " is restarted: " + why);
        restarts.add(why);
        try {
          stop(id);
          startPod(id, groups);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  /** Allows each group one more history, and permits its founding. */
  void expectAnotherCluster() {
    permitted.add(1);
    clusters++;
  }

  private void check() {
    for (int id : running()) {
      host(id).groups().forEach((group, node) -> check(group, NodeHandle.of(node).status()));
    }
  }

  private void check(String group, NodeStatus status) {
    long cluster = status.members().clusterId();
    if (cluster != 0) {
      Set<Long> ids = clusterIds.computeIfAbsent(group, it -> new HashSet<>());
      ids.add(cluster);
      assertThat(ids).as("the ids of the group %s", group).hasSizeLessThanOrEqualTo(clusters);
    }
    NodeId id = status.identity().node();
    long directory = status.identity().incarnation();
    // Among several clusters, a replica shows only by the id to which of them it belongs.
    String seat = group + " " + id + (clusters > 1 ? " " + cluster : "");
    boolean isUsed = ReplicaIds.generationOf(id) > 0 || !HostedGroup.isEmpty(status);
    if (directory != 0 && (clusters > 1 ? cluster != 0 : isUsed)) {
      assertThat(directories.computeIfAbsent(seat, it -> directory))
          .as("the directory of %s in the group %s", id, group)
          .isEqualTo(directory);
    }
  }

  /** Returns what a readiness probe does. */
  boolean isReady(int id) {
    return host(id) != null
        && !host(id).groups().isEmpty()
        && host(id).groups().values().stream().allMatch(it -> it.details().health().isReady());
  }

  /** Returns whether all pods are ready, and are the members of all groups. */
  boolean isComplete() {
    for (int id : pods()) {
      if (!isReady(id) || !host(id).groups().keySet().containsAll(groups)) {
        return false;
      }
      for (PaxosNode<?, ?> node : host(id).groups().values()) {
        ClusterConfiguration now = node.details().members();
        List<Integer> hosts =
            now.members().keySet().stream().map(PaxosHost::hostOf).sorted().toList();
        if (now.isChanging() || !hosts.equals(pods())) {
          return false;
        }
      }
    }
    return true;
  }

  VirtualFleet complete() {
    until(this::isComplete);
    return this;
  }

  /** Returns all that an operator would read about a host. */
  String reasons(int id) {
    List<String> all = new ArrayList<>(host(id).warnings());
    host(id).groups().values().forEach(it -> all.addAll(it.details().health().reasons()));
    return String.join("\n", all);
  }

  String describe() {
    StringBuilder text = new StringBuilder();
    for (int id : running()) {
      host(id)
          .groups()
          .forEach(
              (group, node) ->
                  text.append(
                      "%s %s %s: %s%n"
                          .formatted(
                              group,
                              node.details().identity().node(),
                              node.details().role(),
                              node.details().members().members().keySet())));
      text.append(reasons(id)).append('\n');
    }
    return text.toString();
  }
}
