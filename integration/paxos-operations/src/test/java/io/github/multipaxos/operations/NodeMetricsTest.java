package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Causes what each metric shows, and sees it move. */
class NodeMetricsTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  /** Returns the first value of a metric: of a timer the count. */
  private double value(String name, String... tags) {
    Meter meter = Search.in(registry).name(name).tags(tags).meter();
    return meter == null ? 0 : meter.measure().iterator().next().getValue();
  }

  private void awaitValue(double expected, String name, String... tags) {
    await(name).atMost(MAX_WAIT).until(() -> value(name, tags) == expected);
  }

  @Test
  void countsTheWorkOfANode() {
    try (Total.Cluster cluster = Total.cluster(3)) {
      PaxosNode<Long, Long> node = cluster.node(cluster.leader());
      NodeMetrics.bind(node, registry);
      double chosen = value("paxos.slots.chosen");
      double applied = value("paxos.slots.applied");

      node.propose(7L).join();
      node.read(Consistency.LINEARIZABLE, () -> 0L).join();
      long snapshot = node.snapshot().join();

      assertThat(value("paxos.slots.chosen")).isGreaterThan(chosen);
      assertThat(value("paxos.slots.applied")).isGreaterThan(applied);
      assertThat(value("paxos.snapshot.slot")).isEqualTo(snapshot);
      awaitValue(1, "paxos.proposals", "outcome", "success", "reason", "none");
      awaitValue(1, "paxos.reads", "outcome", "success", "reason", "none");
      assertThat(value("paxos.log.sync")).isPositive();
      assertThat(value("paxos.log.wait")).isPositive();
      assertThat(value("paxos.apply")).isPositive();
      assertThat(value("paxos.apply.wait")).isPositive();
      assertThat(value("paxos.leading")).isEqualTo(1);
    }
  }

  @Test
  void doesNotCountAMembershipChangeAsALeaderChange() {
    try (Total.Cluster cluster = Total.cluster(1)) {
      PaxosNode<Long, Long> node = cluster.node(1);
      node.propose(1L).join();
      NodeMetrics.bind(node, registry);
      CountDownLatch delivered = new CountDownLatch(1);
      node.addListener(
          event -> {
            if (event instanceof NodeEvent.Stopped) {
              delivered.countDown();
            }
          });

      node.changeMembers(to -> to.priority(1, 1)).join();
      node.changeMembers(to -> to.priority(1, 2)).join();
      node.close();
      await().atMost(MAX_WAIT).until(() -> delivered.getCount() == 0);

      assertThat(value("paxos.leader.changes")).isZero();
    }
  }

  @Test
  void showsTheLossOfAQuorum() {
    try (Total.Cluster cluster = Total.cluster(3)) {
      NodeMetrics.bind(cluster.node(1), registry);
      awaitValue(1, "paxos.ready");
      awaitValue(1, "paxos.voters.spare");
      awaitValue(1, "paxos.peer.connected", "peer", "3");

      cluster.kill(2);
      cluster.kill(3);

      awaitValue(0, "paxos.peer.connected", "peer", "3");
      awaitValue(-1, "paxos.voters.spare");
      awaitValue(0, "paxos.ready");
      await().atMost(MAX_WAIT).until(() -> value("paxos.elections") > 0);
      assertThat(value("paxos.live")).isEqualTo(1);

      CompletableFuture<Long> waiting = cluster.node(1).propose(7L);
      assertThat(value("paxos.operations.pending")).isEqualTo(1);
      assertThat(value("paxos.commands.pending")).isEqualTo(8);

      double leaders = value("paxos.leader.changes");
      cluster.start(2);
      waiting.join();
      await().atMost(MAX_WAIT).until(() -> value("paxos.leader.changes") > leaders);

      cluster.node(1).close();
      assertThat(value("paxos.live")).isZero();
    }
  }

  @Test
  void showsHowFarTheStateMachineAndAPeerAreBehind() throws Exception {
    try (Total.Cluster cluster = Total.cluster(3)) {
      PaxosNode<Long, Long> leader = cluster.node(cluster.leader());
      int peer = leader.details().identity().node().value() % 3 + 1;
      NodeMetrics.bind(leader, registry);
      awaitValue(0, "paxos.peer.behind", "peer", "" + peer);

      CountDownLatch begin = new CountDownLatch(1);
      CountDownLatch end = new CountDownLatch(1);
      leader.read( // no command is applied meanwhile
          Consistency.LOCAL,
          () -> {
            begin.countDown();
            return awaitLatch(end);
          });
      begin.await(); // otherwise the protocol thread may run the query when it applies a command
      List<CompletableFuture<Long>> waiting = List.of(leader.propose(1L), leader.propose(2L));
      await().atMost(MAX_WAIT).until(() -> value("paxos.slots.behind") > 0);
      end.countDown();
      waiting.forEach(CompletableFuture::join);

      cluster
          .network()
          .loseIf(
              sent ->
                  sent.to().equals(NodeId.of(peer))
                      && !(sent.message() instanceof Message.Heartbeat));
      leader.propose(3L).join();
      await().atMost(MAX_WAIT).until(() -> value("paxos.peer.behind", "peer", "" + peer) > 0);
    }
  }

  @Test
  void showsTheRoundTripsAndTheDelayToAQuorum() throws Exception {
    try (Total.Cluster cluster = Total.cluster(3)) {
      NodeMetrics.bind(cluster.node(1), registry);

      Gauge roundTrip = registry.get("paxos.peer.round.trip").tag("peer", "2").gauge();
      Gauge toQuorum = registry.get("paxos.quorum.delay").gauge();
      await().atMost(MAX_WAIT).until(() -> roundTrip.value() >= 0 && toQuorum.value() >= 0);

      cluster.node(1).close();
      assertThat(roundTrip.value()).isNaN();
      assertThat(toQuorum.value()).isNaN();
    }
  }

  private static boolean awaitLatch(CountDownLatch end) {
    try {
      end.await();
      return true;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void countsRejectedCommandsByReason() throws Exception {
    MemoryDisk disk = new MemoryDisk();
    try (PaxosNode<Long, Long> node =
        ClusterFixture.alone(PaxosNode.builder(new Total(), Codec.longs()))
            .log(MemoryLog.threaded(disk))
            .config(PaxosConfig.builder().closeTimeout(Duration.ZERO).build())
            .start()) {
      node.propose(1L).join();
      NodeMetrics.bind(node, registry);

      disk.beginShortage("the disk is full");
      assertThat(node.propose(1L)).failsWithin(MAX_WAIT);

      assertThat(value("paxos.storage.short")).isEqualTo(1);
      assertThat(value("paxos.warning", "code", NodeWarning.SHORTAGE)).isEqualTo(1);
      assertThat(value("paxos.warning", "code", NodeWarning.COMMAND_HANGS)).isZero();
      assertThat(value("paxos.voters.spare")).isEqualTo(-1);
      assertThat(value("paxos.ready")).isZero();
      awaitValue(1, "paxos.proposals", "outcome", "rejected", "reason", "storage");
    }
  }

  @Test
  void hasEveryWarningAndLeavesANodeReadyWithThoseOfADeployment() throws Exception {
    try (Total.Cluster cluster = Total.cluster(1)) {
      NodeMetrics.bind(cluster.node(1), registry);
      cluster.node(1).whenReady().join();
      List<NodeWarning> warnings =
          Stream.of(
                  NodeWarning.NOT_COMPARED, NodeWarning.SNAPSHOT_FAILED, NodeWarning.COMMAND_HANGS)
              .map(code -> NodeWarning.of(code, "words"))
              .toList();

      String text =
          StatusText.of(
              NodeHandle.of(cluster.node(1)).details().withWarnings(warnings),
              Ports.of(cluster.node(1)),
              List.of(),
              Audience.OPERATOR);

      assertThat(text)
          .contains(" is ready\n", "warnings: NOT_COMPARED, SNAPSHOT_FAILED, COMMAND_HANGS\n");
      List<NodeWarning> quoting =
          List.of(
              NodeWarning.of(NodeWarning.COMMAND_HANGS, "Key[hunter2]"),
              NodeWarning.of(NodeWarning.OVERLOADED, "too much"));
      assertThat(
              Audience.STAFF
                  .healthOf(NodeHandle.of(cluster.node(1)).details().withWarnings(quoting))
                  .reasons())
          .contains("too much")
          .anyMatch(it -> it.startsWith("the warning COMMAND_HANGS (not shown"))
          .noneMatch(it -> it.contains("hunter2"));
      for (Field code : NodeWarning.class.getFields()) {
        assertThat(registry.find("paxos.warning").tag("code", code.getName()).gauge())
            .as(code.getName())
            .isNotNull();
      }
    }
  }

  @Test
  void removesTheMetricsOfANode() {
    try (Total.Cluster cluster = Total.cluster(2)) {
      NodeMetrics metrics = NodeMetrics.bind(cluster.node(1), registry);
      assertThat(registry.getMeters()).isNotEmpty();

      metrics.close();

      assertThat(registry.getMeters()).isEmpty();
    }
  }

  @Test
  void countsFailedQueriesAndUnknownOutcomes() {
    try (Total.Cluster cluster = Total.cluster(3)) {
      PaxosNode<Long, Long> node = cluster.node(cluster.leader());
      NodeMetrics.bind(node, registry);

      node.read(Consistency.LOCAL, () -> List.of().get(0));
      awaitValue(1, "paxos.reads", "outcome", "failed", "reason", "exception");

      cluster.network().loseIf(sent -> sent.message() instanceof Message.Accepted);
      node.propose(1L, Duration.ofMillis(200));
      awaitValue(1, "paxos.proposals", "outcome", "unknown", "reason", "deadline");

      cluster.network().loseIf(sent -> true);
      awaitValue(0, "paxos.leading");
    }
  }

  @Test
  void describesANodeThatKnowsNoMembersYet() throws Exception {
    try (PaxosNode<Long, Long> node =
        PaxosNode.builder(new Total(), Codec.longs())
            .joinsAs(4, "memory:4")
            .log(MemoryLog.threaded(new MemoryDisk()))
            .transport(MemoryNetwork.threaded().newTransport())
            .start()) {
      NodeMetrics.bind(node, registry);

      assertThat(value("paxos.voters.spare")).isEqualTo(-1);
      assertThat(value("paxos.live")).isEqualTo(1);
      assertThat(node.details().health().reasons())
          .singleElement()
          .asString()
          .contains("not a member yet");
    }
  }

  @Test
  void answersCallersAlthoughTheRegistryThrows() {
    try (Total.Cluster cluster = Total.cluster(1)) {
      NodeMetrics.bind(cluster.node(1), registry);
      registry
          .config()
          .onMeterAdded(
              meter -> {
                throw new NoClassDefFoundError("an exporter");
              });

      assertThat(cluster.node(1).read(Consistency.LOCAL, () -> Math.floorDiv(1, 0)))
          .failsWithin(MAX_WAIT)
          .withThrowableThat()
          .withCauseInstanceOf(ArithmeticException.class);
      assertThat(cluster.node(1).propose(7L)).succeedsWithin(MAX_WAIT);
    }
  }

  @Test
  void neverShowsTheValuesOfANodeBeforeItsRestart() {
    try (Total.Cluster cluster = Total.cluster(1)) {
      NodeMetrics earlier = NodeMetrics.bind(cluster.node(1), registry);
      cluster.kill(1);
      cluster.start(1);

      assertThatThrownBy(() -> NodeMetrics.bind(cluster.node(1), registry))
          .hasMessageContaining("close the NodeMetrics");
      earlier.close();
      NodeMetrics.bind(cluster.node(1), registry);
      earlier.close();

      assertThat(value("paxos.live")).isEqualTo(1);
    }
  }
}
