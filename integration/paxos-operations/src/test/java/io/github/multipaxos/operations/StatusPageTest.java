package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.operations.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status page in a real browser. Skipped on a machine without Chromium. */
@Tag("full")
class StatusPageTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);
  private static final String SINCE = "2026-01-02T03:04:05Z";

  /** Says for each cell of the application's table whether its text takes more than one line. */
  private static final String BROKEN_CELLS =
      """
      [...document.querySelectorAll('#tables td')].map(cell => {
        const text = document.createRange();
        text.selectNodeContents(cell);
        return text.getBoundingClientRect().height > 30;
      }).join()
      """;

  @Test
  void showsWhatHappensToTheCluster(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (Total.Cluster cluster = Total.cluster(3);
        Browser browser = Browser.start(profile)) {
      showAndStop(cluster, browser);

      awaitText(browser, "verdict", "This node does not respond");
    }
  }

  private static void showAndStop(Total.Cluster cluster, Browser browser) throws IOException {
    try (OperationsServer server =
        OperationsServer.start(cluster.node(1), OperationsOptions.onPort(0))) {
      cluster.node(1).propose(7L).join();
      List<String> lock =
          List.of("<b>a</b>" + "x".repeat(190), "holds", "4711@web-1", "8589934593", SINCE);
      server.addTable(
          "Locks", List.of("Name", "State", "Owner", "Token", "Since"), () -> List.of(lock));
      browser.open(server.page(), 375, 812, true);
      awaitText(browser, "verdict", "Ready");
      assertThat(browser.textOf("#members")).contains("leader", "memory:2", "memory:3");
      await().atMost(MAX_WAIT).until(() -> browser.textOf("#tables").contains("<b>a</b>x"));
      assertThat(browser.evaluate("`${document.documentElement.scrollWidth}`")).isEqualTo("375");
      assertOnlyTheNameIsBroken(browser);
      browser.open(server.page(), 1280, 812, true);
      assertOnlyTheNameIsBroken(browser);

      cluster.kill(2);
      cluster.kill(3);

      awaitText(browser, "verdict", "The cluster does not answer");
      assertThat(browser.textOf("#reasons"))
          .startsWith("No quorum: 2 of 3 unreachable. Start node 2 (memory:2)");
      assertThat(browser.textOf("#events")).contains("node 2 disconnected");
    }
  }

  @Test
  void showsTheMigrationsThatAreNotPast(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (Total.Cluster cluster = Total.cluster(1);
        OperationsServer server =
            OperationsServer.start(cluster.node(1), OperationsOptions.onPort(0));
        Browser browser = Browser.start(profile)) {
      var old = MigrationProgress.of(1, "old", 5, 0).withFinishedSlot(1).withDeclared(false);
      var next = MigrationProgress.of(2, "<b>jobs</b>", 0, 2000);
      StateStatistics state = StateStatistics.empty().withMigrations(List.of(old, next));
      var migrations =
          new MigrationReport(NodeHandle.of(cluster.node(1)).details().withStatistics(state))
              .json();
      String status =
          Json.of(
              Map.of(
                  "state",
                  StateReport.json(state, RequestReportTest.times()),
                  "migrations",
                  migrations));
      browser.open(server.page(), 1280, 812, true);
      awaitText(browser, "verdict", "Ready");

      String shown = browser.evaluate("(tables(" + status + "), byId('tables').innerText)");

      assertThat(shown.replaceAll("\\s+", " "))
          .contains("<b>jobs</b> 2 waiting 0 2,000 begins when the cluster uses command version 2")
          .containsPattern("T12 apply 100 15% 12.ms 12.ms 0.500.ms T11 apply 100 14% 11.ms 11.ms –")
          .doesNotContain("old");
    }
  }

  @Test
  void saysWhyMembersAreNotConnected(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (MisconfiguredCluster cluster = new MisconfiguredCluster();
        OperationsServer server =
            OperationsServer.start(cluster.node(), OperationsOptions.onPort(0));
        Browser browser = Browser.start(profile)) {
      browser.open(server.page(), 375, 812, true);

      await()
          .atMost(MAX_WAIT)
          .untilAsserted(
              () -> {
                assertThat(browser.textOf("#reasons")).contains("belongs to cluster 'store'");
                assertThat(browser.textOf("#members"))
                    .contains("refused", "unreachable\nConnection refused");
              });
      assertThat(browser.evaluate("`${document.documentElement.scrollWidth}`")).isEqualTo("375");
    }
  }

  @Test
  void leadsFromAHostToItsGroups(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (MemoryHost host = new MemoryHost().start("orders", "x".repeat(59));
        OperationsServer server = host.serve(OperationsOptions.onPort(0));
        Browser browser = Browser.start(profile)) {
      host.fail("orders");
      host.start("stock", 20_003, "20003=memory:3");
      host.group("stock").whenReady().join();
      browser.open(server.page(), 375, 812, true);

      awaitText(browser, "verdict", "Ready, but needs attention");
      assertThat(browser.textOf("#groups")).startsWith("orders");
      assertSaysWhyOnce(browser);
      assertThat(
              browser.evaluate("`${document.querySelector('#groups a').getClientRects().length}`"))
          .isEqualTo("1");
      assertThat(browser.textOf("#groups")).contains("host 3");
      assertThat(browser.evaluate("`${document.documentElement.scrollWidth}`")).isEqualTo("375");
      String link = browser.evaluate("document.querySelector('#groups a').href");
      browser.open(URI.create(link), 375, 812, true);
      awaitText(browser, "cluster", "cluster shop.orders");
      assertThat(browser.textOf("#node")).isEqualTo("Group orders on host 1");
      assertSaysWhyOnce(browser);
      assertThat(browser.evaluate("document.querySelector('#back:not([hidden]) a').href"))
          .isEqualTo(server.page().toString());
    }
  }

  @Test
  void aHostSaysWhatToDoAboutADeadMember(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (Total.Cluster cluster = Total.cluster(3);
        MemoryHost host = new MemoryHost();
        OperationsServer server = host.serve(OperationsOptions.onPort(0));
        Browser browser = Browser.start(profile)) {
      host.add(HostView.MAIN, cluster.node(1));
      browser.open(server.page(), 1100, 760, false);
      awaitText(browser, "verdict", "Ready");
      assertThat(browser.textOf("#advice")).isEmpty();

      cluster.kill(3);

      browser.awaitText("#reasons", "Node 3 is unreachable");
      browser.awaitText("#advice", "Start host 3 (memory:3), or restore the connection.");
      browser.screenshot("dead-member");
      cluster.kill(2);
      browser.awaitText("#advice", "only while a majority of its voters");
    }
  }

  /** The connections in memory never time out, so only the missing messages can tell. */
  @Test
  void aFollowerShowsAFrozenMemberAsSilent(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (Total.Cluster cluster = Total.cluster(3);
        OperationsServer server =
            OperationsServer.start(cluster.node(1), OperationsOptions.onPort(0));
        Browser browser = Browser.start(profile)) {
      browser.open(server.page(), 1100, 760, false);
      awaitText(browser, "verdict", "Ready");
      cluster.elect(2);
      NodeId frozen = NodeId.of(3);

      cluster.network().loseIf(it -> it.from().equals(frozen) || it.to().equals(frozen));

      browser.awaitText(
          "#reasons", "Node 3 is silent: its connection is open, but it sends nothing");
      assertThat(browser.textOf("#members tr:last-child .down")).isEqualTo("silent");
      assertThat(browser.textOf("#quorum")).isEqualTo("3 voters, 1 silent");
      assertThat(browser.textOf("#advice")).startsWith("Look at node 3 (memory:3)");
      browser.screenshot("frozen-member");
      cluster.network().loseIf(it -> false);
      awaitText(browser, "verdict", "Ready");
    }
  }

  @Test
  void asksToSignInWhenThePasswordHasChanged(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (Total.Cluster cluster = Total.cluster(1);
        Browser browser = Browser.start(profile)) {
      int port;
      try (var first = OperationsServer.start(cluster.node(1), protectedBy("first-password", 0))) {
        port = first.page().getPort();
        browser.open(withCredentials(first, "first-password", ""), 1100, 760, false);
        awaitText(browser, "verdict", "Ready");
      }
      try (var next =
          OperationsServer.start(cluster.node(1), protectedBy("other-password", port))) {
        awaitText(browser, "verdict", "Please sign in");
        assertThat(browser.textOf("#sign-in:not([hidden])")).isEqualTo("Sign in");
        browser.screenshot("sign-in");

        browser.open(withCredentials(next, "other-password", ""), 1100, 760, false);
        awaitText(browser, "verdict", "Ready");
      }
      awaitText(browser, "verdict", "This node does not respond");
    }
  }

  static OperationsOptions protectedBy(String password, int port) {
    return new OperationsOptions(OperationsOptions.onPort(port).listen(), Optional.of(password));
  }

  static URI withCredentials(OperationsServer server, String password, String page) {
    return URI.create(server.page().toString().replace("//", "//ann:" + password + "@") + page);
  }

  @Test
  void keepsTheFocusWhileTheGroupsAndTheTablesChange(@TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    try (MemoryHost host = new MemoryHost().start("orders", "stock");
        OperationsServer server = host.serve(OperationsOptions.onPort(0));
        Browser browser = Browser.start(profile)) {
      AtomicReference<String> cell = new AtomicReference<>("before");
      List<String> columns = IntStream.range(0, 30).mapToObj(it -> "column" + it).toList();
      server.addTable("Wide", columns, () -> List.of(Collections.nCopies(30, cell.get())));
      browser.open(server.page(), 1100, 760, false);
      browser.awaitText("#tables", "before");

      browser.evaluate("document.querySelector('#groups a[href*=orders]').focus()");
      host.fail("stock");
      browser.awaitText("#groups", "stopped");
      assertThat(browser.evaluate("document.activeElement.innerText")).isEqualTo("orders");

      browser.evaluate("document.querySelector('#tables section').focus()");
      cell.set("after");
      browser.awaitText("#tables", "after");
      assertThat(browser.evaluate("document.activeElement.tagName")).isEqualTo("SECTION");
    }
  }

  private static void assertSaysWhyOnce(Browser browser) {
    assertThat(browser.evaluate("document.body.innerText")).containsOnlyOnce("<b>negative</b>");
    assertThat(browser.evaluate("document.querySelector('#reasons code').innerText"))
        .matches("\\S*skip-commands=\\S+");
  }

  private static void assertOnlyTheNameIsBroken(Browser browser) {
    await()
        .atMost(MAX_WAIT)
        .untilAsserted(
            () ->
                assertThat(browser.evaluate(BROKEN_CELLS))
                    .isEqualTo("true,false,false,false,false"));
  }

  private static void awaitText(Browser browser, String id, String text) {
    await().atMost(MAX_WAIT).until(() -> browser.textOf("#" + id).equals(text));
  }
}
