package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code paxos tables}, {@code get} and {@code scan} read a running member (rule SV13). */
class RowsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int JOBS = 2500;
  private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174abc");

  enum Status {
    READY,
    @StoredName("DEAD")
    FAILED
  }

  record Job(@StoredName("customer") String tenant, Status status) {}

  record Standing(String tenant, Status status) {}

  record OfTenant(@StoredName("customer") String tenant, long id) {}

  record Scalars(
      UUID id,
      Status status,
      LocalDate day,
      Instant at,
      LocalDateTime local,
      YearMonth month,
      BigDecimal price,
      boolean open,
      int small) {}

  record User(String card, String note) {
    User {
      card = "****" + card.substring(card.length() - 4);
    }
  }

  record State(
      @StoredName("tasks") Table<Long, Job> jobs,
      Table<OfTenant, Job> byTenant,
      Table<String, User> users,
      Table<UUID, Long> ids,
      Table<Scalars, String> scalars,
      Table<Integer, String> large,
      Table<Long, Long> empty,
      Deadlines<Long> retries,
      Cell<Job> last,
      Tokens tokens) {}

  static final class Jobs extends TableMachine<State, String, Long> {
    static final Index<Job, Standing> STANDING =
        Index.of("standing", Standing.class, it -> new Standing(it.tenant(), it.status()));
    static final Index<Job, String> TENANT = Index.of("tenant", String.class, Job::tenant);

    Jobs() {
      declareIndex(State::byTenant, STANDING);
      declareIndex(State::jobs, TENANT);
      onDue(State::retries, (id, at) -> {});
    }

    @Override
    public Long apply(String command, Moment at) {
      State state = state();
      if (!command.equals("fill")) {
        state.users().put(command, new User("1234", ""));
        return 0L;
      }
      for (long id = 1; id <= JOBS; id++) {
        Job job = jobOf(id);
        state.jobs().put(id, job);
        state.byTenant().put(new OfTenant(job.tenant(), id), job);
      }
      state.jobs().put(Long.MIN_VALUE, new Job("other", Status.READY));
      for (String name : List.of("ann", "anna", "bob", "17", "a/b c+d&é", "\"x\"", "", "[1] a")) {
        state.users().put(name, new User("4111111111111234", "\u001b[2J" + "n".repeat(60)));
      }
      for (int id = 0; id < 5; id++) {
        state.large().put(id, "x".repeat(100_000));
      }
      state.ids().put(ID, 1L);
      state
          .scalars()
          .put(
              new Scalars(
                  ID,
                  Status.FAILED,
                  LocalDate.of(2030, 5, 17),
                  Instant.parse("2030-05-17T14:00:00Z"),
                  LocalDateTime.of(2030, 5, 17, 0, 0),
                  YearMonth.of(2030, 5),
                  new BigDecimal("1.5"),
                  true,
                  -3),
              "found");
      state.retries().schedule(17L, 4_102_444_800_000L);
      state.last().set(jobOf(1));
      return state.tokens().next(at);
    }
  }

  private static Job jobOf(long id) {
    return new Job(id % 5 == 0 ? "acme2" : "acme", id % 3 == 0 ? Status.FAILED : Status.READY);
  }

  private static final class Member extends RowMember<String, Long> {
    Member(Path data, Map<String, Object> more) throws IOException {
      super(new Jobs(), data, more);
    }
  }

  private static List<Long> idsOf(List<String> rows) {
    return rows.stream()
        .map(it -> Long.valueOf(it.replaceAll(".*'(?:key|id)':(\\d+).*", "$1")))
        .toList();
  }

  @Nested
  class InTheHeap extends Reads {
    InTheHeap() {
      super("heap");
    }
  }

  @Nested
  class OnDisk extends Reads {
    OnDisk() {
      super("disk");
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Reads {
    private final String store;
    private Member member;
    private Path directory;

    Reads(String store) {
      this.store = store;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
      this.directory = directory;
      member =
          new Member(directory.resolve("data"), Map.of("development", true, "tables.store", store));
      member.replica.propose("fill", MINUTE).join();
    }

    @AfterAll
    void stop() {
      member.close();
    }

    @Test
    void listsTheComponentsWithTheirTypesAndSizes() {
      assertThat(String.join("\n", member.paxos("tables")).replaceAll(" +", " "))
          .containsPattern("jobs table 2,501 [0-9,]{5,} Long -> Job\\(String tenant, Status status")
          .containsPattern(
              "\n standing index 2,500 [0-9,]+ Standing\\(String tenant, Status status")
          .contains("OfTenant(String tenant, Long id)", "retries timers 1", "last cell 1")
          .contains("empty table 0 0", "tokens tokens 1")
          .doesNotContain("paxos:", "tasks", "customer");
      assertThat(member.paxos("tables", "--json").get(0))
          .startsWith("{'tables':[{'name':'jobs','kind':'table','rows':2501,'bytes':");
    }

    @Test
    void goesBackFromTheFirstRowOfALaterPage() throws IOException {
      for (String scan : List.of("", "index=tenant&")) {
        String rows = "GET /tables/jobs/rows?" + scan;
        String first = member.http(rows + "limit=1");
        String second = member.http(rows + "limit=2&after=" + header("Paxos-Next", first));
        String back = "reverse&after=" + header("Paxos-Previous", second);

        assertThat(first).doesNotContain("Paxos-Previous");
        assertThat(member.http(rows + back))
            .contains("Paxos-Count: 1\r")
            .endsWith(first.substring(first.indexOf("\r\n\r\n")));
        assertThat(member.http("GET /tables/jobs/count?" + scan + back)).contains("{\"count\":1}");
      }
    }

    private static String header(String name, String answer) {
      return answer.replaceAll("(?s).*" + name + ": (\\S+).*", "$1");
    }

    @Test
    void showsARowUnderItsPresentNames() {
      String job = "'value':{'tenant':'acme','status':'FAILED'}}";

      assertThat(member.paxos("get", "jobs", "18"))
          .containsExactly("{'table':'jobs','key':18," + job)
          .isEqualTo(member.paxos("get", "tasks", " 18"))
          .isEqualTo(member.paxos("get", "JOBS", "\"18\"", "--group", "main"));
      for (String key :
          List.of(
              "{\"tenant\":\"acme\",\"id\":18}",
              "{'ID': '18', 'customer': 'acme'}",
              "[\"acme\",18]")) {
        assertThat(member.paxos("get", "byTenant", key))
            .containsExactly("{'table':'byTenant','key':{'tenant':'acme','id':18}," + job);
      }
      assertThat(member.paxos("get", "last").get(0)).startsWith("{'table':'last','value':{'ten");
      assertThat(member.paxos("get", "tokens").get(0)).startsWith("{'table':'tokens','value':");
      assertThat(member.paxos("get", "retries", "17"))
          .containsExactly("{'table':'retries','key':17,'value':4102444800000}");
      assertThat(member.failure(1, "get", "jobs", "0")).contains("jobs has no such row");
      assertThat(member.failure(1, "get", "users", "an")).contains("users has no such row");
    }

    @Test
    void anExportKeepsItsNamesAndMapsThemToThePresentOnes() {
      Path backup = directory.resolve("jobs.backup");
      member.replica.node().backup(backup).join();

      List<String> export = member.paxos("export", backup.toString());

      assertThat(export.get(0))
          .endsWith(
              "'presentNames':{'Job':{'customer':'tenant'},'OfTenant':{'customer':'tenant'},"
                  + "'State':{'tasks':'jobs'},'Status':{'DEAD':'FAILED'}}}}");
      assertThat(export)
          .contains("{'table':'tasks','key':18,'value':{'status':'DEAD','customer':'acme'}}")
          .containsAll(member.paxos("scan", "ids"));
    }

    @Test
    void readsKeysAsAPersonTypesThem() {
      for (String id : List.of(ID.toString(), "{123E4567-E89B-12D3-A456-426614174ABC}")) {
        assertThat(member.paxos("get", "ids", id)).hasSize(1);
      }
      for (String name : List.of("17", "a/b c+d&é", "")) {
        assertThat(member.paxos("get", "users", name).get(0)).contains("'key':'" + name + "'");
      }
      assertThat(member.paxos("get", "users", "\"\\\"x\\\"\"").get(0)).contains("'\\'x\\''");
      assertThat(member.paxos("get", "jobs", "{\"$integer\":\"" + Long.MIN_VALUE + "\"}"))
          .isEqualTo(member.paxos("get", "jobs", "" + Long.MIN_VALUE));

      String row =
          member
              .paxos(
                  "get",
                  "scalars",
                  "['%s','failed','2030-05-17','2030-05-17 16:00+02:00','2030-05-17','2030-05',1.50,'TRUE',-3]"
                      .formatted(ID))
              .get(0);
      String printed = row.replaceAll(".*'key':(.*),'value'.*", "$1");
      assertThat(member.paxos("get", "scalars", printed)).containsExactly(row);
    }

    @Test
    void aWrongNameOrKeyGetsTheExpectedForm() {
      assertThat(member.failure(64, "get", "job", "1")).contains("jobs, byTenant, users");
      assertThat(member.failure(64, "get", "paxos:used", "1")).contains("no such table");
      assertThat(member.failure(64, "scan", "byTenant", "--index", "x"))
          .contains("it has standing");
      assertThat(member.failure(64, "scan", "users", "--index", "x")).contains("has no index");
      assertThat(member.failure(64, "get", "last", "1")).contains("give only its name");
      assertThat(member.failure(64, "get", "jobs")).contains("the key is missing");
      assertThat(member.failure(64, "get", "ids", "1-1-1-1-1")).contains("is a UUID such as");
      for (String key : List.of("ann", "1.5", "1e999999999", "[1]", "9".repeat(5000))) {
        assertThat(member.failure(64, "get", "jobs", key)).contains("of jobs is a whole number");
      }
      for (String key :
          List.of(
              "acme",
              "{tenant:acme,id:18}",
              "{'id':18}",
              "{'tenant':'acme','id':null}",
              "{'tenant':'acme','customer':'acme'}",
              "{'tenant':'acme','id':1,'id':2}",
              "['acme',18,1]",
              "['acme',18] x",
              "[".repeat(20_000))) {
        assertThat(member.failure(64, "get", "byTenant", key))
            .contains("{\"tenant\": <a text>, \"id\": <a whole number>}");
      }
      assertThat(member.failure(64, "scan", "byTenant", "--index=standing", "--prefix=['a','B']"))
          .contains("one of READY, FAILED");
      assertThat(member.failure(64, "scan", "byTenant", "--index=standing", "--prefix=acme,FAILED"))
          .contains("one component or several");
      assertThat(member.failure(64, "scan", "jobs", "--from=9", "--to=1")).contains("swap them");
    }

    @Test
    void scansInPagesInBothDirectionsAndBetweenBounds() {
      assertThat(idsOf(member.paxos("scan", "jobs", "--from", "1")))
          .isEqualTo(LongStream.rangeClosed(1, JOBS).boxed().toList());
      assertThat(idsOf(member.paxos("scan", "jobs", "--from=7", "--to=2400", "--reverse")))
          .isEqualTo(LongStream.range(7, 2400).map(it -> 2406 - it).boxed().toList());
      assertThat(member.paxos("scan", "jobs", "--limit", "1003")).hasSize(1003);
      assertThat(idsOf(member.paxos("scan", "byTenant", "--from=['acme',2498]", "--to=acme2")))
          .containsExactly(2498L, 2499L);
      assertThat(member.paxos("scan", "users", "--prefix", "ann")).hasSize(2);
      assertThat(member.paxos("scan", "users", "--prefix", "[\"ann\"]")).hasSize(1);
      assertThat(member.paxos("scan", "users", "--prefix", "[1]")).hasSize(1);
      assertThat(member.paxos("scan", "empty")).isEmpty();
      String day = "--prefix=['" + ID + "','FAILED','2030-05-17','2030-05-%d']";
      assertThat(member.paxos("scan", "scalars", day.formatted(17))).hasSize(1);
      assertThat(member.paxos("scan", "scalars", day.formatted(16))).isEmpty();
    }

    @Test
    void scansAndCountsThroughAnIndex() {
      List<Long> ready = new ArrayList<>();
      List<Long> failed = new ArrayList<>();
      LongStream.rangeClosed(1, JOBS)
          .filter(it -> it % 5 != 0)
          .forEach(it -> (it % 3 == 0 ? failed : ready).add(it));
      List<Long> all = Stream.concat(ready.stream(), failed.stream()).toList();
      String index = "--index=standing";

      assertThat(idsOf(member.paxos("scan", "byTenant", index, "--prefix=acme"))).isEqualTo(all);
      assertThat(idsOf(member.paxos("scan", "byTenant", index, "--to=acme2", "--reverse")))
          .isEqualTo(all.stream().sorted((a, b) -> all.indexOf(b) - all.indexOf(a)).toList());
      assertThat(member.paxos("scan", "byTenant", index, "--prefix=['acme','FAILED']", "--count"))
          .containsExactly("" + failed.size());
      assertThat(
              member.paxos("scan", "jobs", "--index=tasks.tenant", "--prefix=['acme']", "--count"))
          .containsExactly("" + all.size());
      assertThat(member.paxos("scan", "jobs", "--count", "--json"))
          .containsExactly("{'count':2501}");
      assertThat(member.paxos("scan", "jobs", "--count", "--from=2001")).containsExactly("500");
    }

    @Test
    void theCommandsOfTheManualRun() throws Exception {
      List<String> lines = new ArrayList<>();
      for (String page : List.of("operate/data.md", "reference/status-port.md")) {
        Pattern.compile("(?s)run by: RowsTest -->\\s*```sh(.*?)```")
            .matcher(Files.readString(Path.of("../../docs", page)))
            .results()
            .forEach(it -> lines.addAll(it.group(1).strip().lines().toList()));
      }

      assertThat(lines).hasSize(8);
      for (String line : lines) {
        String[] stages =
            line.replaceAll(" +#.*| > \\w+\\.csv", "")
                .replace("8081", "" + member.port)
                .split(" \\| ", 2);
        String program = stages[stages.length - 1];
        StringWriter out = new StringWriter();
        if (line.startsWith("paxos ")) {
          String[] words = stages[0].substring("paxos ".length()).replace("'", "").split(" ");
          assertThat(member.run(out, words)).as(line).isZero();
          assertThat(out.toString()).as(line).isNotBlank();
        }
        if (!program.startsWith("paxos ") && isInstalled(program.split(" ", 2)[0])) {
          Path input = Files.writeString(directory.resolve("input"), out.toString());
          Process shell =
              new ProcessBuilder("sh", "-c", program)
                  .redirectInput(input.toFile())
                  .redirectError(ProcessBuilder.Redirect.DISCARD)
                  .start();
          assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8).lines())
              .as(line)
              .isNotEmpty()
              .allMatch(it -> it.contains("\"acme"));
          assertThat(shell.waitFor()).isZero();
        }
      }
    }

    private static boolean isInstalled(String program) {
      return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
          .anyMatch(it -> Files.isExecutable(Path.of(it, program)));
    }

    @Test
    void aPageIsBoundedInRowsAndBytesAndACountCanGoOn() throws IOException {
      String first = member.http("GET /tables/byTenant/rows?index=standing&limit=1000000");
      String next = first.replaceAll("(?s).*Paxos-Next: (\\S+).*", "$1");
      long count = Long.parseLong(first.replaceAll("(?s).*Paxos-Count: (\\S+).*", "$1"));

      assertThat(count).isBetween(100L, 1000L);
      String rest = member.http("GET /tables/byTenant/count?index=standing&after=" + next);
      while (rest.contains("partialCount")) { // A slow disk ends a page early.
        count += Long.parseLong(rest.replaceAll("(?s).*Paxos-Count: (\\S+).*", "$1"));
        next = rest.replaceAll("(?s).*Paxos-Next: (\\S+).*", "$1");
        rest = member.http("GET /tables/byTenant/count?index=standing&after=" + next);
      }
      assertThat(rest).endsWith("{\"count\":" + (JOBS - count) + "}");
      assertThat(member.http("GET /tables/large/rows"))
          .contains("Paxos-Next")
          .hasSizeLessThan(310_000);
      assertThat(member.paxos("scan", "large")).hasSize(5);
      assertThat(member.http("GET /tables/ids/rows?limit=1")).doesNotContain("Paxos-Next");
    }

    @Test
    void aScanEndsWhenNobodyReadsItsOutput() throws IOException {
      Writer closed = Writer.nullWriter();
      closed.close();
      try (CapturedLog log = CapturedLog.begin()) {
        assertThat(member.run(closed, "scan", "jobs")).isEqualTo(66);
        assertThat(log.take()).filteredOn(it -> it.contains("shows rows")).hasSize(1);
      }
    }

    @Test
    void theLogNamesTheTableAndNoData() {
      try (CapturedLog log = CapturedLog.begin()) {
        member.paxos("get", "USERS", "anna");
        member.failure(64, "get", "anna", "anna");
        member.failure(64, "get", "jobs", "anna");

        assertThat(log.take())
            .noneMatch(it -> it.contains("anna"))
            .contains("INFO shows no rows status=400 client=127.0.0.1")
            .containsOnlyOnce(
                "INFO shows rows group=main table=users request=row client=127.0.0.1");
      }
    }

    @Test
    void aTerminalGetsATableThatNoTextControls() throws IOException {
      String text = "Accept: text/plain";

      assertThat(member.http("GET /tables/users/rows?prefix=ann", text))
          .endsWith(
              """
              key   card      note
              ann   ****1234  \\u001b[2J%1$s...
              anna  ****1234  \\u001b[2J%1$s...
              """
                  .formatted("n".repeat(41)));
      assertThat(member.http("GET /tables/users/row?key=bob", text))
          .endsWith("key   bob\ncard  ****1234\nnote  \\u001b[2J" + "n".repeat(60) + "\n");
      assertThat(member.http("GET /tables/retries/rows", text)).contains("2100-01-01T00:00:00Z");
      assertThat(member.paxos("get", "users", "bob").get(0))
          .contains("'card':'****1234'", "\\u001b")
          .doesNotContain("4111");
    }

    @Test
    void refusesForeignPagesAndWhatItDoesNotUnderstand() throws IOException {
      String row = "GET /tables/jobs/row?key=1";

      assertThat(member.http(row, "Host: localhost", "Sec-Fetch-Site: same-origin"))
          .startsWith("HTTP/1.1 200");
      assertThat(member.http(row, "Host: rebound.example")).startsWith("HTTP/1.1 401");
      assertThat(member.http(row, "Sec-Fetch-Site: same-site")).startsWith("HTTP/1.1 403");
      assertThat(member.http(row, "Origin: http://a.example")).startsWith("HTTP/1.1 403");
      assertThat(member.http("POST /tables/jobs/row?key=1")).startsWith("HTTP/1.1 405");
      assertThat(member.http("GET /tables/users/row?key=a/b+c%2Bd%26é")).startsWith("HTTP/1.1 200");
      for (String query :
          List.of("prefx=1", "limit=0", "to=1&to=2", "after=*", "reverse=no", "from=%FF")) {
        assertThat(member.http("GET /tables/jobs/rows?" + query)).startsWith("HTTP/1.1 400");
      }
      assertThat(member.http("GET /tables/jobs/rows?after=_____w")).contains("Paxos-Count: 0");
    }
  }

  @Test
  void rowsNeedTheSettingAndThePassword(@TempDir Path data) throws IOException {
    try (Member member = new Member(data, Map.of("development", true, "status.rows", false))) {
      assertThat(member.failure(77, "tables")).contains("status.rows=true");
      assertThat(member.http("GET /status")).doesNotContain("Paxos-Rows");
    }
    try (Member member =
        new Member(data, Map.of("development", true, "status.password", "twelve letters"))) {
      assertThat(member.failure(77, "get", "jobs", "1")).contains("the password is required");
      assertThat(member.http("GET /groups/main/tables")).startsWith("HTTP/1.1 401");
      assertThat(member.http("GET /status", "Authorization: Bearer twelve letters"))
          .contains("Paxos-Rows");
    }
  }

  @Test
  void aFollowerSeesEachAcknowledgedRowAndAMinorityAnswersNothing(@TempDir Path data)
      throws Exception {
    String members = Loopback.members(3).toString();
    List<Future<Member>> starts = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      Map<String, Object> own =
          Map.of("id", id, "members", members, "max-reconnect", "50ms", "status.rows", id > 1);
      Path directory = data.resolve("" + id);
      var start = new FutureTask<>(() -> new Member(directory, own));
      new Thread(start).start();
      starts.add(start);
    }
    try (Member last = starts.get(2).get()) {
      try (Member first = starts.get(0).get();
          Member second = starts.get(1).get()) {
        for (int i = 0; i < 10; i++) {
          first.replica.propose("user" + i, MINUTE).join();
          assertThat((i % 2 == 0 ? second : last).http("GET /tables/users/row?key=user" + i))
              .startsWith("HTTP/1.1 200");
        }
      }
      assertThat(last.failure(75, "get", "users", "user1")).contains("paxos status");
    }
  }
}
