package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.LevelRules;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationsServerTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /** Less than the time limit of a request, after which each slow client is gone anyway. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private static final String PASSWORD = "correct horse";

  private final HttpClient client = HttpClient.newHttpClient();
  private final Total.Cluster cluster = Total.cluster(3);

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  private OperationsServer serve(OperationsOptions options) throws IOException {
    return OperationsServer.start(cluster.node(1), options);
  }

  private OperationsServer serve() throws IOException {
    return serve(OperationsOptions.onPort(0));
  }

  private HttpResponse<String> get(OperationsServer server, String path, String... headers)
      throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(server.page().resolve(path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  @Test
  void saysWhyAClusterWithTwoDeadMembersDoesNotAnswer() throws Exception {
    try (OperationsServer server = serve()) {
      assertThat(get(server, "ready").statusCode()).isEqualTo(200);

      cluster.kill(2);
      cluster.kill(3);
      await().atMost(MAX_WAIT).until(() -> get(server, "ready").statusCode() == 503);

      assertThat(get(server, "ready").body())
          .isEqualTo(
              "not ready\nno quorum: 2 of 3 unreachable. Start node 2 (memory:2) and node 3"
                  + " (memory:3), or restore the connection. If they were replaced, ask a new member"
                  + " for its status. If these nodes or their data are"
                  + " permanently lost, see 'paxos recover'\n");
      assertThat(get(server, "live").statusCode()).isEqualTo(200);
      assertThat(get(server, "live").body()).startsWith("live\n");
    }
  }

  @Test
  void tellsASilentVoterFromAnUnreachableOne() throws Exception {
    int leader = cluster.leader();
    NodeId silent = NodeId.of(leader % 3 + 1);
    PaxosNode<Long, Long> node = cluster.node(leader);
    try (OperationsServer server = OperationsServer.start(node, OperationsOptions.onPort(0))) {
      cluster.network().loseIf(it -> it.from().equals(silent));

      await().atMost(MAX_WAIT).until(() -> node.details().isSilent(silent));

      assertThat(get(server, "status.txt").body())
          .contains("node " + silent + " is silent")
          .containsPattern("voter +silent")
          .doesNotContain("unreachable");
      assertThat(get(server, "ready").body()).contains("node " + silent + " does not answer");
      assertThat(get(server, "status").body())
          .contains("\"code\":\"SILENT_PEER\"", "\"silent\":true", "\"kind\":\"unreachable\"");
      assertThat(node.details().spareVoters()).isZero();
    }
  }

  @Test
  void isNoLongerLiveWhenTheNodeHasStopped() throws Exception {
    try (OperationsServer server = serve()) {
      cluster.node(1).close();

      assertThat(get(server, "live").statusCode()).isEqualTo(503);
      assertThat(get(server, "live").body()).isEqualTo("not live\nthe node is closed\n");
    }
  }

  @Test
  void reportsTheStatusAsJson(@TempDir Path data) throws Exception {
    try (OperationsServer server = serve(OperationsOptions.onPort(0).withData(data))) {
      cluster.node(1).propose(7L).join();

      HttpResponse<String> status = get(server, "status");

      assertThat(status.headers().firstValue("Content-Type")).hasValue("application/json");
      assertThat(status.body())
          .startsWith("{\"cluster\":\"memory\",\"clusterId\":\"")
          .contains("\",\"node\":1,\"live\":true,\"ready\":true,")
          .contains("\"voters\":{\"count\":3,\"spare\":")
          .contains("{\"node\":2,\"kind\":\"voter\",\"self\":false,\"connected\":true,")
          .contains("\"disk\":{\"directory\":\"" + data + "\",\"usedBytes\":0,\"freeBytes\":");
    }
  }

  @Test
  void saysForWhichMemberAnUpgradeWaits() throws Exception {
    try (Total.Cluster old = Total.unfinalizedCluster(3);
        OperationsServer server =
            OperationsServer.start(old.node(old.leader()), OperationsOptions.onPort(0))) {
      String waitsForNobody = "\"upgradeWaitsFor\":[]";
      int killed = old.leader() % 3 + 1;
      await().atMost(MAX_WAIT).until(() -> get(server, "status").body().contains(waitsForNobody));

      old.kill(killed);

      await().atMost(MAX_WAIT).until(() -> !get(server, "status").body().contains(waitsForNobody));
      assertThat(get(server, "status").body())
          .contains("\"upgradeWaitsFor\":[" + killed + "]")
          .contains("\"versions\":{\"level\":" + LevelRules.SERVED + ",\"commands\":1}")
          .contains("\"supports\":{\"level\":" + Versions.NEWEST_LEVEL + ",\"commands\":2}");
      assertThat(get(server, "status.txt").body())
          .contains(
              "the upgrade of the cluster waits for ["
                  + killed
                  + "] (older release, or no answer); level/commands used:");
    }
  }

  @Test
  void reportsTheStatusAsTextForTerminals() throws Exception {
    try (OperationsServer server = serve()) {
      cluster.elect(2);
      cluster.node(1).propose(7L).join();

      cluster.kill(3);

      await().atMost(MAX_WAIT).until(() -> get(server, "status.txt").body().contains("node 3 is"));
      await()
          .atMost(MAX_WAIT)
          .until(() -> get(server, "status.txt").body().contains("node 3 disc"));
      assertThat(get(server, "status.txt").body())
          .startsWith("node 1 of cluster memory is ")
          .containsPattern("\nnode 3 is unreachable; the cluster stops if one more voter fails\n")
          .containsPattern(
              "\nNODE  ROLE     CONNECTION     BEHIND  ROUND TRIP  TO QUORUM  ADDRESS\n1     ")
          .containsPattern("\n2     leader   connected  .*  memory:2\n")
          .containsPattern("\n3     voter    unreachable +-( +(-|[0-9.]+ ms)){2}  memory:3\n")
          .containsPattern("\n[0-9:]{8}  node 3 disconnected: ");
    }
  }

  @Test
  void servesAPageThatLoadsNothingFromElsewhere() throws Exception {
    try (OperationsServer server = serve()) {
      HttpResponse<String> page = get(server, "");

      assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
          .startsWith("default-src 'none';")
          .doesNotContain("unsafe");
      for (String path : new String[] {"", "status.js", "status.css", "icon.svg"}) {
        assertThat(get(server, path).statusCode()).isEqualTo(200);
        assertThat(get(server, path).body().replace("http://www.w3.org/2000/svg", ""))
            .doesNotContain("://");
      }
    }
  }

  @Test
  void changesNothingAndServesNoOtherFiles() throws Exception {
    try (OperationsServer server = serve()) {
      HttpRequest post =
          HttpRequest.newBuilder(server.page().resolve("snapshot"))
              .POST(BodyPublishers.ofString("x"))
              .build();

      assertThat(client.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(403);
      assertThat(get(server, "OperationsServer.class").statusCode()).isEqualTo(404);
      assertThat(get(server, "%2e%2e/module-info.class").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void asksForThePasswordAndTellsProbesNoReasonsWithoutIt() throws Exception {
    OperationsOptions options =
        new OperationsOptions(new InetSocketAddress("127.0.0.1", 0), Optional.of(PASSWORD));
    String basic =
        Base64.getEncoder()
            .encodeToString(("operator:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    try (OperationsServer server = serve(options)) {
      cluster.node(1).close();

      assertThat(get(server, "status").statusCode()).isEqualTo(401);
      assertThat(get(server, "metrics").statusCode()).isEqualTo(401);
      assertThat(get(server, "", "Authorization", "Bearer wrong").statusCode()).isEqualTo(401);
      assertThat(get(server, "", "Authorization", "Basic %").statusCode()).isEqualTo(401);
      assertThat(get(server, "", "Authorization", "Basic " + basic).statusCode()).isEqualTo(200);
      assertThat(get(server, "status", "Authorization", "Bearer " + PASSWORD).statusCode())
          .isEqualTo(200);
      assertThat(get(server, "ready").body()).isEqualTo("not ready\n");
      assertThat(get(server, "ready", "Authorization", "Bearer " + PASSWORD).body())
          .isEqualTo("not ready\nthe node is closed\n");
    }
  }

  @Test
  void refusesAWebsiteWhoseNamePointsToThisMachine() throws Exception {
    try (OperationsServer server = serve()) {
      assertThat(statusLine(server, "attacker.example")).contains(" 401 ");
      assertThat(statusLine(server, "127.0.0.1.attacker.example")).contains(" 401 ");
      assertThat(statusLine(server, "localhost:8081")).contains(" 200 ");
    }
  }

  private static String statusLine(OperationsServer server, String host) throws IOException {
    try (Socket socket = send(server, "GET /status HTTP/1.1\r\nHost: " + host + "\r\n\r\n")) {
      return readStart(socket);
    }
  }

  private static Socket send(OperationsServer server, String request) throws IOException {
    Socket socket = new Socket("127.0.0.1", server.page().getPort());
    socket.setSoTimeout((int) MAX_WAIT.toMillis());
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private static String readStart(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(16), StandardCharsets.US_ASCII);
  }

  /** More slow clients than threads and places in the queue, each of which sends half a request. */
  @Test
  void answersProbesWhileManyClientsAreSlow() throws Exception {
    List<Socket> slow = new ArrayList<>();
    try (OperationsServer server = serve()) {
      for (int i = 0; i < 300; i++) {
        slow.add(send(server, "GET /live HTTP/1.1\r\n"));
        if (i % 30 == 29) { // while some of them hold all threads
          long began = System.nanoTime();
          await().atMost(MAX_WAIT).until(() -> isLive(server));
          assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(PROBE_TIMEOUT);
        }
      }
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  private static boolean isLive(OperationsServer server) {
    try (Socket socket = send(server, "GET /live HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
      return readStart(socket).equals("HTTP/1.1 200 OK\r");
    } catch (IOException e) {
      return false; // its connection was closed, because too many others wait
    }
  }

  @Test
  void refusesHugeHeadersAndGoesOn() throws Exception {
    try (OperationsServer server = serve();
        Socket huge = send(server, "GET /live HTTP/1.1\r\nX: ")) {
      byte[] part = new byte[64 << 10];
      Arrays.fill(part, (byte) 'x');

      for (int i = 0; i < 1024; i++) {
        huge.getOutputStream().write(part);
      }

      assertThat(huge.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 413");
      assertThat(isLive(server)).isTrue();
    }
  }

  @Test
  void namesTheAddressThatIsInUse() throws Exception {
    try (OperationsServer server = serve()) {
      int port = server.page().getPort();

      assertThatThrownBy(() -> serve(OperationsOptions.onPort(port)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(":" + port + " for the status page")
          .hasMessageContaining("choose another port");
    }
  }

  @Test
  void needsAPasswordWhereOtherMachinesCanConnect() {
    InetSocketAddress everywhere = new InetSocketAddress("0.0.0.0", 0);

    assertThatThrownBy(() -> new OperationsOptions(everywhere, Optional.empty()))
        .hasMessageContaining("needs a password to listen on 0.0.0.0");
    assertThatThrownBy(() -> new OperationsOptions(everywhere, Optional.of("short")))
        .hasMessageContaining("at least 12 characters");
    assertThat(new OperationsOptions(everywhere, Optional.of(PASSWORD)).toString())
        .doesNotContain(PASSWORD);
  }

  @Test
  void showsTheDiskOfTheNodeInItsMetrics(@TempDir Path data) throws Exception {
    try (OperationsServer server = serve(OperationsOptions.onPort(0).withData(data))) {
      String tags = "{cluster=\"memory\",node=\"1\",path=\"" + data + "\"} ";

      assertThat(get(server, "metrics").body())
          .contains("disk_free_bytes" + tags)
          .contains("disk_total_bytes" + tags + (double) data.toFile().getTotalSpace());
    }
  }

  @Test
  void servesTheMetricsOfTheApplication() throws Exception {
    try (OperationsServer server =
        serve(OperationsOptions.onPort(0).withMetrics(() -> "orders 7\n"))) {
      assertThat(get(server, "metrics").body()).isEqualTo("orders 7\n");
    }
  }
}
