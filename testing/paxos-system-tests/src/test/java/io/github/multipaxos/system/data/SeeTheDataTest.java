package io.github.multipaxos.system.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.system.formats.Sample;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code paxos log dump} and {@code paxos export} show the data of real members. */
class SeeTheDataTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private String err = "";

  record Books(Table<String, Long> balances, Cell<Transfer> last) {}

  sealed interface Request {}

  record Deposit(String account, int amount) implements Request {}

  record Transfer(String from, String to, int amount) implements Request {}

  /** Returns the replicated time of each command. */
  static final class Bank extends TableMachine<Books, Request, Long> {
    @Override
    public Long apply(Request command, Moment at) {
      if (command instanceof Deposit it) {
        state().balances().merge(it.account(), (long) it.amount(), Long::sum);
      } else if (command instanceof Transfer it) {
        state().balances().merge(it.from(), (long) -it.amount(), Long::sum);
        state().balances().merge(it.to(), (long) it.amount(), Long::sum);
        state().last().set(it);
      }
      return at.timeMillis();
    }
  }

  record Odd(
      long large,
      BigInteger huge,
      BigDecimal price,
      List<Double> reals,
      Bytes bytes,
      Instant at,
      UUID id,
      Map<Integer, Request> byNumber,
      Map<String, String> byText,
      @DefaultValue("7") int limit) {}

  record Kept(List<Odd> all, List<String> halves, Timers<String> timers, Tokens tokens) {}

  static final class Keeper extends RecordMachine<Kept, Odd, Long> {
    Keeper() {
      super(new Kept(List.of(), List.of(), new Timers<>(), new Tokens()));
    }

    @Override
    public Long apply(Odd command, Moment at) {
      state().all().add(command);
      state().halves().add("\ud83d");
      state().timers().schedule("later", 9_000_000_000_000L);
      return state().tokens().next(at);
    }
  }

  private Path data() {
    return directory.resolve("data");
  }

  private void alone(PaxosNode.Builder<?, ?> node) {
    node.self(1)
        .members("1=localhost:1")
        .log(FileLog.in(data(), FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)))
        .transport(MemoryNetwork.threaded().newTransport());
  }

  private int run(Writer out, Object... words) {
    StringWriter errors = new StringWriter();
    int code =
        FileCommands.execute(
            Commands.paxos().setOut(new PrintWriter(out)).setErr(new PrintWriter(errors)),
            Stream.of(words).map(Object::toString).toArray(String[]::new));
    err = errors.toString();
    return code;
  }

  /** Returns the lines of the output, with apostrophes in place of quotation marks. */
  private List<String> paxos(int exitCode, Object... words) {
    StringWriter out = new StringWriter();
    assertThat(run(out, words)).as(() -> err).isEqualTo(exitCode);
    return out.toString().replace('"', '\'').lines().toList();
  }

  private static List<String> rows(List<String> export) {
    assertThat(export.get(0)).startsWith("{'export':{'cluster':");
    assertThat(export).last().isEqualTo("{'end':{'rows':" + (export.size() - 2) + "}}");
    return export.subList(1, export.size() - 1);
  }

  private Path bankWithBackup() throws IOException {
    Path backup = directory.resolve("bank.backup");
    try (var bank = Replica.builder(new Bank()).node(this::alone).start()) {
      bank.propose(new Deposit("ann", 50), MINUTE).join();
      bank.client().exec(new Transfer("ann", "bob", 50)).join();
      bank.node().backup(backup).join();
      bank.propose(new Deposit("bob", 1), MINUTE).join();
    }
    return backup;
  }

  @Test
  void theDumpFindsTheCommandThatEmptiedAnAccountOnARunningMember() throws IOException {
    try (var bank = Replica.builder(new Bank()).node(this::alone).start()) {
      bank.propose(new Deposit("ann", 50), MINUTE).join();
      long time = bank.client().exec(new Transfer("ann", "bob", 50)).join();
      bank.propose(new Deposit("joanna", 1), MINUTE).join();
      bank.node().snapshot().join();

      List<String> found = paxos(0, "log", "dump", data(), "--contains", "\"from\":\"ann\"");

      assertThat(found)
          .singleElement()
          .asString()
          .contains("'status':'chosen'", "'session':'", "'sequence':1")
          .endsWith("'command':{'$type':'Transfer','to':'bob','from':'ann','amount':50}}");
      assertThat(Instant.parse(found.get(0).replaceAll(".*'time':'([^']*)'.*", "$1")))
          .isEqualTo(Instant.ofEpochMilli(time));
      assertThat(paxos(0, "log", "dump", data(), "--contains=ann", "--contains=Deposit"))
          .hasSize(2);
      assertThat(paxos(0, "log", "dump", data(), "--payload", "--json"))
          .anyMatch(it -> it.contains("'payload':'fe") && it.contains("'account':'joanna'"));
    }
  }

  @Test
  void theExportRefusesADirectoryWhoseLogHasLaterCommands() throws IOException {
    List<String> ofBackup = paxos(0, "export", bankWithBackup());
    Path target = directory.resolve("bank.jsonl");

    assertThat(paxos(66, "export", data())).isEmpty();
    assertThat(err).contains("commands after its newest snapshot", "'paxos backup now.backup'");
    paxos(66, "export", data(), "--to", target);

    assertThat(target).doesNotExist();
    assertThat(rows(ofBackup))
        .containsExactly(
            "{'table':'last','value':{'to':'bob','from':'ann','amount':50}}",
            "{'table':'balances','key':'ann','value':0}",
            "{'table':'balances','key':'bob','value':50}");
    assertThat(ofBackup.get(0)).contains("'logGoesFurther':false");
  }

  @Test
  void theExportPassesOverTheLibrarysOwnSlots() throws IOException {
    try (var bank = Replica.builder(new Bank()).node(this::alone).start()) {
      bank.propose(new Deposit("ann", 50), MINUTE).join();
      bank.node().snapshot().join();
    }
    try (var bank = Replica.builder(new Bank()).node(this::alone).start()) {
      bank.whenReady().join();
    }

    List<String> export = paxos(0, "export", data());

    assertThat(export.get(0)).contains("'logGoesFurther':true");
    assertThat(rows(export)).contains("{'table':'balances','key':'ann','value':50}");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theExportRefusesAnOpenVoteAlsoBeyondAGap(int distance) throws IOException {
    Identity self;
    long last;
    try (var bank = Replica.builder(new Bank()).node(this::alone).start()) {
      bank.propose(new Deposit("ann", 50), MINUTE).join();
      last = bank.node().snapshot().join();
      self = bank.node().details().identity();
    }
    List<Decree> decrees = new ArrayList<>();
    StoredData.open(data(), null, line -> {}).readDecrees(0, (slot, it) -> decrees.add(it));
    Vote again = new Vote(Ballot.lowestOf(9), decrees.get(decrees.size() - 1));
    try (FileLog log = FileLog.in(data())) {
      log.open(self.cluster(), self.node(), Set.of(self.node()), it -> {}, (why, cause) -> {});
      log.append(List.of(new LogRecord.Voted(last + distance, again)), () -> {});
    }

    assertThat(paxos(66, "export", data())).isEmpty();
    assertThat(err).contains("commands after its newest snapshot");
  }

  @Test
  void nothingIsRoundedOrAmbiguousOrControlsTheTerminal() throws IOException {
    long token;
    try (var keeper = Replica.builder(new Keeper()).node(this::alone).start()) {
      Odd odd =
          new Odd(
              Long.MIN_VALUE,
              BigInteger.TWO.pow(64),
              new BigDecimal("1.50"),
              List.of(-0.0, 0.1, Double.NaN),
              Bytes.wrap(new byte[] {0, -1}),
              Instant.ofEpochSecond(1, 1),
              new UUID(0, 1),
              Map.of(1, new Deposit("a", 2)),
              Map.of("$type", "é\u001b[2J\u007f\u009b\u202e\n"),
              7);
      token = keeper.propose(odd, MINUTE).join();
      keeper.node().snapshot().join();
    }
    String fields =
        "'at':'1970-01-01T00:00:01.000000001Z','id':'00000000-0000-0000-0000-000000000001',"
            + "'huge':{'$integer':'18446744073709551616'},'bytes':{'$bytes':'00ff'},"
            + "'large':{'$integer':'-9223372036854775808'},'price':{'$decimal':'1.50'},"
            + "'reals':[-0.0,0.1,{'$float':'NaN'}],"
            + "'byText':{'$$type':'é\\u001b[2J\\u007f\\u009b\\u202e\\u000a'},"
            + "'byNumber':{'$map':[[1,{'$type':'Deposit','amount':2,'account':'a'}]]},'limit':7}}";

    assertThat(paxos(0, "log", "dump", data(), "--contains", "\u202e"))
        .singleElement()
        .asString()
        .endsWith(fields);
    assertThat(rows(paxos(0, "export", data())))
        .containsExactly(
            "{'table':'all','index':0,'value':{" + fields,
            "{'table':'halves','index':0,'value':{'$utf16':'d83d'}}",
            "{'table':'timers','key':'later','value':9000000000000}",
            "{'table':'tokens','value':" + token + "}");
  }

  @Test
  void bothShowTheLocksInAGroupOfAHost() throws IOException {
    String members = "1=127.0.0.1:" + Loopback.freePort();
    Settings settings =
        Settings.of(Map.of("id", 1, "members", members, "data", data(), "segment-bytes", "1m"));
    try (var bank = Replica.start(new Bank(), settings);
        var locks = Coordination.start(bank.host().group("locks"))) {
      var node = locks.endpoint().orElseThrow().node();
      node.whenReady().join();
      assertThat(locks.lock("billing").withOwner("ann").acquire(MINUTE).join()).isPresent();
      locks.config(Codec.strings()).put("colour", "red").join();
      Path backups = Files.createDirectory(directory.resolve("backups"));
      node.backup(backups.resolve("locks.backup")).join();

      assertThat(paxos(0, "log", "dump", data(), "--group=locks", "--contains=colour"))
          .singleElement()
          .asString()
          .endsWith("'command':{'$type':'Put','name':'colour','value':'red'}}");
      assertThat(paxos(0, "log", "dump", data(), "--group=locks", "--commands", "--codec=HEX"))
          .anyMatch(it -> it.contains("'hex':"))
          .noneMatch(it -> it.contains("colour"));
      assertThat(rows(paxos(0, "export", backups, "--group", "locks")))
          .satisfiesExactly(
              it -> assertThat(it).contains("'table':'locks'", "'name':'billing'", "'owner':'ann'"),
              it ->
                  assertThat(it)
                      .startsWith("{'table':'entries','key':'colour','value':{'value':'red'"),
              it -> assertThat(it).startsWith("{'table':'tokens','value':"));

      locks.config(Codec.strings()).put("colour", "blue").join();
      paxos(66, "export", data(), "--group", "locks");
      assertThat(err).contains("'paxos backup now.backup --group locks'");
      paxos(66, "export", data());
      assertThat(err).contains("'paxos backup now.backup --group main'");
    }
  }

  @Test
  void aFileAppearsOnlyWhenItIsCompleteAndReplacesNone() throws IOException {
    Path backup = bankWithBackup();
    Path target = Files.createDirectory(directory.resolve("out")).resolve("bank.jsonl");
    byte[] bytes = Files.readAllBytes(backup);
    bytes[bytes.length - 1] ^= 1;
    Path damaged = Files.write(directory.resolve("damaged.backup"), bytes);

    assertThat(paxos(66, "export", damaged, "--to", target)).isEmpty();
    assertThat(err).contains("damaged.backup", "checksum");
    assertThat(paxos(65, "export", backup, "--to", target, "--codec=locks")).isEmpty();
    assertThat(target.getParent()).isEmptyDirectory();

    assertThat(paxos(0, "export", backup, "--to", target, "--json").get(0)).endsWith("'rows':3}");
    paxos(66, "export", backup, "--to", target);
    assertThat(err).contains("exists already");
    assertThat(Files.readAllLines(target)).hasSize(5);
  }

  @Test
  void theExportFailsIfItsOutputIsClosed() throws IOException {
    Writer closed = Writer.nullWriter();
    closed.close();

    assertThat(run(closed, "export", bankWithBackup())).isEqualTo(66);
    assertThat(err).contains("incomplete").doesNotContain("exported");
  }

  @Test
  void aDirectoryWithoutASnapshotGetsTheNextStep() throws IOException {
    try (var bank = Replica.builder(new Bank()).node(this::alone).start()) {
      bank.propose(new Deposit("ann", 50), MINUTE).join();
    }

    assertThat(paxos(66, "export", data())).isEmpty();
    assertThat(err).contains("no intact snapshot", "paxos backup");
  }

  @Test
  void aStoreOnDiskIsRefusedWithTheNextStep() throws IOException {
    bankWithBackup();
    Files.createFile(data().resolve("has-store"));

    assertThat(paxos(65, "export", data())).isEmpty();
    assertThat(err).contains("store on disk", "the store's own tools");
  }

  @Test
  void aPlainStateMachineOfAnEarlierReleaseKeepsItsHex() throws IOException {
    Sample.at("3bd5dd14/directories/cluster.zip").unpackInto(directory);

    assertThat(paxos(0, "log", "dump", directory.resolve("n1"), "--commands"))
        .isNotEmpty()
        .allMatch(it -> it.contains("'hex':'"));
    assertThat(paxos(65, "export", directory.resolve("fixture.backup"))).isEmpty();
    assertThat(err).contains("a format of its own");
  }

  record Letters(Table<Long, String> mails, Tokens ids) {}

  record Write(String to, Instant due) implements Command<Post, String> {
    @Override
    public String applyTo(Post post, Moment at) {
      if (to.isEmpty()) {
        throw new RefusedException("to whom?").withCode("NOBODY");
      }
      return post.write(to, at);
    }
  }

  static final class Post extends TableMachine<Letters, Write, Object> {
    Post() {
      declareOutbox(Letters::mails, Letters::ids);
    }

    String write(String to, Moment at) {
      state().mails().put(state().ids().next(at), to);
      return to;
    }
  }

  @Test
  @Tag("full")
  void theDumpShowsIdempotencyKeysAndRemovalsAndTheExportNoStoredResult() throws IOException {
    Path backup = directory.resolve("post.backup");
    try (var post = Replica.builder(new Post()).node(this::alone).start()) {
      post.client()
          .call(new Write("ann", Instant.EPOCH), CallOptions.defaults().withKey("key-1", MINUTE))
          .join();
      post.client()
          .call(new Write("ann", Instant.EPOCH), CallOptions.defaults().withKey("key-1", MINUTE))
          .join();
      assertThat(
              post.client()
                  .call(
                      new Write("", Instant.EPOCH),
                      CallOptions.defaults().withKey("key-2", MINUTE)))
          .failsWithin(MINUTE);
      var _ = post.deliver(Letters::mails, (batch, grant) -> {});
      await().atMost(MINUTE).until(() -> post.read(it -> it.mails().isEmpty()).join());
      post.node().backup(backup).join();
    }

    for (String text : List.of("key-1", "ann")) {
      assertThat(paxos(0, "log", "dump", data(), "--contains", text))
          .hasSize(2)
          .allSatisfy(
              it ->
                  assertThat(it)
                      .contains(
                          "'status':'chosen'",
                          "'command':{'$type':'paxos:once','key':'key-1','retentionMillis':60000,",
                          "'command':{'$type':'Write','to':'ann','due':'1970-01-01T00:00:00Z'}"));
    }
    assertThat(paxos(0, "log", "dump", data(), "--contains", "paxos:sent"))
        .singleElement()
        .asString()
        .contains("'command':{'$type':'paxos:sent:mails','lastKey':");
    assertThat(rows(paxos(0, "export", backup)))
        .singleElement()
        .asString()
        .startsWith("{'table':'ids',");
  }

  record Stock(Table<String, Integer> counts) {}

  /** Its migration waits at a count of 0, which the command "repair" removes. */
  static final class Doubler extends TableMachine<Stock, String, Integer> {
    Doubler() {
      declareMigration(
          2, Stock::counts, (name, n, at) -> state().counts().put(name, 2 * n * n / n));
    }

    @Override
    public int foundingCommandVersion() {
      return 1;
    }

    @Override
    public Integer apply(String command, Moment at) {
      if (command.equals("repair")) {
        state().counts().remove("b");
      } else {
        state().counts().putAll(Map.of("a", 1, "b", 0, "c", 3));
      }
      return 0;
    }
  }

  @Test
  void theDumpShowsTheStepsOfAMigrationAndTheExportSaysThatItIsUnfinished() throws IOException {
    Path backup = directory.resolve("middle.backup");
    Settings byHand = Settings.of(Map.of("upgrade-delay", "0s"));
    try (var stock =
        Replica.builder(new Doubler()).node(node -> alone(node.settings(byHand))).start()) {
      Supplier<MigrationProgress> progress =
          () -> stock.node().details().statistics().migrations().get(0);
      stock.propose("fill", MINUTE).join();
      stock.node().changeMembers(MembershipEdit::upgrade).join();
      await().atMost(MINUTE).until(() -> progress.get().rowsDone() == 1);
      stock.node().backup(backup).join();
      stock.propose("repair", MINUTE).join();
      await().atMost(MINUTE).until(() -> progress.get().finishedSlot() > 0);
      stock.node().snapshot().join();
    }

    assertThat(paxos(0, "log", "dump", data(), "--contains", "paxos:migrate"))
        .hasSizeGreaterThan(1)
        .allMatch(it -> it.contains("'status':'chosen'"))
        .first()
        .asString()
        .endsWith("'command':{'$type':'paxos:migrate:2:counts','commandVersion':2,'rows':1}}");
    List<String> middle = paxos(0, "export", backup);
    assertThat(err).contains("the migration of 'counts' to command version 2 is unfinished");
    assertThat(middle)
        .contains(
            "{'table':'counts','key':'a','value':2}", "{'table':'counts','key':'c','value':3}")
        .last()
        .isEqualTo("{'end':{'rows':3,'unfinishedMigrations':[{'table':'counts','version':2}]}}");
    assertThat(middle).noneMatch(it -> it.contains("paxos:"));
    assertThat(rows(paxos(0, "export", data())))
        .contains("{'table':'counts','key':'c','value':6}")
        .hasSize(2);
    assertThat(err).doesNotContain("unfinished");
  }
}
