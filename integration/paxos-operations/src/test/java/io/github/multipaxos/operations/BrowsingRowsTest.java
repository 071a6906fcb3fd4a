package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Support staff search, page and download in a real Chromium, and are never misled about the rows.
 * Skipped on a machine without one.
 */
@Tag("full")
class BrowsingRowsTest {
  private static final String PERSIAN = "می\u200cخواهم";
  private static final String FAMILY = "👨\u200d👩\u200d👧";
  private static final List<String> ODD_KEYS =
      List.of(
          PERSIAN,
          FAMILY,
          "a\r\nb",
          "ad\u200cmin",
          "",
          " a  b\u00a0",
          "\"q\"",
          "[\"x\"]",
          "t\tab",
          "x\udb40\udc41");

  private static Replica<State, String, Long> replica;
  private static OperationsServer server;
  private static Browser browser;

  record Order(String customer, int cents) {}

  record Line(String item, long id) {}

  record Price(BigDecimal net, BigDecimal tax) {}

  @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
  record Invoice(
      Optional<String> note,
      Price price,
      List<BigDecimal> parts,
      byte[] seal,
      List<byte[]> scans) {}

  /** Cannot be decoded while a test says so. */
  record Brittle(int number) {
    static volatile boolean isBroken;

    Brittle {
      if (isBroken) {
        throw new IllegalArgumentException("broken");
      }
    }
  }

  record State(
      Table<Long, Order> orders,
      Table<Long, Long> busy,
      Table<String, String> texts,
      Table<Line, String> lines,
      Table<Long, Invoice> invoices,
      Table<Integer, Brittle> brittle,
      Table<Long, Integer> tickets,
      Tokens ids) {}

  static final class Shop extends TableMachine<State, String, Long> {
    Shop() {
      declareIndex(State::orders, Index.of("customer", String.class, Order::customer));
    }

    @Override
    public Long apply(String command, Moment at) {
      switch (command) {
        case "insert" -> LongStream.range(1, 10).forEach(id -> state().busy().put(id, 0L));
        case "delete" -> LongStream.range(0, 200).forEach(id -> state().busy().remove(id));
        default -> fill(at);
      }
      return 0L;
    }

    private void fill(Moment at) {
      for (int id = 1; id <= 90; id++) {
        state().orders().put((long) id, new Order(List.of("ann", "anna", "bob").get(id % 3), id));
        state().brittle().put(id, new Brittle(id));
      }
      for (int i = 0; i < 200; i++) {
        state().tickets().put(state().ids().next(at), i);
      }
      LongStream.range(0, 35).forEach(it -> state().busy().put(10 * it, 0L));
      for (int i = 0; i < ODD_KEYS.size(); i++) {
        state().texts().put(ODD_KEYS.get(i), "row " + i + ": " + PERSIAN + "\r\n" + FAMILY);
        state().lines().put(new Line(ODD_KEYS.get(i), Long.MAX_VALUE - i), "line " + i);
      }
      byte[] seal = {1, 2, 3};
      Price price = new Price(new BigDecimal("-2.50"), new BigDecimal("0.00000000"));
      for (long id = 1; id <= 26; id++) {
        Optional<String> note = Optional.ofNullable(id == 26 ? "late" : null);
        List<BigDecimal> parts = List.of(price.net(), price.tax());
        state().invoices().put(id, new Invoice(note, price, parts, seal, List.of(seal)));
      }
    }
  }

