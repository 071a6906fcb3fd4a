package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.operations.HostMetrics;
import io.github.multipaxos.operations.HostOperations;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operates real hosts, whose two groups both run the lock service. */
@Tag("full")
class HostedGroupsTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);
  private static final PaxosConfig CONFIG =
      PaxosConfig.builder().operationTimeout(MAX_WAIT).closeTimeout(Duration.ZERO).build();

  private final Terminal terminal = new Terminal();
  private final Members members = Loopback.members(3);
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  @TempDir Path data;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void reachesEachGroupAndChangesAll() throws IOException {
    PaxosHost host = keep(builder(1).self(1).members("1=" + address(1)).start());
    OperationsServer page =
        keep(HostOperations.start(host, OperationsOptions.onPort(0).withChanges()));
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    HostMetrics metrics = keep(HostMetrics.bind(host, registry));
    Supplier<NodeHealth> health = HostOperations.health(host);
    Coordination main = keep(Coordination.start(host.main()));
    Coordination other = keep(Coordination.start(host.group("other")));
    ClientServer clients =
        keep(
            ClientServer.builder(main.endpoint().orElseThrow())
                .add(other.endpoint().orElseThrow(), Authorizer.allowingAll())
                .port(0)
                .start());
    await().atMost(MAX_WAIT).until(() -> health.get().isReady());
    String servers = "--servers=127.0.0.1:" + clients.port();

    assertThat(terminal.run("config", "put", "k", "v", servers, "--timeout=1m", "--group=other"))
        .as(terminal.err())
        .isZero();
    assertThat(terminal.run("config", "get", "k", servers, "--timeout=1m")).isEqualTo(1);
    assertThat(terminal.run("locks", servers, "--timeout=1m", "--group=none")).isEqualTo(64);
    assertThat(terminal.err()).contains("none", "check --group");
    assertThat(registry.get("paxos.live").gauges()).hasSize(2);

    PaxosHost second = keep(builder(2).members("1=" + address(1)).joinsAs(2, address(2)).start());
    keep(Coordination.start(second.main()));
    keep(Coordination.start(second.group("other")));
    assertThat(terminal.ask(page, "members", "--all", "--dry-run", "add", 2, address(2))).isZero();
    assertThat(terminal.out()).startsWith("groups main, other: nothing was changed");
    assertThat(terminal.ask(page, "members", "--all", "add", 2, address(2)))
        .as(terminal.err())
        .isZero();
    assertThat(terminal.out())
        .isEqualTo("groups main, other: the hosts are 1 (voter), 2 (voter)\n");
    assertThat(terminal.ask(page, "members", "--all", "add", 2, address(2)))
        .as(terminal.err())
        .isZero();
    assertThat(terminal.ask(page, "members", "--all", "upgrade")).as(terminal.err()).isZero();
    assertThat(terminal.out())
        .contains("they use level " + Versions.NEWEST_LEVEL + " and command version ");

    other.close();
    await().atMost(MAX_WAIT).until(() -> registry.get("paxos.live").gauges().size() == 1);
    await().atMost(MAX_WAIT).until(() -> host.groups().size() == 1);
    terminal.ask(page, "status");
    assertThat(terminal.out()).containsPattern("\nother +not started");
    assertThat(terminal.ask(page, "members", "--all", "add", 2, address(2))).isNotZero();
    assertThat(terminal.err()).contains("other");

    host.close();
    metrics.close();
    assertThat(health.get().isLive()).isFalse();
    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void failsWhenTheAddedHostIsAMemberThatHasLostItsData() throws IOException {
    String founder = "1=" + address(1);
    PaxosHost host = keep(builder(1).self(1).members(founder).start());
    OperationsServer page =
        keep(HostOperations.start(host, OperationsOptions.onPort(0).withChanges()));
    keep(Coordination.start(host.main()));
    await().atMost(MAX_WAIT).until(() -> HostOperations.health(host).get().isReady());
    keep(Coordination.start(keep(builder(2).joinsAs(2, address(2)).start()).main()));
    try (PaxosHost third = builder(3).joinsAs(3, address(3)).start()) {
      keep(Coordination.start(third.main()));
      assertThat(terminal.ask(page, "members", "--all", "add", 2, address(2), "add", 3, address(3)))
          .as(terminal.err())
          .isZero();
      assertThat(terminal.out()).doesNotContain("warning");
    }

    PaxosHost emptied = keep(builder(3).data(data.resolve("empty")).joinsAs(3, address(3)).start());
    keep(Coordination.start(emptied.main()));
    await()
        .atMost(MAX_WAIT)
        .until(() -> terminal.ask(page, "members") == 0 && terminal.out().contains("refused"));

    assertThat(terminal.ask(page, "members", "add", 3, address(3))).isEqualTo(Endpoint.REJECTED);
    assertThat(terminal.ask(page, "members", "--all", "add", 3, address(3)))
        .isEqualTo(Endpoint.REJECTED);
    assertThat(terminal.err()).contains("takes no part", "replace the member by one with a new id");
    assertThat(terminal.ask(page, "members", "--all", "add", 2, address(2)))
        .as(terminal.err())
        .isZero();
    assertThat(terminal.out())
        .contains("3 (voter)\nwarning: ", address(3), "replace the member by one with a new id");
    assertThat(terminal.ask(page, "members", "--all", "learner", 3, address(3)))
        .as(terminal.err())
        .isZero();
  }

  @Test
  void aHostAndItsGroupAreShownAsNotReadyUntilTheGroupHasStarted() throws IOException {
    PaxosHost host = keep(builder(1).self(1).members("1=" + address(1)).start());
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    keep(HostMetrics.bind(host, registry));
    assertThat(registry.get("paxos.ready").tags("cluster", "shop").gauge().value()).isZero();
    List<Meter.Id> ids = new CopyOnWriteArrayList<>();
    List<Double> values = new CopyOnWriteArrayList<>();
    registry
        .config()
        .onMeterRemoved(
            it -> {
              if (it.getId().getName().equals("paxos.ready")) {
                ids.add(it.getId());
                values.add(((Gauge) it).value());
              }
            });

    keep(Coordination.start(host.main()));

    await().atMost(MAX_WAIT).until(() -> registry.get("paxos.ready").gauge().value() == 1);
    assertThat(values).as("of the host, and then of the start").containsExactly(0.0, 0.0);
    assertThat(registry.get("paxos.ready").gauges())
        .extracting(Gauge::getId)
        .containsExactly(ids.get(1));
  }

  @Test
  void rejectsAddingAFounderThatIsGoneAtAnyAddress() throws IOException {
    PaxosHost host = keep(builder(1).self(1).members(members.toString()).start());
    keep(Coordination.start(host.main()));
    keep(Coordination.start(keep(builder(2).self(2).members(members.toString()).start()).main()));
    OperationsServer page =
        keep(HostOperations.start(host, OperationsOptions.onPort(0).withChanges()));
    try (PaxosHost third = builder(3).self(3).members(members.toString()).start()) {
      keep(Coordination.start(third.main()));
      await().atMost(MAX_WAIT).until(() -> HostOperations.health(third).get().isReady());
    }
    await()
        .atMost(MAX_WAIT)
        .until(() -> terminal.ask(page, "members") == 0 && terminal.out().contains("unreachable"));

    assertThat(terminal.ask(page, "members", "add", 3, address(3))).isEqualTo(Endpoint.REJECTED);
    assertThat(terminal.err()).contains("takes no part", "node 3");

    String elsewhere = Loopback.members(1).get(NodeId.of(1)).orElseThrow().address();
    PaxosHost emptied = keep(builder(3).data(data.resolve("empty")).joinsAs(3, elsewhere).start());
    keep(Coordination.start(emptied.main()));

    assertThat(terminal.ask(page, "members", "add", 3, elsewhere)).isEqualTo(Endpoint.REJECTED);
    assertThat(terminal.err()).contains("takes no part", "node 3");
    assertThat(terminal.ask(page, "members", "witness", 3, address(3))).as(terminal.err()).isZero();
  }

  @Test
  void takesTheNewAddressOfAVoterThatHasMovedWithItsData() throws IOException {
    PaxosHost host = keep(builder(1).self(1).members("1=" + address(1)).start());
    keep(Coordination.start(host.main()));
    OperationsServer page =
        keep(HostOperations.start(host, OperationsOptions.onPort(0).withChanges()));
    await().atMost(MAX_WAIT).until(() -> HostOperations.health(host).get().isReady());
    try (PaxosHost second = builder(2).joinsAs(2, address(2)).start()) {
      keep(Coordination.start(second.main()));
      assertThat(terminal.ask(page, "members", "add", 2, address(2))).as(terminal.err()).isZero();
    }
    PaxosHost moved = keep(builder(2).joinsAs(2, address(3)).start());
    keep(Coordination.start(moved.main()));
    await().atMost(MAX_WAIT).until(() -> HostOperations.health(moved).get().isReady());

    assertThat(terminal.ask(page, "members", "add", 2, address(3))).as(terminal.err()).isZero();
  }

  @Test
  void addsALearnerThatHasNotStartedYet() throws IOException {
    PaxosHost host = keep(builder(1).self(1).members("1=" + address(1)).start());
    keep(Coordination.start(host.main()));
    OperationsServer page =
        keep(HostOperations.start(host, OperationsOptions.onPort(0).withChanges()));
    await().atMost(MAX_WAIT).until(() -> HostOperations.health(host).get().isReady());

    assertThat(terminal.ask(page, "members", "learner", 2, address(2))).as(terminal.err()).isZero();
  }

  private PaxosHost.Builder builder(int id) {
    return PaxosHost.builder()
        .cluster("shop")
        .data(data.resolve("host-" + id))
        .config(CONFIG)
        .transport(NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build())
        .log(FileLogOptions.DEFAULT.withSegmentBytes(1 << 20));
  }

  private String address(int id) {
    return members.get(NodeId.of(id)).orElseThrow().address();
  }

  private <T extends AutoCloseable> T keep(T resource) {
    open.push(resource);
    return resource;
  }
}
