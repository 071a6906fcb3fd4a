package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.text.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The browser for tables in a real Chromium. Skipped on a machine without one. With {@code
 * -Dscreenshots=DIRECTORY} it saves what it sees, also the picture of docs/operate/data.md.
 */
@Tag("full")
class TablesPageTest {
  private static final String SCRIPT = "<script>document.title='run'</script><img src=x>";

  private static Replica<State, String, Long> replica;
  private static OperationsServer server;
  private static Browser browser;

  enum Status {
    WAITING,
    DONE,
    FAILED
  }

  record Job(String tenant, Status status, String task, int attempts, Instant submitted) {}

  record Standing(String tenant, Status status) {}

  record Note(
      String text, String longText, List<String> tags, Map<String, Long> counts, long large) {}

  record State(
      Table<Long, Job> jobs,
      Deadlines<Long> retries,
      Table<String, Note> notes,
      Table<Long, String> mails,
      Cell<Long> limit,
      Table<Long, String> many) {}

  static final class Jobs extends TableMachine<State, String, Long> {
    Jobs() {
      declareIndex(
          State::jobs,
          Index.of("standing", Standing.class, (Job it) -> new Standing(it.tenant(), it.status())));
      onDue(State::retries, (id, at) -> {});
    }

    @Override
    public Long apply(String command, Moment at) {
      List<String> tasks = List.of("send the invoices", "resize the images", "export the orders");
      for (int id = 1; id <= 60; id++) {
        Status status = id % 7 == 3 ? Status.FAILED : id > 50 ? Status.WAITING : Status.DONE;
        Job job =
            new Job(
                id % 4 == 0 ? "north" : "acme",
                status,
                tasks.get(id % 3),
                status == Status.FAILED ? 5 : status == Status.DONE ? 1 : 0,
                Instant.parse("2030-05-17T14:00:00Z").plusSeconds(37L * id));
        state().jobs().put((long) id, job);
      }
      state().retries().schedule(17L, 4_102_444_800_000L);
      Map<String, Long> counts = new LinkedHashMap<>(Map.of("__proto__", 1L));
      String wide = "wide".repeat(500) + "\nend\u202e\u2060\u00ad\udb40\udc41";
      state().notes().put(SCRIPT, new Note(SCRIPT, wide, List.of(SCRIPT), counts, Long.MAX_VALUE));
      state().notes().put("plain", new Note("", "a", List.of(), Map.of(), 1));
      state().limit().set(5L);
      for (long id = 0; id < 1200; id++) {
        state().many().put(id, "é" + id);
      }
      return 0L;
    }
  }

  @BeforeAll
  static void start(@TempDir Path data, @TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    replica =
        Replica.start(
            new Jobs(),
            Settings.of(Map.of("development", true, "data", data, "segment-bytes", "1m")));
    replica.propose("fill", Duration.ofMinutes(1)).join();
    server = HostOperations.start(replica.host(), OperationsOptions.onPort(0));
    server.showRows();
    browser = Browser.start(profile);
  }

  @AfterAll
  @SuppressWarnings("try")
  static void stop() {
    try (var member = replica;
        var port = server;
        var chromium = browser) {
      // Each of them is null if the start has ended before it.
    }
  }

  private static void open(String page, int width, boolean isDark) {
    browser.openAnew(server.page().resolve(page), width, 760, isDark);
  }

  private static void search(String key, String prefix) {
    browser.evaluate("byId('key').value = " + Json.of(key));
    browser.evaluate("byId('prefix').value = " + Json.of(prefix));
    browser.click("#search button");
  }

  private static String keys() {
    return browser.evaluate(
        "[...document.querySelectorAll('#rows button')].map(it => it.innerText).join()");
  }

