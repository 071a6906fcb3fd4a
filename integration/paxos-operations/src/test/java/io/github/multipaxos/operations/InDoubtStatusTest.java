package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An application with an embedded member shows the transactions in doubt. */
class InDoubtStatusTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private final HttpClient http = HttpClient.newHttpClient();
  private Coordination coordination;
  private Config<String> entries;

  @BeforeEach
  void start() throws IOException {
    coordination =
        Coordination.start(ClientOptions.defaults().withTimeout(MAX_WAIT), ClusterFixture::alone);
    entries = coordination.config(Codec.strings());
  }

  @AfterEach
  void close() {
    coordination.close();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().pollInterval(Duration.ofMillis(10)).atMost(MAX_WAIT).untilAsserted(assertion);
  }

  private String get(OperationsServer page, String path) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(page.page().resolve(path)).build();
    return http.send(request, BodyHandlers.ofString()).body();
  }

  @Test
  void oneLineAddsTheTableAndTheMetrics() throws Exception {
    entries.put("xa/open/tx/<b>", "1 commit 1000 \u001b[2J:5f0c1e7a92b4:P").join();
    try (OperationsServer status =
        OperationsServer.start(
            coordination.endpoint().orElseThrow().node(), OperationsOptions.onPort(0))) {
      InDoubtStatus.of(coordination).addTo(status);

      eventually(
          () ->
              assertThat(get(status, "status.txt"))
                  .containsPattern("<b> +commit +\\\\u001b\\[2J +1970-01-01T00:00:01Z"));
      eventually(
          () ->
              assertThat(get(status, "metrics"))
                  .contains(
                      "paxos_transactions_in_doubt{cluster=\"coordination\",node=\"1\"} 1.0"));
    }
  }

  @Test
  void theGaugesCoverAllPagesAndHaveNoValueWithoutAReplica() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    try (InDoubtStatus status = InDoubtStatus.of(coordination)) {
      status.bindTo(registry);
      Gauge count = registry.get("paxos.transactions.in.doubt").tag("node", "1").gauge();
      Gauge age = registry.get("paxos.transactions.in.doubt.age").gauge();
      eventually(() -> assertThat(age.value()).isZero());

      for (int i = 0; i < 4; i++) {
        entries.put("xa/open/tx/" + i, "?".repeat(250_000)).join();
      }
      long hourAgo = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
      entries.put("xa/open/tx/old", "1 commit " + hourAgo + " a:5f0c1e7a92b4:P").join();
      eventually(() -> assertThat(count.value()).isEqualTo(5));
      eventually(() -> assertThat(age.value()).isBetween(3_000.0, 30_000.0));

      coordination.close();
      eventually(() -> assertThat(count.value()).isNaN());
    }
    assertThat(registry.getMeters()).isEmpty();
  }
}
