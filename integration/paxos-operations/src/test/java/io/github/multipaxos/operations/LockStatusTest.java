package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LockStatusTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private Coordination coordination;
  private OperationsServer page;

  @BeforeEach
  void start() throws IOException {
    coordination =
        Coordination.start(
            ClientOptions.defaults().withTimeout(MAX_WAIT).withTtl(MAX_WAIT),
            ClusterFixture::alone);
    page =
        OperationsServer.start(
            coordination.endpoint().orElseThrow().node(), OperationsOptions.onPort(0));
  }

  @AfterEach
  void close() {
    coordination.close();
    page.close();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().pollInterval(Duration.ofMillis(10)).atMost(MAX_WAIT).untilAsserted(assertion);
  }

  private String get(String path) throws IOException {
    try (InputStream in = page.page().resolve(path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void showsAHolderUntilTheReplicaIsGone() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    try (LockStatus status = LockStatus.of(coordination)) {
      status.addTo(page).bindTo(registry, "node", "7");
      Gauge held = registry.get("paxos.locks.held").tag("node", "7").gauge();

      assertThat(coordination.lock("billing").acquire(MAX_WAIT).join()).isPresent();

      eventually(() -> assertThat(get("status.txt")).containsPattern("billing +holds"));
      eventually(
          () ->
              assertThat(get("metrics"))
                  .contains("paxos_locks_held{cluster=\"coordination\",node=\"1\"} 1.0"));
      eventually(() -> assertThat(held.value()).isOne());
      coordination.close();
      eventually(() -> assertThat(held.value()).isNaN());
    }
    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void givesWayToATableOfTheApplication() {
    LockStatus.of(coordination).addTo(page);

    page.addTable("Locks", List.of("Door"), () -> List.of(List.of("front")));
    LockStatus.of(coordination).addTo(page);

    eventually(() -> assertThat(get("status.txt")).containsOnlyOnce("Locks").contains("front"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> page.addTable("Locks", List.of("Door"), List::of));
  }
}
