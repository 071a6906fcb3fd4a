package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.Depot.Request;
import io.github.multipaxos.system.tables.Depot.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps a steady load going while another client runs into each bound. */
@Tag("full")
class CarelessClientIT {

  @TempDir private Path directory;

  private static long countUntil(AtomicBoolean isOver, String servers) {
    try (var client = Depot.connect(servers)) {
      long count = 1;
      while (!isOver.get()) {
        assertThat(client.exec(Op.COUNT.of(0)).join().number()).isEqualTo(++count);
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
      return count;
    }
  }

  private static void strain(PaxosClient<Request, Result, Object> client) {
    assertThat(outcome(client.exec(Op.MATCH.of(10_000)))).isEqualTo("OK");
    assertThat(outcome(client.exec(Op.MATCH.of(900_000)))).startsWith("APPLY_FAILED");
    assertThat(outcome(client.exec(Op.FOLLOW.of(1)))).startsWith("APPLY_FAILED");
    assertThat(outcome(client.query(Op.FOLLOW.of(1)))).contains("RefusedException");
    assertThat(outcome(client.query(Op.ROWS.of(Long.MAX_VALUE)))).startsWith("TOO_LARGE");
    assertThat(outcome(client.exec(Op.ROWS.of(Long.MAX_VALUE)))).startsWith("RESULT_LOST");
    assertThat(outcome(client.query(Op.SLEEP.of(6)))).isEqualTo("OK");
  }

  @Test
  void endsNoProcessAndLosesNoCommand() throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      cluster.members.forEach(it -> it.options.add("-Xmx256m"));
      cluster.members.forEach(it -> it.settings.add("tables.max-bytes=85MiB"));
      cluster.restart();
      cluster.exec(Op.COUNT.of(0));
      cluster.exec(Op.LINK.of(1));
      var isOver = new AtomicBoolean();
      var load = CompletableFuture.supplyAsync(() -> countUntil(isOver, cluster.servers()));
      long rows = 1000;
      try {
        cluster.exec(Op.ADD.of(rows));
        strain(cluster.client());
        rows += cluster.fill(250);
        cluster.erase(); // The restart reads a full snapshot, and replays what follows.
        strain(cluster.client());
        assertThat(cluster.fill(250)).isZero();
      } finally {
        isOver.set(true);
      }
      long count = load.join();
      assertThat(count).isGreaterThan(10);
      cluster.assertAllRun();

      cluster.restart();

      assertThat(cluster.query(Op.COUNT)).isEqualTo(count);
      assertThat(cluster.query(Op.SIZE)).isEqualTo(rows).isGreaterThan(20_000);
      cluster.assertAllRun();
    }
  }
}
