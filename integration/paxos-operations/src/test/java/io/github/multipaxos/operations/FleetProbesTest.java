package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The readiness of the only running host of a fleet. */
class FleetProbesTest {

  private final String template = Loopback.fleetAddress(3);
  @TempDir private Path data;

  private PaxosHost host(int size) throws IOException {
    Map<String, Object> fleet = Map.of("address", template, "self", 0, "size", size);
    return PaxosHost.builder()
        .data(data)
        .settings(
            Settings.of(
                Map.of(
                    "fleet",
                    fleet,
                    "bootstrap",
                    true,
                    "segment-bytes",
                    "1m",
                    "max-reconnect",
                    "50ms")))
        .start();
  }

  private static PaxosNode<?, ?> start(PaxosHost host, String group) throws IOException {
    PaxosNode.Builder<Long, Long> node = PaxosNode.builder(new MemoryHost.Fragile(), Codec.longs());
    host.group(group).accept(node);
    return node.start();
  }

  @ParameterizedTest
  @CsvSource({"main, orders", "orders, main"})
  void doesNotWaitForAGroupThatNeedsTheOtherHosts(String old, String added) throws IOException {
    Files.createFile(data.resolve(".volume"));
    try (PaxosHost host = host(1)) {
      start(host, old).whenReady().join();
    }

    try (PaxosHost host = host(3)) {
      Supplier<NodeHealth> health = HostOperations.health(host);
      SimpleMeterRegistry registry = new SimpleMeterRegistry();
      HostMetrics.bind(host, registry);
      start(host, added);
      assertThat(health.get().isLive()).isTrue();
      assertThat(health.get().isReady()).isFalse();

      start(host, old);

      await().atMost(Duration.ofMinutes(1)).until(() -> health.get().isReady());
      assertThat(health.get().reasons()).anyMatch(it -> it.contains(added + ": waits to found"));
      assertThat(
              registry
                  .get("paxos.warning")
                  .tags("group", added, "code", "NOT_JOINED")
                  .gauge()
                  .value())
          .isOne();
    }
  }

  @Test
  void doesNotWaitAfterARestartForAGroupWhoseFirstMembersHaveYetToVote() throws IOException {
    Files.createFile(data.resolve(".volume"));
    Path orders;
    try (PaxosHost host = host(1)) {
      start(host, "main").whenReady().join();
      orders = host.directoryOf("orders");
    }
    try (FileLog log = FileLog.in(orders, FileLogOptions.DEFAULT.withSegmentBytes(1 << 20))) {
      Set<NodeId> first = Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));
      log.open(new ClusterId("default.orders"), NodeId.of(1), first, it -> {}, (why, e) -> {});
      CompletableFuture<Void> admitted = new CompletableFuture<>();
      log.peers().admit(() -> admitted.complete(null));
      admitted.join();
    }

    try (PaxosHost host = host(3)) {
      Supplier<NodeHealth> health = HostOperations.health(host);
      start(host, "main");
      assertThat(start(host, "orders").details().awaited()).isEmpty();

      await().atMost(Duration.ofMinutes(1)).until(() -> health.get().isReady());
      assertThat(health.get().reasons()).anyMatch(it -> it.contains("orders: waits to found"));
    }
  }
}
