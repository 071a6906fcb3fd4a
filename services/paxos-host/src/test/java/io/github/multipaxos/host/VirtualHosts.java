package io.github.multipaxos.host;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.platform.HostClock;
import io.github.multipaxos.host.run.HostBuilder;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.testkit.simulation.site.Site;
import io.github.multipaxos.testkit.simulation.wire.HostNetwork;
import io.github.multipaxos.testkit.simulation.wire.StreamNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Hosts in virtual time, on the thread of the test. Time passes only while the test waits, in
 * {@link #until} or in the {@code join} of a future. A run depends on nothing but its seed.
 */
class VirtualHosts extends TestHosts implements HostClock {

  private static final long DELAY_NANOS = 200_000;

  final Site site;
  final Driver driver;

  /** The hosts that cannot reach each other. */
  final Set<NodeId> unlinked = new HashSet<>();

  /** Every address that a host has asked, or has given to the transport of a group. */
  final Set<String> called = new HashSet<>();

  /** How many bytes the directory of each group can hold, for the hosts that have a limit. */
  final Map<Integer, Long> capacities = new HashMap<>();

  /**
   * The hosts in whose directories an operator creates the file that permits a founding, at each of
   * their starts until some group has had a leader.
   */
  final Set<Integer> permitted = new HashSet<>(Set.of(1));

  private final Map<String, HostNetwork> networks = new HashMap<>();
  private final Map<Integer, VirtualPlatform> platforms = new HashMap<>();

  VirtualHosts(Path root, int firstHosts, Integer... witnesses) {
    this(new RandomSource(1), root, firstHosts, witnesses);
  }

  VirtualHosts(RandomSource random, Path root, int firstHosts, Integer... witnesses) {
    super(root, firstHosts, witnesses);
    this.site =
        new Site(random, DELAY_NANOS) {
          @Override
          public boolean isCut(NodeId from, NodeId to) { // a host is cut off with all its replicas
            return super.isCut(hostOf(from), hostOf(to))
                || unlinked.containsAll(List.of(hostOf(from), hostOf(to)));
          }

          @Override
          public long lineNanos(NodeId from, NodeId to) { // the driver's delays name hosts
            return super.lineNanos(hostOf(from), hostOf(to));
          }
        };
    this.driver = site.driver();
  }

  private static NodeId hostOf(NodeId replica) {
    return NodeId.of(PaxosHost.hostOf(replica));
  }

  @Override
  String address(int id) {
    return "host-" + id + ":7001";
  }

  Path foundingFile(int id) {
    return data(id).resolve("new-cluster");
  }

  /** Creates the file that lets a host found a cluster. */
  void permit(int id) throws IOException {
    Files.createDirectories(data(id));
    Files.writeString(foundingFile(id), "");
  }

  @Override
  PaxosHost start(int id, String groups, String... more) throws IOException {
    if (permitted.contains(id)) {
      stop(id);
      permit(id);
    }
    return super.start(id, groups, more);
  }

  @Override
  PaxosHost open(PaxosHost.Builder host) throws IOException {
    return ((HostBuilder) host)
        .start(
            this,
            (options, onFatal) -> {
              platforms.put(options.id(), new VirtualPlatform(this, options, onFatal));
              return platforms.get(options.id());
            });
  }

  @Override
  PaxosNode<Long, Long> add(int id, String group) throws IOException {
    PaxosNode<Long, Long> node = super.add(id, group);
    if (HostedGroup.isEmpty(NodeHandle.of(node).status())) {
      var _ = node.whenReady().thenRun(permitted::clear);
    }
    driver.advance(Duration.ofMillis(1));
    return node;
  }

  @Override
  void until(BooleanSupplier condition) {
    driver.await(condition);
  }

  /** Kills the process of a host. Its logs lose what they have not written yet. */
  void crash(int id) throws IOException {
    platforms.get(id).crash();
    stop(id);
  }

  VirtualPlatform platformAt(String address) {
    return platforms.values().stream()
        .filter(it -> it.address().equals(address))
        .findFirst()
        .orElse(null);
  }

  /** Returns how long a question or an answer takes. */
  Duration inquiryDelay() {
    return Duration.ofMillis(1);
  }

  /** The port of a host gives each call to the group that it names. */
  HostNetwork networkOf(String group) {
    return networks.computeIfAbsent(
        group,
        it -> new HostNetwork(new StreamNetwork(driver.timeline(), site.random().fork(), site)));
  }

  @Override
  public long nanos() {
    return driver.nanos();
  }

  @Override
  public void pause(long nanos) {
    driver.advance(Duration.ofNanos(nanos));
  }
}