  @BeforeAll
  static void start(@TempDir Path data, @TempDir Path profile) throws Exception {
    Assumptions.assumeTrue(Browser.program().isPresent(), "no Chromium in the PATH");
    replica =
        Replica.start(
            new Shop(),
            Settings.of(Map.of("development", true, "data", data, "segment-bytes", "1m")));
    write("fill");
    server = serve(OperationsOptions.onPort(0));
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

  private static OperationsServer serve(OperationsOptions options) throws IOException {
    OperationsServer started = HostOperations.start(replica.host(), options);
    started.showRows();
    return started;
  }

  private static void write(String command) {
    replica.propose(command, Duration.ofMinutes(1)).join();
  }

  private static void open(String fragment, int width, int height) {
    browser.openAnew(server.page().resolve("tables.html#" + fragment), width, height, false);
  }

  private static void openTable(String fragment) {
    open("table=" + fragment, 1100, 760);
    browser.awaitText("#position", "Rows 1 to ");
  }

  private static void type(String field, String text) {
    browser.evaluate("byId('" + field + "').value = " + Json.of(text));
  }

  private static void goTo(String key) {
    type("key", key);
    browser.click("#search button");
  }

  private static List<String> keys() {
    String all = "[...document.querySelectorAll('#rows button')].map(it => it.innerText)";
    return browser.evaluate(all + ".join('\\n')").lines().toList();
  }

  private static void press(String button, String position) {
    browser.pressEnterOn(button);
    browser.awaitText("#position", position);
  }

  /** Returns the lines of the file after its header. */
  private static List<String> download(Path directory, String table) throws IOException {
    Path file = directory.resolve(table + ".csv");
    browser.saveDownloadsIn(directory);
    browser.pressEnterOn("#download");
    await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(file) && Files.size(file) > 0);
    List<String> lines = Files.readAllLines(file);
    Files.delete(file);
    return lines.subList(1, lines.size());
  }

  private static String focus() {
    return browser.evaluate("document.activeElement.id || document.activeElement.hash || 'lost'");
  }

  /** Asserts that an element is on the screen, and that nothing covers it. */
  private static void assertInView(String selector) {
    String check =
        """
        (it => {
          const { left, top, bottom } = it.getBoundingClientRect();
          return `${[top + 2, bottom - 2].every(y => it.contains(document.elementFromPoint(left + 2, y)))}`;
        })(document.querySelector(%s))
        """;
    assertThat(browser.evaluate(check.replace("%s", Json.of(selector))))
        .as(selector)
        .isEqualTo("true");
  }

  @Test
  void aValueOfAnIndexGivesOnlyItsRowsUnlessMoreAreAskedFor(@TempDir Path files) throws Exception {
    openTable("orders&index=customer");

    goTo("ann");

    browser.awaitText("#position", "Rows 1 to 25 of 30");
    assertThat(download(files, "orders")).hasSize(30).allMatch(it -> it.contains(",ann,"));
    browser.screenshot("one-customer");
    goTo("an");
    browser.awaitText("#message", "No row has this value.");
    type("key", "anna");
    browser.click("#onwards");
    browser.awaitText("#position", "Rows 1 to 25 of 60");
    assertThat(browser.textOf("#message")).contains("its download", "the values after it too");
    assertThat(download(files, "orders")).hasSize(60);
    browser.awaitText("#message", "orders.csv has 60 rows, from this value to the end.");
  }

  @Test
  void aDownloadTakesThePrefixThatWasOnlyTyped(@TempDir Path files) throws Exception {
    openTable("orders&index=customer");

    type("prefix", "bo");

    assertThat(download(files, "orders")).hasSize(30).allMatch(it -> it.contains(",bob,"));
    assertThat(browser.textOf("#position")).isEqualTo("Rows 1 to 25 of 30");
  }

  @Test
  void pagingSkipsNoRowWhileTheTableIsWritten() {
    openTable("busy");
    press("#next", "Rows 26 to 35 of 35");
    assertThat(keys()).startsWith("250");

    write("insert");

    press("#previous", "Rows 10 to 34 of 44");
    assertThat(keys()).startsWith("9", "10").endsWith("240");
    press("#previous", "Rows 1 to 25 of 44");
    assertThat(keys()).startsWith("0", "1").endsWith("150");

    write("delete");

    press("#next", "Rows 1 to 15 of 15");
    assertThat(keys()).startsWith("200").endsWith("340");
    assertThat(browser.textOf("#previous[aria-disabled=true]")).isNotEmpty();
  }