  @Test
  void leadsFromTheStatusToTheTablesAndPagesThroughOne() throws Exception {
    open("", 1100, false);
    browser.awaitText("#browse:not([hidden])", "Browse the tables");
    browser.screenshot("status");
    browser.click("#browse");

    browser.awaitText("#position", "Rows 1 to 25");
    assertThat(browser.textOf("#columns"))
        .isEqualTo("key\ttenant\tstatus\ttask\tattempts\tsubmitted");
    browser.click("#next");
    browser.awaitText("#position", "Rows 26 to 50");
    browser.click("#next");
    browser.awaitText("#position", "Rows 51 to 60 of 60");
    assertThat(browser.textOf("#next[aria-disabled=true]")).isEqualTo("Next");
    browser.click("#previous");
    browser.awaitText("#position", "Rows 26 to 50");
    assertThat(keys()).startsWith("26,27,");
    browser.click("#reverse");
    browser.awaitText("#position", "Rows 1 to 25");
    assertThat(keys()).startsWith("60,59,");
  }

  @Test
  void goesToAKeyAndOpensItsRow() throws Exception {
    open("groups/main/tables.html", 1100, true);
    browser.awaitText("#position", "Rows 1 to 25");

    search("17", "");
    browser.awaitText("#row[open]", "jobs 17");
    assertThat(browser.textOf("#parts")).contains("status\nFAILED", "attempts\n5");
    browser.screenshot("row");
    browser.click("#close");
    search("0", "");
    browser.awaitText("#message", "No row has this key");
    search("seventeen", "");
    browser.awaitText("#message", "a key of jobs is a whole number");
    assertThat(keys()).isEmpty();
  }

  @Test
  void findsRowsThroughAnIndex() throws Exception {
    open("tables.html", 1100, false);
    browser.awaitText("#sources .index", "standing");
    browser.click("#sources .index");
    browser.awaitText("#title", "jobs by standing");

    search("", "[\"acme\",\"FAILED\"]");

    browser.awaitText("#position", "Rows 1 to 7 of 7");
    assertThat(keys()).isEqualTo("3,10,17,31,38,45,59");
    browser.screenshot("tables-page");
  }

  @Test
  void showsTextsAsTextAndKeepsWideRowsOnThePage() throws Exception {
    for (int width : List.of(1100, 375)) {
      open("tables.html#table=notes", width, false);
      browser.awaitText("#rows", SCRIPT);
      assertThat(
              browser.evaluate(
                  "`${document.documentElement.scrollWidth <= innerWidth} ${innerWidth}`"))
          .isEqualTo("true " + width);
      browser.screenshot("wide-" + width);
      browser.click("#rows button");

      assertThat(browser.textOf("#parts"))
          .contains(
              SCRIPT,
              "wide".repeat(500) + "\nend\\u202e\\u2060\\u00ad\\udb40\\udc41",
              "__proto__",
              "" + Long.MAX_VALUE);
      assertThat(browser.evaluate("`${byId('row').scrollWidth <= byId('row').clientWidth}`"))
          .isEqualTo("true");
      assertThat(browser.evaluate("`${document.querySelectorAll('body script, img').length}`"))
          .isEqualTo("0");
      browser.screenshot("wide-row-" + width);
    }
  }

  @Test
  void downloadsAllPagesOfTheSelection(@TempDir Path downloads) throws Exception {
    browser.saveDownloadsIn(downloads);
    open("tables.html#table=many", 1100, false);
    browser.awaitText("#position", "of 1,200");
    search("100", "");
    browser.awaitText("#row[open]", "many 100");
    browser.click("#close");
    browser.click("#next");
    browser.awaitText("#position", "Rows 26 to 50");

    browser.click("#download");

    Path file = downloads.resolve("many.csv");
    await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(file) && Files.size(file) > 0);
    assertThat(Files.readAllLines(file))
        .hasSize(1101)
        .startsWith("\uFEFFkey,value", "100,é100")
        .endsWith("1199,é1199");
    browser.awaitText("#message", "many.csv has 1,100 rows, from this key to the end.");
  }

  @Test
  void showsAnEmptyTableTimersAndACell() throws Exception {
    open("tables.html#table=mails", 1100, false);
    browser.awaitText("#message", "mails has no rows.");
    browser.screenshot("empty");
    browser.click("a[href$=retries]");
    browser.awaitText("#rows", "2100-01-01T00:00:00Z");
    browser.click("a[href$=limit]");
    browser.awaitText("#rows", "Open\t5");
  }
}
