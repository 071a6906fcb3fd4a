package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that has paxos-operations on its class path, as a fleet of one. */
class ReplicaStatusTest {

  private final String status = "127.0.0.1:" + Loopback.freePort();
  @TempDir private Path data;

  record Total(long value) {}

  static final class Sum extends RecordMachine<Total, Long, Long> {
    Sum() {
      super(new Total(0));
    }

    @Override
    public Long apply(Long command, Moment at) {
      setState(new Total(state().value() + command));
      return state().value();
    }
  }

  private Settings settings() throws IOException {
    Files.createFile(data.resolve(".volume"));
    Map<String, Object> fleet = Map.of("address", Loopback.fleetAddress(1), "self", 0, "size", 1);
    return Settings.of(
        Map.of(
            "fleet",
            fleet,
            "bootstrap",
            true,
            "data",
            data,
            "segment-bytes",
            "1m",
            "max-reconnect",
            "50ms",
            "status.listen",
            status));
  }

  private String get(String path) throws IOException {
    try (InputStream in = URI.create("http://" + status + path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  record Names(Table<String, Long> customers) {}

  static final class Customers extends TableMachine<Names, String, Long> {
    Customers() {
      declareIndex(Names::customers, Index.of("level", Long.class, (Long it) -> it));
    }

    @Override
    public Long apply(String name, Moment at) {
      if (state().customers().put(name, 1L) != null) {
        throw new IllegalStateException(name + " is known");
      }
      return 1L;
    }
  }

  @Test
  void showsTheCountsOfEachGroupAndNoData() throws IOException {
    Duration minute = Duration.ofMinutes(1);
    try (var main = Replica.start(new Sum(), settings());
        var shop = Replica.builder(new Customers()).node(main.host().group("shop")).start()) {
      shop.propose("Annabel", minute).join();
      shop.propose("Roberta", minute).join();
      assertThatThrownBy(shop.propose("Annabel", minute)::join).hasMessageContaining("Annabel");
      shop.node().snapshot().join();
      StateStatistics state = shop.node().details().statistics();
      long bytes = state.tables().get(0).bytes();
      get("/metrics"); // finds the new kind of failure

      String text = get("/groups/shop/status.txt");
      String json = get("/groups/shop/status");
      String metrics = get("/metrics");

      assertThat(List.of(bytes, state.snapshotBytes())).allMatch(it -> it > 14);
      assertThat(text)
          .contains("newest snapshot: ")
          .containsPattern("customers +2 +" + bytes)
          .containsPattern("customers.level +2 ")
          .containsPattern("java.lang.String +java.lang.IllegalStateException +1");
      assertThat(json.replaceAll("\\s", ""))
          .contains(
              "\"snapshotBytes\":" + state.snapshotBytes(),
              "{\"name\":\"customers\",\"rows\":2,\"bytes\":" + bytes + "}",
              "\"indexes\":[{\"name\":\"customers.level\",\"rows\":2,",
              "\"exception\":\"java.lang.IllegalStateException\",\"count\":1");
      assertThat(metrics)
          .containsPattern("paxos_table_rows\\{.*group=.shop.*table=.customers.* 2.0")
          .containsPattern("paxos_table_size_bytes\\{.*table=.customers.* " + bytes + ".0")
          .containsPattern("paxos_index_size_bytes\\{.*index=.customers.level.* [1-9]")
          .containsPattern("paxos_snapshot_size_bytes\\{.*shop.* " + state.snapshotBytes() + ".0")
          .containsPattern("paxos_tables_stalled_seconds_total\\{.*shop.* 0.0")
          .containsPattern("paxos_tables_compaction_pending_bytes\\{.*shop.* 0.0")
          .containsPattern("paxos_apply_failures_total\\{.*group=.shop.* 1.0")
          .containsPattern("paxos_commands_failed_total\\{.*String.*IllegalStateException.* 1.0");
      assertThat(text + json + metrics).doesNotContain("Annabel", "Roberta");
    }
  }

  static final class Migrated extends TableMachine<Names, String, Long> {
    Migrated() {
      declareMigration(2, Names::customers, (name, level, at) -> {});
    }

    @Override
    public Long apply(String name, Moment at) {
      return 0L;
    }
  }

  @Test
  void saysForEachGroupWhetherItNeedsTheCodeOfItsMigrations() throws IOException {
    try (var main = Replica.start(new Sum(), settings());
        var shop = Replica.builder(new Migrated()).node(main.host().group("shop")).start()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> get("/groups/shop/status.txt").contains(" finished "));
      shop.node().snapshot().join();

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(get("/status.txt"))
                      .contains(" MIGRATIONS ")
                      .containsPattern("\nshop .* code may go "));
      assertThat(get("/status")).containsOnlyOnce("\"migrations\":\"code may go\"");
      assertThat(get("/metrics"))
          .containsPattern(
              "paxos_migration_rows_left\\{.*command_version=.2.*group=.shop.*table=.customers.* 0.0");
    }
  }

  @Test
  void servesTheStatusUntilItIsClosed() throws IOException {
    try (var replica = Replica.start(new Sum(), settings())) {
      assertThat(replica.propose(2L, Duration.ofMinutes(1)).join()).isEqualTo(2);
      assertThat(get("/groups.txt")).isEqualTo("main\n");
    }

    assertThatIOException().isThrownBy(() -> get("/live"));
  }

  @Test
  void leavesTheAddressToAServerOfTheApplication() throws IOException {
    Settings settings = settings();
    URI page = URI.create("http://" + status);

    try (var replica = Replica.start(new Sum(), settings);
        var open = new Socket(page.getHost(), page.getPort());
        var own =
            OperationsServer.start(
                replica.node(), OperationsOptions.from(settings).orElseThrow())) {
      assertThat(own.page()).hasAuthority(status);
      assertThat(get("/status")).contains("\"slots\"").doesNotContain("\"groups\"");
      String request = "GET /live HTTP/1.1\r\nConnection: close\r\n\r\n";
      open.getOutputStream().write(request.getBytes(UTF_8));
      assertThat(open.getInputStream()).asString(UTF_8).startsWith("HTTP/1.1 200");
    }
  }
}