  @Test
  void pagesBackThroughEqualValuesOfAnIndexInBothDirections() {
    openTable("orders&index=customer");
    for (String first : List.of("78", "14")) {
      press("#next", "Rows 26 to 50 of 90");
      List<String> second = keys();
      press("#next", "Rows 51 to 75 of 90");
      press("#previous", "Rows 26 to 50 of 90");
      assertThat(keys()).startsWith(first).isEqualTo(second);
      browser.click("#reverse");
      browser.awaitText("#position", "Rows 1 to 25 of 90");
    }
  }

  @Test
  void idsOfSixteenDigitsAreTextsForASpreadsheet(@TempDir Path files) throws Exception {
    openTable("tickets");
    String first = keys().getFirst();

    assertThat(download(files, "tickets"))
        .hasSize(200)
        .startsWith("\"=\"\"" + first + "\"\"\",0")
        .allMatch(it -> it.matches("\"=\"\"\\d{16}\"\"\",\\d+"));
  }

  @Test
  void textsAreReadableAndEachShownKeyFindsItsRow() throws Exception {
    openTable("texts");
    assertThat(keys()).contains(PERSIAN, FAMILY, "\"a\\r\\nb\"", "\"ad\\u200cmin\"");
    assertThat(browser.textOf("#rows")).contains("row 0: " + PERSIAN + "↵" + FAMILY);
    browser.screenshot("texts");

    for (String table : List.of("texts", "lines")) {
      openTable(table);
      List<String> shown = keys();
      assertThat(shown).hasSameSizeAs(ODD_KEYS);
      for (String key : shown) {
        goTo(key);
        browser.awaitText("#row[open] bdi", key);
        browser.click("#close");
      }
    }
    openTable("texts");
    goTo(PERSIAN);
    browser.awaitText("#row[open] #parts", "row 0: " + PERSIAN + "\n" + FAMILY);
    browser.click("summary");
    assertThat(browser.textOf("#json")).contains(PERSIAN, FAMILY);
    browser.screenshot("text-row");
  }

  @Test
  void aReloadAndTheHistoryKeepTheSearchAndThePage() {
    openTable("orders&index=customer");
    type("prefix", "ann");
    press("#prefix", "Rows 1 to 25 of 60");
    press("#next", "Rows 26 to 50 of 60");
    List<String> second = keys();

    browser.reload();

    browser.awaitText("#position", "Rows 26 to 50 of 60");
    assertThat(keys()).isEqualTo(second);
    assertThat(browser.evaluate("location.href")).doesNotContain("ann");
    press("a[href$=tickets]", "of 200");
    browser.evaluate("history.back()");
    browser.awaitText("#position", "Rows 26 to 50 of 60");
    assertThat(browser.evaluate("byId('prefix').value")).isEqualTo("ann");
    browser.evaluate("history.back()");
    browser.awaitText("#position", "Rows 1 to 25 of 60");
    browser.evaluate("history.back()");
    browser.awaitText("#position", "Rows 1 to 25 of 90");
    assertThat(browser.evaluate("byId('prefix').value")).isEmpty();
  }

  @Test
  void theMessageOfAFailedDownloadAndTheFirstRowOfAPageAreInView() throws Exception {
    for (int width : List.of(1100, 375)) {
      open("table=brittle", width, 600);
      browser.awaitText("#position", "Rows 1 to 25");
      browser.evaluate("scrollTo(0, document.body.scrollHeight)");
      Brittle.isBroken = true;
      try {
        browser.pressEnterOn("#download");
        browser.awaitText("#message", "Nothing was saved.");
        assertInView("#message");
        assertThat(browser.textOf("#message")).doesNotContain("format");
        browser.screenshot("failed-download-" + width);

        press("#next", "Rows 26 to 50");

        assertInView("#rows tr");
        assertThat(browser.textOf("#message")).contains("shown as they are stored");
        assertThat(browser.textOf("#rows tr")).isEqualTo("26\t{\"number\":26}");
        browser.screenshot("next-" + width);
      } finally {
        Brittle.isBroken = false;
      }
    }
  }

