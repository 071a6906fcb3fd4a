package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StatusTablesTest {

  private final HttpClient client = HttpClient.newHttpClient();
  private final Total.Cluster cluster = Total.cluster(1);
  private final OperationsServer server;

  StatusTablesTest() throws IOException {
    server = OperationsServer.start(cluster.node(1), OperationsOptions.onPort(0));
  }

  @AfterEach
  void close() {
    server.close();
    cluster.close();
  }

  private String get(String path) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(server.page().resolve(path)).build();
    return client.send(request, BodyHandlers.ofString()).body();
  }

  private void awaitText(String path, String... parts) {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(get(path)).contains(parts));
  }

  @Test
  void showsTheTextOfUsersAsText() {
    server.addTable(
        "Jobs",
        List.of("Name", "State"),
        () -> List.of(List.of("a\n\033[2J\"%s", "done"), List.of("b", "new")));

    awaitText(
        "status",
        "\"tables\":[{\"title\":\"Jobs\",\"columns\":[\"Name\",\"State\"],\"rows\":"
            + "[[\"a\\u000a\\u001b[2J\\\"%s\",\"done\"],[\"b\",\"new\"]],\"more\":0}]");
    awaitText(
        "status.txt",
        """
        Jobs:
        NAME             STATE
        a\\n\\u001b[2J"%s  done
        b                new
        """);
  }

  @Test
  void limitsRowsAndCells() {
    server.addTable(
        "Jobs", List.of("Name"), () -> Collections.nCopies(203, List.of("x".repeat(300))));

    awaitText("status.txt", "\n" + "x".repeat(199) + "…\nand 3 more\n");
  }

  @Test
  void saysWhyATableIsMissing() {
    server.addTable("Empty", List.of("Name"), List::of);
    server.addTable("Ragged", List.of("Name"), () -> List.of(List.of("a", "b")));
    server.addTable(
        "Failing",
        List.of("Name"),
        () -> {
          throw new AssertionError("no database");
        });

    awaitText(
        "status.txt",
        "Empty: none\n",
        "Ragged: not available: a row has 2 cells for 1 columns\n",
        "Failing: not available: no database\n");
  }

  @Test
  void callsASupplierThatHangsOnceAndNotForProbes() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    CompletableFuture<List<List<String>>> rows = new CompletableFuture<>();
    server.addTable(
        "Jobs",
        List.of("Name"),
        () -> {
          calls.incrementAndGet();
          return rows.join();
        });
    try {
      assertThat(get("live")).startsWith("live");
      assertThat(calls).hasValue(0);

      assertThat(get("status.txt")).contains("Jobs: not available: the application did not answer");
      assertThat(get("status")).contains("\"problem\":\"the application did not answer in time\"");
      assertThat(calls).hasValueLessThan(2);
    } finally {
      rows.complete(List.of(List.of("late")));
    }
    awaitText("status.txt", "NAME\nlate\n");
  }

  @Test
  void refusesTablesThatCannotBeShown() {
    server.addTable("Jobs", List.of("Name"), List::of);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> server.addTable("Jobs", List.of("Name"), List::of))
        .withMessageContaining("choose another title");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> server.addTable("Other", List.of(), List::of))
        .withMessageContaining("at least one column");
  }
}
