package io.github.multipaxos.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.check.SavedReleases;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.assertj.core.api.AbstractThrowableAssert;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks later releases against those that a test has saved (rule RL7). */
class SavedReleasesTest {

  record State(
      Table<String, Long> balances,
      Deadlines<String> fees,
      Table<Long, String> mails,
      Tokens ids) {}

  sealed interface Request {}

  record Deposit(String account, long amount) implements Request, Command<Bank, String> {
    @Override
    public String applyTo(Bank bank, Moment at) {
      if (amount <= 0) {
        throw new RefusedException(bank.refusal());
      }
      bank.state().fees().schedule(account, at.timeMillis() + Duration.ofHours(1).toMillis());
      bank.state().mails().put(bank.state().ids().next(at), bank.mail(account));
      return bank.receipt(
          bank.state().balances().merge(account, bank.net(amount, at), Long::sum), at);
    }
  }

  record Close(String account) implements Request, Command<Bank, Boolean> {
    @Override
    public Boolean applyTo(Bank bank, Moment at) {
      return bank.state().balances().remove(account) != null;
    }
  }

  record Balance(String account) implements Request, Query<State, Long> {
    @Override
    public Long readFrom(State state, Moment at) {
      return state.balances().getOrDefault(account, 0L);
    }
  }

  static class Bank extends TableMachine<State, Request, Object> {
    Bank() {
      onDue(State::fees, (account, at) -> state().balances().merge(account, -fee(), Long::sum));
      declareOutbox(State::mails, State::ids);
    }

    long net(long amount, Moment at) {
      return amount;
    }

    long fee() {
      return 1;
    }

    String mail(String account) {
      return "Dear " + account;
    }

    String receipt(long balance, Moment at) {
      return "total " + balance;
    }

    String refusal() {
      return "no amount";
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      state().balances().merge("visits", 1L, Long::sum);
    }
  }

  static class SecondBank extends Bank {
    @Override
    public int newestCommandVersion() {
      return 2;
    }

    @Override
    long net(long amount, Moment at) {
      return at.commandVersion() >= 2 ? amount - 1 : amount;
    }

    @Override
    String receipt(long balance, Moment at) {
      return (at.commandVersion() >= 2 ? "Total " : "total ") + balance;
    }
  }

  private static final Index<Long, Long> AMOUNT = Index.of("amount", Long.class, it -> it);

  @TempDir private static Path releases;
  private static Path first;

  @TempDir private Path other;