  @Test
  void theFocusStaysWhereTheKeyboardHasPutIt(@TempDir Path files) throws Exception {
    openTable("orders");

    press("a[href$=invoices]", "Rows 1 to 25 of 26");
    assertThat(focus()).isEqualTo("#table=invoices");
    press("#next", "Rows 26 to 26 of 26");
    assertThat(download(files, "invoices")).hasSize(26);
    assertThat(focus()).isEqualTo("download");
    press("#previous", "Rows 1 to 25 of 26");
    assertThat(browser.textOf("#previous:focus:enabled[aria-disabled=true]")).isNotEmpty();
    press("#next", "Rows 26 to 26 of 26");
    assertThat(browser.textOf("#next:focus:enabled[aria-disabled=true]")).isNotEmpty();
    browser.pressEnterOn("#rows button");
    browser.awaitText("#row[open]", "invoices 26");
    browser.pressEnterOn("#close");
    assertThat(browser.textOf("#rows :focus")).isEqualTo("26");
  }

  @Test
  void valuesHaveThePlainFormAndTheColumnsOfTheDownload(@TempDir Path files) throws Exception {
    String columns = "key\tnote\tprice.net\tprice.tax\tparts\tseal\tscans";
    String rest = "\t-2.50\t0.00000000\t[-2.50,0.00000000]\tAQID\t[\"AQID\"]";
    openTable("invoices");

    assertThat(browser.textOf("#columns")).isEqualTo(columns);
    assertThat(browser.textOf("#rows tr")).isEqualTo("1\tnone" + rest);
    browser.screenshot("invoices");
    press("#next", "Rows 26 to 26");
    assertThat(browser.textOf("#columns")).isEqualTo(columns);
    assertThat(browser.textOf("#rows tr")).isEqualTo("26\tlate" + rest);
    assertThat(download(files, "invoices").getFirst())
        .isEqualTo("1,,-2.50,0.00000000,\"[-2.50,0.00000000]\",AQID,\"[\"\"AQID\"\"]\"");
  }

  @Test
  void anUnknownTableOrIndexHasAMessageAndNoRows() throws Exception {
    open("table=%3Cb%3Eodrers", 1100, 760);
    browser.awaitText("#message", "The state has no table “<b>odrers”. Choose one from the list.");
    assertThat(keys()).isEmpty();
    browser.screenshot("unknown-table");

    open("table=orders&index=city", 1100, 760);
    browser.awaitText("#message", "orders has no index “city”.");
    assertThat(keys()).isEmpty();
    press("a[href$=orders]", "Rows 1 to 25 of 90");
  }

  @Test
  void errorsSpeakOfThePageAndNotOfTheCommandLine() throws Exception {
    openTable("lines");
    goTo("{item");
    browser.awaitText("#message", "This is not valid JSON; a key of lines is");
    openTable("orders");
    goTo("x");
    browser.awaitText("#message", "The text in “Go to” has another form");

    try (MemoryHost host = new MemoryHost().start("orders");
        OperationsServer withoutMain = host.serve(OperationsOptions.onPort(0))) {
      withoutMain.showRows();
      browser.open(withoutMain.page().resolve("tables.html"), 1100, 760, false);
      browser.awaitText("#message", "This host has no main group");
      assertThat(browser.textOf("#message")).doesNotContain("--");
    }
  }

  @Test
  void asksToSignInWhenThePasswordHasChanged() throws Exception {
    int port;
    try (OperationsServer first = serve(StatusPageTest.protectedBy("first-password", 0))) {
      port = first.page().getPort();
      browser.open(
          StatusPageTest.withCredentials(first, "first-password", "tables.html"), 1100, 760, false);
      browser.awaitText("#position", "Rows 1 to 25");
      press("#next", "Rows 26 to 50");
    }
    browser.pressEnterOn("#next");
    browser.awaitText("#message", "This member does not respond.");
    assertThat(focus()).isEqualTo("next");

    try (var _ = serve(StatusPageTest.protectedBy("other-password", port))) {
      browser.pressEnterOn("#next");
      browser.awaitText("#message", "Please sign in.");
      assertThat(browser.textOf("#sign-in:not([hidden])")).isEqualTo("Sign in");
    }
  }
}
