package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartingRoutesTest {

  private long nanos;

  @Test
  void aRestoreMakesANodeOrItsHostUnreadyAndNotLiveOnceItHangs() throws IOException {
    StartProgress start = new StartProgress(() -> nanos);
    Routes alone = new StartingRoutes(start);
    try (MemoryHost host = new MemoryHost().start("main");
        HostProbes probes = new HostProbes(host)) {
      assertThat(probes.health().isReady()).isTrue();
      host.starts.put("savings", start);
      assertThat(probes.health().isReady()).as("a group is being added").isTrue();

      start.onRestore(7, 1000);
      assertThat(probes.health().isReady()).isFalse();
      assertThat(probes.health().isLive()).isTrue();
      assertThat(alone.health(Audience.OPERATOR).isLive()).isTrue();

      nanos += Duration.ofMinutes(21).toNanos();
      assertThat(probes.health().isLive()).isFalse();
      assertThat(alone.health(Audience.OPERATOR).isLive()).isFalse();
    }
  }

  @Test
  void theMetricsOfAStartingNodeShowItAsNotReadyAndAsNotLiveOnceItHangs() throws Exception {
    PaxosNode.Builder<?, ?> node = PaxosNode.witness();
    OperationsOptions options = OperationsOptions.onPort(Loopback.freePort());
    Runnable close = OperationsServer.whileStarting(node, options);
    try {
      NodeBuilder.of(node).progress().begin("shop", 3);
      URI page = URI.create("http://127.0.0.1:" + options.listen().getPort() + "/metrics");
      try (InputStream in = page.toURL().openStream()) {
        assertThat(new String(in.readAllBytes(), UTF_8).lines())
            .contains(
                "paxos_ready{cluster=\"shop\",node=\"3\"} 0.0",
                "paxos_live{cluster=\"shop\",node=\"3\"} 1.0");
      }
    } finally {
      close.run();
    }

    StartProgress start = new StartProgress(() -> nanos);
    start.begin("shop", 3);
    nanos += Duration.ofDays(2).toNanos();
    assertThat(new StartingRoutes(start).metrics())
        .contains("paxos_live{cluster=\"shop\",node=\"3\"} 0.0");
  }
}
