package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.entry;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays one history of a {@link TableMachine} with several releases. */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ReplayTest {

  record State(
      Table<String, Long> balances,
      Deadlines<String> fees,
      Table<Long, String> mails,
      Tokens ids) {}

  sealed interface Command {}

  record Deposit(String account, long amount) implements Command {}

  record Divide(String account, long by) implements Command {}

  record ChargeIn(String account, long millis) implements Command {}

  static class Bank extends TableMachine<State, Command, Long> {

    Bank() {
      onDue(State::fees, this::charge);
      declareOutbox(State::mails, State::ids);
    }

    @Override
    public Long apply(Command command, Moment at) {
      if (command instanceof Deposit it) {
        if (it.amount() <= 0) {
          throw new RefusedException("invalid amount");
        }
        state().mails().put(state().ids().next(at), it.account());
        return state().balances().merge(it.account(), it.amount(), Long::sum);
      } else if (command instanceof Divide it) {
        return state().balances().compute(it.account(), (key, old) -> old / it.by());
      }
      ChargeIn fee = (ChargeIn) command;
      state().fees().schedule(fee.account(), at.timeMillis() + fee.millis());
      return (long) at.commandVersion();
    }

    void charge(String account, Moment at) {
      state().balances().merge(account, -1L, Long::sum);
    }
  }

  private static final Duration AGE = Duration.ofDays(365);
  private static final Divide BY_ZERO = new Divide("ann", 0);
  private static final Divide HALVE = new Divide("bob", 2);
  private static final Map<Command, Moment> APPLIED = new ConcurrentHashMap<>();

  @TempDir private static Path root;
  private static Path data;
  private static Path backup;
  private static long snapshotSlot;

  @BeforeAll
  static void runProduction() {
    Supplier<Bank> observed =
        () ->
            new Bank() {
              @Override
              public Long apply(Command command, Moment at) {
                APPLIED.put(command, at);
                return super.apply(command, at);
              }
            };
    try (Production production = new Production(root, 3, AGE, observed)) {
      production.propose(new Deposit("ann", -1));
      production.propose(new Deposit("ann", 50));
      production.propose(new ChargeIn("ann", 0));
      production.propose(BY_ZERO);
      production.propose(new Deposit("bob", 30));
      backup = root.resolve("bank.backup");
      production.node(1).backup(backup).join();
      snapshotSlot = production.node(1).details().snapshotSlot();
      production.propose(HALVE);
      production.propose(new ChargeIn("bob", Duration.ofDays(1).toMillis()));
      production.awaitAgreement(1);
      data = production.directory(1);
    }
  }

  private static Map<Path, String> contentOf(Path directory) throws IOException {
    Map<Path, String> content = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        content.put(
            file,
            Files.getLastModifiedTime(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return content;
  }

  private static Path copy(Path to) throws IOException {
    for (Path file : contentOf(data).keySet()) {
      Files.copy(file, to.resolve(file.getFileName()));
    }
    return to;
  }

  @Test
  void claimsNoMatchIfAnErasureHasLeftNoCommand(@TempDir Path other) {
    try (Production production = new Production(other, 1, Bank::new)) {
      production.propose(new Deposit("ann", 50));
      var erasure = production.node(1).erase();
      while (!erasure.isDone()) {
        production.awaitAgreement(1);
      }
      production.awaitAgreement(1);
    }

    try (var cluster = TestCluster.from(other.resolve("node-1"), Bank::new)) {
      assertThat(cluster.replay().state().balances()).containsEntry("ann", 50L);
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.NOT_COMPARED);
      assertThat(cluster.replay().toString()).contains("apply() was not tried");
    }
  }

  @Test
  void continuesFromADirectoryThatItLeavesUntouched() throws IOException {
    Map<Path, String> before = contentOf(data);

    try (var cluster = TestCluster.from(data, Bank::new)) {
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.MATCHES);
      assertThat(cluster.replay().commands()).isEqualTo(7);
      assertThat(cluster.propose(new Deposit("bob", 5)).join()).isEqualTo(20);
      cluster.kill(1);
      assertThat(cluster.propose(new Deposit("ann", 1)).join()).isEqualTo(50);
      cluster.restart(1);

      assertThat(cluster.read(State::mails).join()).hasSize(4);
      assertThat(cluster.replica(1).node().details().members().members().values())
          .noneMatch(it -> it.address().contains("127.0.0.1"));
      assertThat(cluster.replay().state().balances())
          .containsExactly(entry("ann", 49L), entry("bob", 15L));
    }
    assertThat(contentOf(data)).isEqualTo(before);
  }

  @Test
  void namesTheFirstCommandThatThrowsAndNoRefusal() {
    try (var cluster = TestCluster.from(data, Bank::new)) {
      Replay.Failure first = cluster.replay().firstFailure().orElseThrow();

      assertThat(first.command()).contains(BY_ZERO);
      assertThat(first.slot()).isEqualTo(APPLIED.get(BY_ZERO).slot());
      assertThat(first.time().toEpochMilli()).isEqualTo(APPLIED.get(BY_ZERO).timeMillis());
      assertThat(first.exception()).isInstanceOf(ArithmeticException.class);
      assertThat(cluster.replay().toString())
          .contains("1 call undone", "slot " + first.slot(), BY_ZERO.toString(), "/ by zero");
    }
  }

  @Test
  void appliesEachCommandOnceOnTheThreadOfTheTest() {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    Supplier<Bank> debugged =
        () ->
            new Bank() {
              @Override
              public Long apply(Command command, Moment at) {
                threads.add(Thread.currentThread());
                return super.apply(command, at);
              }
            };

    try (var cluster = TestCluster.from(data, debugged)) {
      assertThat(threads).hasSize(7).containsOnly(Thread.currentThread());
      cluster.propose(HALVE).join();
    }

    assertThat(threads).as("no twins repeat a command").hasSizeBetween(8, 10);
  }

  @Test
  void startsFromABackupWithoutClaimingAMatch() {
    try (var cluster = TestCluster.from(backup, Bank::new)) {
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.NOT_COMPARED);
      assertThat(cluster.replay().toString()).contains("reads the data", "a backup has neither");
      assertThat(cluster.propose(HALVE).join()).isEqualTo(15);
    }
  }

  @Test
  void stopsBeforeASlot() {
    var options = ReplayOptions.defaults().stopBefore(APPLIED.get(HALVE).slot());

    try (var cluster = TestCluster.from(data, Bank::new, options)) {
      assertThat(cluster.replay().state().balances()).containsEntry("bob", 30L);
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.NOT_COMPARED);
      assertThat(cluster.propose(HALVE).join()).isEqualTo(15);
    }
  }

  @Test
  void refusesToStopAtASlotThatTheDataLacks() {
    for (long slot : List.of(snapshotSlot, 1_000_000L)) {
      assertThatIllegalArgumentException()
          .isThrownBy(
              () -> TestCluster.from(backup, Bank::new, ReplayOptions.defaults().stopBefore(slot)))
          .withMessageContaining("begins with the state after slot " + snapshotSlot);
    }
  }

  static class SecondVersion extends Bank {
    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  @Test
  void keepsTheTimeAndTheCommandVersionUntilTheTestChangesThem() {
    try (var cluster = TestCluster.from(data, SecondVersion::new)) {
      ChargeIn later = new ChargeIn("ann", Duration.ofDays(9).toMillis());
      assertThat(cluster.replay().time()).isBefore(Instant.now().minus(AGE.minusDays(1)));
      assertThat(cluster.propose(later).join()).as("the version").isEqualTo(1);
      assertThat(cluster.read(State::balances).join()).containsEntry("bob", 15L);

      cluster.advanceTime(Duration.ofDays(2));
      cluster.upgrade();

      assertThat(cluster.read(State::balances).join())
          .containsExactly(entry("ann", 49L), entry("bob", 14L));
      assertThat(cluster.propose(later).join()).isEqualTo(2);
    }
  }

  /** Has changed what a command before the newest snapshot does. */
  static class Generous extends Bank {
    @Override
    public Long apply(Command command, Moment at) {
      return super.apply(
          command instanceof Deposit it ? new Deposit(it.account(), 2 * it.amount()) : command, at);
    }
  }

  @Test
  void failsAReleaseThatRewritesThePast() {
    var error =
        catchThrowableOfType(ReplayError.class, () -> TestCluster.from(data, Generous::new));

    assertThat(error.replay().hash()).isEqualTo(Replay.Hash.DIFFERS);
    assertThat(error).hasMessageContainingAll("another state", "fromNewestSnapshot()");
  }

  @Test
  void beginsAtTheNewestSnapshotOnRequest() {
    var options = ReplayOptions.defaults().fromNewestSnapshot();

    try (var cluster = TestCluster.from(data, Generous::new, options)) {
      assertThat(cluster.replay().commands()).isEqualTo(2);
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.MATCHES);
    }
  }

  static class OtherDigest extends Generous {
    @Override
    public int digestVersion() {
      return 7;
    }
  }

  @Test
  void comparesAnotherDigestVersionWithTheSnapshotThatItPasses() {
    Supplier<Bank> harmless =
        () ->
            new Bank() {
              @Override
              public int digestVersion() {
                return 7;
              }
            };

    var error =
        catchThrowableOfType(ReplayError.class, () -> TestCluster.from(data, OtherDigest::new));

    assertThat(error.replay().hash()).isEqualTo(Replay.Hash.DIFFERS);
    assertThat(error).hasMessageContainingAll("balances[ann] is 49 on one side and 99");
    try (var cluster = TestCluster.from(data, harmless)) {
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.MATCHES);
      assertThat(cluster.replay().toString())
          .contains("snapshot of slot " + snapshotSlot, "does not cover 2 later commands");
    }
  }

  static class OtherResult extends Bank {
    @Override
    public Long apply(Command command, Moment at) {
      return super.apply(command, at) + 1;
    }
  }

  @Test
  void failsAReleaseThatOnlyReturnsOtherResults() {
    var error =
        catchThrowableOfType(ReplayError.class, () -> TestCluster.from(data, OtherResult::new));

    assertThat(error.replay().hash()).isEqualTo(Replay.Hash.DIFFERS);
    assertThat(error).hasMessageContainingAll("the results of commands", "new command version");
  }

  static class UnlinkedTimer extends Bank {
    @Override
    void charge(String account, Moment at) {
      throw new NoClassDefFoundError("Mailer");
    }
  }

  @Test
  void namesFailCallsAndALaterSnapshotIfACallStopsTheReplay() {
    assertThatThrownBy(() -> TestCluster.from(data, UnlinkedTimer::new))
        .hasMessageContainingAll("Mailer", "fail-calls", "fromNewestSnapshot()");

    var later = ReplayOptions.defaults().fromNewestSnapshot();
    try (var cluster = TestCluster.from(data, UnlinkedTimer::new, later)) {
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.MATCHES);
    }
  }

  @Test
  void saysWhyAnotherDigestVersionIsNotComparedAfterTheNewestSnapshot() {
    var options = ReplayOptions.defaults().fromNewestSnapshot();

    try (var cluster = TestCluster.from(data, OtherDigest::new, options)) {
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.NOT_COMPARED);
      assertThat(cluster.replay().toString()).contains("digestVersion()");
    }
  }

  static class BrokenTimer extends Bank {
    @Override
    void charge(String account, Moment at) {
      throw new IllegalStateException("no\u001b[2J fee");
    }
  }

  @Test
  void namesATimerThatThrows() {
    var error =
        catchThrowableOfType(ReplayError.class, () -> TestCluster.from(data, BrokenTimer::new));

    assertThat(error.replay().firstFailure().orElseThrow().command()).isEmpty();
    assertThat(error)
        .hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("2 calls undone", "a timer of State.fees", "no [2J fee");
  }

  static class RenamedTable extends TableMachine<RenamedTable.State, Command, Long> {
    record State(
        Table<String, Long> accounts,
        Deadlines<String> fees,
        Table<Long, String> mails,
        Tokens ids) {}

    RenamedTable() {
      onDue(State::fees, (key, at) -> {});
    }

    @Override
    public Long apply(Command command, Moment at) {
      return 0L;
    }
  }

  static class RenamedField extends TableMachine<State, RenamedField.Command, Long> {
    sealed interface Command {}

    record Deposit(String owner, long amount) implements Command {}

    record Divide(String account, long by) implements Command {}

    record ChargeIn(String account, long millis) implements Command {}

    RenamedField() {
      onDue(State::fees, (key, at) -> {});
    }

    @Override
    public Long apply(Command command, Moment at) {
      return 0L;
    }
  }

  static class OtherClass extends RecordMachine<OtherClass.State, Command, Long> {
    record State(Map<String, Long> balances) {}

    OtherClass() {
      super(new State(Map.of()));
    }

    @Override
    public Long apply(Command command, Moment at) {
      return 0L;
    }
  }

  @Test
  void saysWhatAReleaseCannotRead() {
    for (Path source : List.of(data, backup)) {
      assertThatThrownBy(() -> TestCluster.from(source, RenamedTable::new))
          .isInstanceOf(ReplayError.class)
          .hasMessageContainingAll("cannot read the data", "balances");
      assertThatThrownBy(() -> TestCluster.from(source, RenamedField::new))
          .hasMessageContainingAll("cannot read the data", "Deposit", "@StoredName");
      assertThatThrownBy(() -> TestCluster.from(source, OtherClass::new))
          .hasMessageContainingAll("cannot read the data", "the cluster runs a TableMachine");
    }
  }

  @Test
  void replaysPastADamagedSnapshotAndSaysSo(@TempDir Path damaged) throws IOException {
    Files.write(copy(damaged).resolve(LogFormat.snapshotName(snapshotSlot)), new byte[200]);

    try (var cluster = TestCluster.from(damaged, Bank::new)) {
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.MATCHES);
      assertThat(cluster.replay().toString()).contains("its header is damaged");
    }
  }

  @Test
  void refusesALogWithAHole(@TempDir Path damaged) throws IOException {
    Files.delete(copy(damaged).resolve(LogFormat.snapshotName(snapshotSlot)));
    Path segment = damaged.resolve(LogFormat.segmentName(1));
    byte[] bytes = Files.readAllBytes(segment);
    Arrays.fill(bytes, 4096, 12 * 4096, (byte) 1);
    Files.write(segment, bytes);

    assertThatThrownBy(() -> TestCluster.from(damaged, Bank::new))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContainingAll("lacks slot 1,", "damaged", "another member");
  }

  @Test
  void refusesAStoreOnDiskAndWhatIsNoData(@TempDir Path other) throws IOException {
    assertThatThrownBy(() -> TestCluster.from(other, Bank::new))
        .hasMessageContaining("contains no log");
    assertThatThrownBy(() -> TestCluster.from(other.resolve("nothing"), Bank::new))
        .hasMessageContaining("does not exist");
    assertThatThrownBy(() -> TestCluster.from(data.resolve("identity"), Bank::new))
        .hasMessageContaining("not a backup");

    Files.createFile(copy(other).resolve(LogFormat.HAS_STORE));

    assertThatThrownBy(() -> TestCluster.from(other, Bank::new))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("has a store on disk");
  }
}
