package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The routes, probes and metrics of a host. Every group starts after the server. */
class HostRoutesTest {

  private static final String PASSWORD = "a long password";
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final MemoryHost host = new MemoryHost();
  private OperationsServer server;

  @BeforeEach
  void serve() throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = host.serve(new OperationsOptions(any, Optional.of(PASSWORD)).withChanges());
  }

  @AfterEach
  void close() {
    host.close();
    server.close();
  }

  @Test
  void sortsGroupsByTheirNumbers() throws Exception {
    host.start("orders-10", "orders-2");
    host.unstarted.addAll(List.of("orders-11", "orders-9", "orders", "orders-a"));

    assertThat(get("/groups.txt"))
        .isEqualTo("200 orders\norders-2\norders-9\norders-10\norders-11\norders-a\n");
    assertThat(get("/groups"))
        .containsSubsequence("orders-9 ", "orders-11 ", "orders-2 ", "orders-10 ");
  }

  @Test
  void staysLiveAndReadyAndNamesAGroupThatHasStopped() throws Exception {
    host.start("main", "orders");

    host.fail("orders");

    assertThat(get("/live")).startsWith("200 live\ngroup orders: the node has stopped");
    assertThat(get("/ready")).startsWith("200 ready");
    assertThat(get("/groups/orders/live")).startsWith("503 not live");
    assertThat(get("/groups")).containsPattern("REASON\norders +stopped .*\nmain +ready +leader");
    assertThat(get("/groups/ORDERS/status")).startsWith("200 {\"cluster\":\"shop.orders\"");
    assertThat(get("/status"))
        .startsWith("200 {\"cluster\":\"shop\"")
        .contains("\"slots\":", "\"groups\":[{\"name\":\"orders\",\"state\":\"stopped\"");
    assertThat(get("/metrics"))
        .contains(
            "paxos_live{cluster=\"shop.orders\",group=\"orders\",host_cluster=\"shop\",node=\"1\"} 0",
            "paxos_groups{cluster=\"shop\",node=\"1\"} 2",
            "paxos_groups_live{cluster=\"shop\",node=\"1\"} 1");
    assertThat(post("/snapshot")).contains("200 took", "only the group main, not the group orders");

    host.fail("main");

    assertThat(get("/live")).startsWith("503 not live\n").contains(" main");
  }

  @Test
  void answersWithoutAMainGroup() throws Exception {
    assertThat(get("/live")).startsWith("200");
    assertThat(get("/ready")).isEqualTo("503 not ready\nno group has been started\n");

    host.start("orders");
    server.addTable("Locks", List.of("Name"), () -> List.of(List.of("billing")));

    assertThat(getWithTable("/status.txt"))
        .startsWith("200 host 1 of cluster shop is ready\n")
        .contains("\norders ", "billing");
    assertThat(getWithTable("/status")).contains("\"ready\":true", "billing");
    assertThat(get("/members")).contains("these are the members of group orders");
    assertThat(post("/backup")).startsWith("400 this host has no main group; use --group");
    assertThat(post("/groups/orders/snapshot")).startsWith("200 took a snapshot");
    assertThat(post("/groups/other/snapshot")).startsWith("404 this host has no such group");
    assertThat(send(request("/groups/orders")).headers().firstValue("Location"))
        .contains("orders/");
    assertThat(get("/groups/orders/")).contains("<title>");
  }

  @Test
  void waitsForAnOldGroupButNotForOneThatNeedsTheOtherHosts() throws Exception {
    host.start("main");

    host.start("new", 1, "1=memory:1,2=memory:2");
    assertThat(get("/ready")).startsWith("200 ready\ngroup new: waiting for node 2");

    host.add("old", host.builder("old", 1, "1=memory:1,2=memory:2").joins().start());
    assertThat(get("/ready")).startsWith("503");
    assertThat(get("/members")).contains("they differ in the groups new, old");
  }

  @Test
  void protectsTheRoutesOfGroups() throws Exception {
    host.start("orders");
    host.fail("orders");

    for (String path :
        List.of("/groups", "/groups.txt", "/groups/orders/status", "/groups/other/live")) {
      assertThat(send(anonymous(path)).statusCode()).as(path).isEqualTo(401);
    }
    for (String path : List.of("/groups/orders/backup", "/all/members", "/groups/other/backup")) {
      assertThat(send(posting(anonymous(path))).statusCode()).as(path).isEqualTo(401);
      assertThat(send(posting(request(path)).header("Origin", "null")).statusCode()).isEqualTo(403);
    }
    assertThat(send(anonymous("/groups/orders/live")).body()).isEqualTo("not live\n");
    assertThat(send(anonymous("/live")).body()).isEqualTo("live\n");
    assertThat(get("/groups/%3Cb%3E%0D%0A/")).startsWith("404").doesNotContain("<b>");
  }

  @Test
  void sumsDurationsAndForgetsAClosedGroup() throws Exception {
    host.start("a", "b");
    host.group("a").propose(1L).join();
    host.group("b").propose(1L).join();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> get("/metrics").matches("(?s).*\npaxos_proposals_seconds_count\\S+ 2\n.*"));

    host.start("c", 10_001, "10001=memory:1,10002=memory:2,10003=memory:3");

    assertThat(get("/metrics").lines().filter(it -> it.contains("group=\"c\"")))
        .hasSize(57)
        .allMatch(it -> it.contains("node=\"1\""))
        .anyMatch(it -> it.contains("peer=\"3\""));

    host.group("c").close();

    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> !get("/metrics").contains("shop.c") && get("/groups.txt").equals("200 a\nb\n"));
  }

  private String get(String path) throws Exception {
    HttpResponse<String> answer = send(request(path));
    return answer.statusCode() + " " + answer.body();
  }

  /** A page waits only briefly for a table, and then says so. */
  private String getWithTable(String path) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> get(path), it -> !it.contains("did not answer in time"));
  }

  private String post(String path) throws Exception {
    HttpResponse<String> answer = send(posting(request(path)));
    return answer.statusCode() + " " + answer.body();
  }

  private static HttpRequest.Builder posting(HttpRequest.Builder request) {
    return request.header("Content-Type", OperatorRequests.TYPE).POST(BodyPublishers.noBody());
  }

  private HttpRequest.Builder anonymous(String path) {
    return HttpRequest.newBuilder(server.page().resolve(path));
  }

  private HttpRequest.Builder request(String path) {
    return anonymous(path).header("Authorization", "Bearer " + PASSWORD);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), BodyHandlers.ofString());
  }
}