  @BeforeAll
  static void saveTheFirstRelease() {
    first = releases.resolve("1.0");
    try (var cluster = TestCluster.start(Bank::new)) {
      var client = cluster.replica(2).client();
      client.call(new Deposit("ann", 50)).join();
      cluster.kill(1);
      for (int repeats = 0; repeats < 2; repeats++) {
        client
            .call(new Deposit("bob", 30), CallOptions.defaults().withKey("key", Duration.ofDays(1)))
            .join();
      }
      client.call(new Deposit("ann", 0)).exceptionally(refusal -> "").join();
      cluster.restart(1);
      client.close();
      cluster.advanceTime(Duration.ofHours(2));
      for (int id = 1; id <= 3; id++) {
        var _ = cluster.replica(id).deliver(State::mails, (mails, grant) -> {});
      }
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> cluster.read(it -> it.mails().isEmpty()).join());
      cluster.saveRelease(first);
    }
  }

  private static <S, C, R> AbstractThrowableAssert<?, ?> refusalOf(
      Path directory, Supplier<? extends ReplicaMachine<S, C, R>> machines) {
    return assertThatThrownBy(() -> TestCluster.<S, C, R>checkReleases(directory, machines))
        .isExactlyInstanceOf(AssertionError.class);
  }

  private static AbstractThrowableAssert<?, ?> refusalOf(Supplier<Bank> machines) {
    return refusalOf(releases, machines).hasMessageContaining(first.toString());
  }

  @Test
  void passesTheSameCodeAndListsTheCommandsThatNoFileCovers() {
    assertThat(TestCluster.checkReleases(releases, Bank::new)).containsExactly("Close");
  }

  @Test
  void namesAChangedRowWithBothValuesWhateverTheDigestVersionIs() {
    for (int version : List.of(0, 7)) {
      refusalOf(
              () ->
                  new Bank() {
                    @Override
                    long net(long amount, Moment at) {
                      return amount - 1;
                    }

                    @Override
                    public int digestVersion() {
                      return version;
                    }
                  })
          .hasMessageContainingAll(
              "Deposit[account=ann, amount=50]",
              "balances[ann] is 50 on one side and 49",
              "newestCommandVersion() return 2");
    }
  }

  @Test
  void namesAChangedResultWithBothValues() {
    refusalOf(
            () ->
                new Bank() {
                  @Override
                  String receipt(long balance, Moment at) {
                    return "Total " + balance;
                  }
                })
        .hasMessageContainingAll("returns Total 50", "returned total 50", "commandVersion() >= 2");
  }

  @Test
  void passesTheRemedyAndWhatNoMemberCompares() {
    assertThat(TestCluster.checkReleases(releases, SecondBank::new)).containsExactly("Close");
    TestCluster.checkReleases(
        releases,
        () ->
            new Bank() {
              @Override
              String refusal() {
                return "the amount must be positive";
              }
            });
  }

  @Test
  void findsAChangedTimer() {
    refusalOf(
            () ->
                new Bank() {
                  @Override
                  long fee() {
                    return 2;
                  }
                })
        .hasMessageContainingAll("a timer of State.fees with the key ann", "49 on one side and 48");
  }

  @Test
  void findsAChangedEndOfASession() {
    refusalOf(
            () ->
                new Bank() {
                  @Override
                  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {}
                })
        .hasMessageContainingAll("the end of the session", "balances[visits] is 1");
  }

  @Test
  void findsAChangedRowOfAnOutboxThatWasDeliveredBeforeTheEnd() {
    refusalOf(
            () ->
                new Bank() {
                  @Override
                  String mail(String account) {
                    return "Hi " + account;
                  }

                  @Override
                  public int digestOnlyVersion() {
                    return 7;
                  }
                })
        .hasMessageContaining("Dear ann on one side and Hi ann");
  }

  @Test
  void refusesANewUniquenessAlthoughTheTestHadNoDuplicate() {
    class Unique extends SecondBank {
      Unique(Index<Long, Long> index) {
        declareIndex(State::balances, index);
      }
    }

    refusalOf(() -> new Unique(AMOUNT.unique()))
        .hasMessageContainingAll("balances", "[amount]", "uniqueWhen(version -> version >= 2)");
    TestCluster.checkReleases(releases, () -> new Unique(AMOUNT.uniqueWhen(it -> it >= 2)));
  }

  @Test
  void refusesAUniquenessThatMovesToAnotherIndexButPassesANewName() {
    class Indexed extends Bank {
      Indexed(List<Index<Long, Long>> indexes) {
        indexes.forEach(it -> declareIndex(State::balances, it));
      }
    }
    Index<Long, Long> tens = Index.of("tens", Long.class, it -> it / 10);
    Index<Long, Long> renamed = Index.of("balance", Long.class, it -> it);
    try (var cluster = TestCluster.start(() -> new Indexed(List.of(AMOUNT.unique(), tens)), 1)) {
      cluster.saveRelease(other.resolve("1.0"));
    }

    refusalOf(other, () -> new Indexed(List.of(AMOUNT, tens.unique())))
        .hasMessageContaining("[tens] in place of [amount]");
    refusalOf(other, () -> new Indexed(List.of(tens.unique())))
        .hasMessageContaining("[tens] in place of [amount]");
    TestCluster.checkReleases(other, () -> new Indexed(List.of(renamed.unique(), tens)));
  }

  @Test
  void refusesAUniqueIndexThatIsReplacedByOneOnOtherValues() throws IOException {
    class Indexed extends SecondBank {
      Indexed(List<Index<Long, Long>> indexes) {
        indexes.forEach(it -> declareIndex(State::balances, it));
      }
    }
    Index<Long, Long> tens = Index.of("tens", Long.class, it -> it / 10);
    Index<Long, Long> sameName = Index.of("amount", Long.class, it -> it / 10);
    Index<Long, Long> renamed = Index.of("balance", Long.class, it -> it);
    try (var cluster = TestCluster.start(() -> new Indexed(List.of(AMOUNT.unique())), 1)) {
      cluster.propose(new Deposit("ann", 50)).join();
      cluster.propose(new Close("ann")).join();
      cluster.saveRelease(other.resolve("1.0"));
    }

    refusalOf(other, () -> new Indexed(List.of(tens.unique())))
        .hasMessageContainingAll("tens has the value 5", "amount had 50", "version < 3");
    refusalOf(other, () -> new Indexed(List.of(sameName.unique())))
        .hasMessageContaining("amount has the value 5");
    List<String> warnings = new ArrayList<>();
    var withNewName =
        new SavedReleases<>(() -> new Indexed(List.of(renamed.unique())), warnings::add);
    withNewName.checkAll(other);
    assertThat(warnings).isEmpty();
    TestCluster.checkReleases(
        other,
        () ->
            new Indexed(List.of(AMOUNT.uniqueWhen(it -> it < 2), tens.uniqueWhen(it -> it >= 2))));

    EarlierFormat.rewrite(other.resolve("1.0"));
    withNewName.checkAll(other);
    assertThat(warnings).singleElement().asString().contains("unique index amount", "[balance]");
  }

  @Test
  void refusesAnotherName() {
    refusalOf(
            () ->
                new Bank() {
                  @Override
                  public String name() {
                    return "shop";
                  }
                })
        .hasMessageContaining("'shop' in place of 'default'");
  }

  @Test
  void keepsEachCommandVersionAndAdvisesOneThatNoReleaseHas() throws IOException {
    Files.copy(first, other.resolve("1.0"));
    try (var cluster = TestCluster.start(SecondBank::new, 1)) {
      cluster.propose(new Deposit("ann", 5)).join();
      cluster.upgrade();
      cluster.propose(new Deposit("ann", 5)).join();
      cluster.propose(new Close("ann")).join();
      cluster.saveRelease(other.resolve("2.0/upgrade"));
    }

    assertThat(TestCluster.checkReleases(other, SecondBank::new)).isEmpty();
    refusalOf(other, Bank::new).hasMessageContaining("has used version 2");
    refusalOf(
            other,
            () ->
                new SecondBank() {
                  @Override
                  long net(long amount, Moment at) {
                    return amount - 1;
                  }
                })
        .hasMessageContainingAll("1.0", "newestCommandVersion() return 3");
  }

  @Test
  void neverOverwritesAFileAndSaysIfTheCodeDiffersFromIt() throws IOException {
    byte[] before = Files.readAllBytes(first);
    List<String> warnings = new ArrayList<>();
    try (var cluster = TestCluster.start(Bank::new)) {
      cluster.saveRelease(first);
    }
    new SavedReleases<>(Bank::new, warnings::add).save(first, () -> null);
    assertThat(warnings).isEmpty();

    new SavedReleases<>(SecondBank::new, warnings::add).save(first, () -> null);
    assertThat(warnings).singleElement().asString().contains("other types or versions", "new name");
    try (var cluster = TestCluster.start(Counts::new)) {
      assertThatThrownBy(() -> cluster.saveRelease(first))
          .hasMessageContaining("the cluster runs a TableMachine");
    }
    assertThat(first).hasBinaryContent(before);
  }

  private AbstractThrowableAssert<?, ?> failureOf(Path directory) {
    return assertThatThrownBy(() -> TestCluster.checkReleases(directory, Bank::new))
        .isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void neverPassesWithoutARelease() throws IOException {
    failureOf(other.resolve("missing")).hasMessageContainingAll("does not exist", "saveRelease");
    failureOf(first).hasMessageContaining("is a file");
    failureOf(other).hasMessageContaining("has no saved release");

    Files.writeString(other.resolve(".DS_Store"), "x");
    Files.writeString(other.resolve("README"), "x");
    failureOf(other).hasMessageContaining("has no saved release");

    Files.copy(first, other.resolve("1.0"));
    TestCluster.checkReleases(other, Bank::new);
  }

  @Test
  void explainsAFileThatIsDamagedConvertedOrNewer() throws IOException {
    Files.copy(first, other.resolve("1.0"));
    Path file = other.resolve("1.1");
    byte[] bytes = Files.readAllBytes(first);
    String text = new String(bytes, ISO_8859_1);
    assertThat(text.indexOf(0)).as("the zero by which git knows a binary file").isBetween(0, 7999);

    Files.writeString(file, "version 1.1");
    failureOf(other).hasMessageContaining("1.1 is no saved release");
    for (String converted : List.of(text.replace("\r\n", "\n"), text.replaceAll("\r?\n", "\r\n"))) {
      Files.writeString(file, converted, ISO_8859_1);
      failureOf(other).hasMessageContainingAll("line ends", ".gitattributes");
    }
    for (int length : List.of(0, 5, 17, 20, bytes.length - 1)) {
      Files.write(file, Arrays.copyOf(bytes, length));
      failureOf(other).hasMessageContaining("1.1 is damaged");
    }
    bytes[18]++;
    Files.write(file, bytes);
    failureOf(other).hasMessageContaining("1.1 is damaged");
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, bytes.length - 4);
    Files.write(
        file, ByteBuffer.wrap(bytes).putInt(bytes.length - 4, (int) crc.getValue()).array());
    failureOf(other).hasMessageContainingAll("format 3.", "later release of the library");
  }

  @Test
  void savesNothingThatNoCheckCouldUse() {
    try (var cluster = TestCluster.start(Bank::new)) {
      assertThatThrownBy(() -> cluster.saveRelease(other)).hasMessageContaining("is a directory");
      assertThatThrownBy(() -> cluster.saveRelease(other.resolve(".1")))
          .hasMessageContaining("would ignore");
      cluster.propose(new Deposit("ann", 5)).join();
      cluster.replica(1).node().erase().join();

      assertThatThrownBy(() -> cluster.saveRelease(other.resolve("1.0")))
          .hasMessageContaining("snapshots have replaced the beginning of the log");
    }
    assertThat(other).isEmptyDirectory();
  }

  record Queue(Table<Long, String> jobs, Table<Long, String> notes) {}

  record Toggle(long job) {}

  static class Jobs extends TableMachine<Queue, Toggle, Boolean> {
    @Override
    public Boolean apply(Toggle toggle, Moment at) {
      if (state().jobs().remove(toggle.job()) == null) {
        state().jobs().put(toggle.job(), "job");
      }
      return true;
    }
  }

  @StoredName("Queue")
  @RemovedComponents("jobs")
  record Removed(Table<Long, String> notes) {}

  static class RemovedJobs extends TableMachine<Removed, Toggle, Boolean> {
    @Override
    public Boolean apply(Toggle toggle, Moment at) {
      return true;
    }
  }

  @StoredName("Queue")
  @RemovedComponents(discard = "jobs")
  record Discarded(Table<Long, String> notes) {}

  static class DiscardedJobs extends TableMachine<Discarded, Toggle, Boolean> {
    @Override
    public Boolean apply(Toggle toggle, Moment at) {
      return true;
    }
  }

  @Test
  void refusesARemovedTableThatHasHadRowsUnlessItIsDiscarded() {
    try (var cluster = TestCluster.start(Jobs::new)) {
      cluster.propose(new Toggle(1)).join();
      cluster.saveRelease(other.resolve("filled/1.0"));
      cluster.propose(new Toggle(1)).join();
      cluster.saveRelease(other.resolve("emptied/1.0"));
    }

    refusalOf(other.resolve("filled"), RemovedJobs::new).hasMessageContainingAll("jobs", "discard");
    refusalOf(other.resolve("emptied"), RemovedJobs::new).hasMessageContaining("discard");
    assertThat(TestCluster.checkReleases(other, DiscardedJobs::new)).isEmpty();
  }

  record Totals(Map<Integer, String> rows) {}

  static class Counts extends RecordMachine<Totals, Counts.Order, Integer> {
    sealed interface Order {}

    record Fill(int from, int count) implements Counts.Order {}

    record Clear() implements Counts.Order {}

    Counts() {
      this(Map.of());
    }

    Counts(Map<Integer, String> initial) {
      super(new Totals(initial));
    }

    @Override
    public Integer apply(Counts.Order order, Moment at) {
      if (order instanceof Fill fill) {
        for (int key = fill.from(); key < fill.from() + fill.count(); key++) {
          state().rows().put(key, row(key));
        }
      } else {
        state().rows().clear();
      }
      return state().rows().size();
    }

    String row(int key) {
      return "x".repeat(300);
    }
  }

  static class WithoutClear extends RecordMachine<Totals, WithoutClear.Order, Integer> {
    @RemovedComponents("Clear")
    sealed interface Order {}

    record Fill(int from, int count) implements WithoutClear.Order {}

    WithoutClear() {
      super(new Totals(Map.of()));
    }

    @Override
    public Integer apply(WithoutClear.Order order, Moment at) {
      return 0;
    }
  }

  static class Forgetful extends RecordMachine<Totals, Forgetful.Order, Integer> {
    sealed interface Order {}

    record Clear() implements Forgetful.Order {}

    Forgetful() {
      super(new Totals(Map.of()));
    }

    @Override
    public Integer apply(Forgetful.Order order, Moment at) {
      return 0;
    }
  }

  @Test
  void refusesTypesThatTheTestNeverUsedAndSaysWhenToDeleteAFile() {
    Path file = other.resolve("1.0");
    try (var cluster = TestCluster.start(Counts::new)) {
      cluster.propose(new Counts.Clear()).join();
      cluster.saveRelease(file);
    }

    refusalOf(other, Forgetful::new).hasMessageContaining("@RemovedComponents(\"Fill\")");
    refusalOf(other, WithoutClear::new)
        .hasMessageContainingAll("given up", "previous release")
        .hasMessageNotContaining("delete " + file);
    refusalOf(other, () -> new Counts(Map.of(1, "one")))
        .hasMessageContainingAll("initial state", "not deterministic");

    try (var cluster = TestCluster.start(Counts::new)) {
      cluster.propose(new Counts.Fill(0, 0)).join();
      cluster.saveRelease(other.resolve("1.0-without-clear"));
    }
    refusalOf(other, WithoutClear::new).hasMessageContainingAll("given up", "delete " + file);
  }

  @Test
  void checksARecordMachineFromTheOldestVersionThatItStillHas() {
    class Versioned extends Counts {
      private final int oldest;
      private final String row;

      Versioned(int oldest, String row) {
        this.oldest = oldest;
        this.row = row;
      }

      @Override
      public int oldestCommandVersion() {
        return oldest;
      }

      @Override
      public int newestCommandVersion() {
        return 2;
      }

      @Override
      public Integer apply(Counts.Order order, Moment at) {
        state().rows().put(state().rows().size(), at.commandVersion() >= 2 ? row : "old");
        return state().rows().size();
      }
    }
    try (var cluster = TestCluster.start(() -> new Versioned(1, "new"), 1)) {
      cluster.propose(new Counts.Clear()).join();
      cluster.upgrade();
      cluster.propose(new Counts.Fill(0, 1)).join();
      cluster.saveRelease(other.resolve("2.0"));
    }

    assertThat(TestCluster.checkReleases(other, () -> new Versioned(2, "new")))
        .containsExactly("Clear");
    refusalOf(other, () -> new Versioned(2, "old")).hasMessageContaining("rows[1] is new");
  }

  @Test
  void checksTheTypesOfATestThatEndsBeforeAllMembersHaveAnnouncedThem() {
    try (var cluster = TestCluster.start(Counts::new)) {
      cluster.kill(3);
      cluster.saveRelease(other.resolve("1.0"));
    }

    refusalOf(other, Forgetful::new).hasMessageContaining("@RemovedComponents(");
    assertThat(TestCluster.checkReleases(other, Counts::new)).containsExactly("Clear", "Fill");
  }

  @Test
  void asksForADigestOnlyVersionIfOnlyTheDigestHasChanged() {
    class OwnDigest extends Counts {
      @Override
      public long digest() {
        return state().rows().isEmpty() ? super.digest() : 42;
      }
    }
    try (var cluster = TestCluster.start(Counts::new)) {
      cluster.propose(new Counts.Fill(0, 1)).join();
      cluster.propose(new Counts.Clear()).join();
      cluster.saveRelease(other.resolve("1.0"));
    }

    refusalOf(other, OwnDigest::new)
        .hasMessageContainingAll("reads are the same", "raise digestOnlyVersion()");
    TestCluster.checkReleases(
        other,
        () ->
            new OwnDigest() {
              @Override
              public int digestOnlyVersion() {
                return 1;
              }
            });
  }

  @Test
  void comparesALargeRecordMachineAtTheEnd() throws IOException {
    try (var cluster = TestCluster.start(Counts::new)) {
      for (int from = 0; from < 2000; from += 500) {
        cluster.propose(new Counts.Fill(from, 500)).join();
      }
      cluster.saveRelease(other.resolve("1.0"));
    }

    assertThat(Files.size(other.resolve("1.0"))).isLessThan(1_200_000);
    assertThat(TestCluster.checkReleases(other, Counts::new)).containsExactly("Clear");
    refusalOf(
            other,
            () ->
                new Counts() {
                  @Override
                  String row(int key) {
                    return key == 1999 ? "y" : super.row(key);
                  }
                })
        .hasMessageContainingAll("at the end of the saved test", "rows[1999]");
    refusalOf(
            other,
            () ->
                new Counts() {
                  @Override
                  String row(int key) {
                    throw new IllegalStateException("a bug");
                  }
                })
        .hasMessageContainingAll("Fill[from=0", "a bug", "stops a member");
  }
}
