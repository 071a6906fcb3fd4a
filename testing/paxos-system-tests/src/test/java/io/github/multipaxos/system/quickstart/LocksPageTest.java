package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Election;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the snippets of the page on locks, or reads them from it. */
class LocksPageTest {

  private static final String PAGE = "docs/use/locks.md";

  private final Duration timeout = Duration.ofMinutes(1);
  private final List<Long> tokens = new CopyOnWriteArrayList<>();
  private Coordination locks;

  @BeforeEach
  void start() throws IOException {
    var patient = ClientOptions.defaults().withTimeout(timeout).withTtl(timeout);
    locks = Coordination.start(patient, ClusterFixture::alone);
  }

  @AfterEach
  void close() {
    locks.close();
  }

  @Test
  void itsServerCompilesWithTheBankOfTheTutorial(@TempDir Path directory) throws IOException {
    String bank = QuickStart.block("docs/use/tutorial.md", "java");
    Files.writeString(directory.resolve("Bank.java"), bank);
    Files.writeString(directory.resolve("Server.java"), QuickStart.block(PAGE, "java"));

    QuickStart.compile(directory, "Bank.java", "Server.java");

    assertThat(directory.resolve("Server.class")).exists();
  }

  @Test
  void aMemberAndARemoteClientGetRisingTokens() throws IOException {
    bill(locks);
    try (var server = ClientServer.builder(locks.endpoint().orElseThrow()).port(0).start()) {
      String address = "127.0.0.1:" + server.port();
      var settings = Settings.of(Map.of("servers", address, "client.ttl", "1m"));
      var client = RemoteClient.builder(CoordinationService.SERVICE).settings(settings).start();
      Coordination locks = Coordination.over(client);
      try (locks) {
        bill(locks);
      }
    }

    assertThat(tokens).hasSize(2).isSorted().doesNotHaveDuplicates();
  }

  private void bill(Coordination locks) {
    try (Permit permit = locks.lock("billing").acquire(timeout).join().orElseThrow()) {
      writeInvoices(permit.token());
    }
  }

  private void writeInvoices(long token) {
    tokens.add(token);
  }

  @Test
  void itsStatementRefusesOnlyALowerToken() throws IOException, SQLException {
    String update = QuickStart.block(PAGE, "sql").replace(":total", "5").replace(":id", "1");
    try (var database = DriverManager.getConnection("jdbc:h2:mem:");
        var sql = database.createStatement()) {
      sql.execute("CREATE TABLE invoices (id, total, fence) AS VALUES (1, 0, 0)");

      assertThat(sql.executeUpdate(update.replace(":token", "34"))).isOne();
      assertThat(sql.executeUpdate(update.replace(":token", "34"))).isOne();
      assertThat(sql.executeUpdate(update.replace(":token", "33"))).isZero();
    }
  }

  @Test
  void aCandidateLeadsAndIsSeen() {
    List<String> leaders = new CopyOnWriteArrayList<>();

    Election election = locks.election("invoices");
    Registration candidacy = election.campaign("a:8080", grant -> writeInvoices(grant.token()));
    Registration watch = election.watch(leader -> leader.ifPresent(it -> leaders.add(it.value())));

    try (candidacy;
        watch) {
      await().atMost(timeout).until(() -> leaders.contains("a:8080") && !tokens.isEmpty());
    }
  }

  @Test
  void aWatchSeesEntriesAndTheirDeletion() {
    Config<String> config = locks.config(Codec.strings());
    config.put("rate", "5").join();

    Map<String, String> workers = new ConcurrentHashMap<>();
    Registration watch =
        config.watch(
            "workers/",
            (key, entry) ->
                entry.ifPresentOrElse(
                    it -> workers.put(key, it.value()), () -> workers.remove(key)));
    Registration worker = config.register("workers/7", "a:8080");

    try (watch) {
      await().atMost(timeout).until(() -> workers.equals(Map.of("workers/7", "a:8080")));
      worker.close();
      await().atMost(timeout).until(workers::isEmpty);
    }
    assertThat(config.get("rate").join().orElseThrow().value()).isEqualTo("5");
  }
}
