package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Grant;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.replica.migration.Migrator;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.task.SteppedTask;
import io.github.multipaxos.watch.FeedReader;
import io.github.multipaxos.wrapper.MigrationName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The budget of a migration's step, in virtual time (rule RL9). */
class MigrationCostTest {

  private static final MigrationName NAME = new MigrationName(2, "mails");
  private static final long MILLISECOND = 1_000_000;
  private static final int LARGE = 200_000;

  /** The rows from this key on are large or costly. */
  private static final long HEAVY = 300;

  private static final int HEAVY_ROWS = 24;

  record State(
      Table<Long, String> mails,
      Table<Long, String> copies,
      Table<Long, Long> widths,
      Tokens ids) {}

  sealed interface Request {}

  record Fill(long first, int count, int size) implements Request, Command<Mails, Void> {
    @Override
    public Void applyTo(Mails machine, Moment at) {
      for (long id = first; id < first + count; id++) {
        machine.state().mails.put(id, "x".repeat(size));
      }
      return null;
    }
  }

  record Work(long nanos) implements Request, Command<Mails, Void> {
    @Override
    public Void applyTo(Mails machine, Moment at) {
      machine.spend.accept(nanos);
      return null;
    }
  }

  static final class Mails extends TableMachine<State, Request, Object> {
    /** How often the function was called for a heavy row, by slot. */
    final transient Map<Long, Integer> heavyRows = new HashMap<>();

    transient LongConsumer spend = nanos -> {};

    Mails(BiConsumer<Mails, Long> function) {
      declareIndex(State::widths, Index.of("text", String.class, it -> "x".repeat(it.intValue())));
      declareMigration(
          2,
          State::mails,
          (id, mail, at) -> {
            heavyRows.merge(at.slot(), id >= HEAVY ? 1 : 0, Integer::sum);
            function.accept(this, id);
          });
    }

    @Override
    public int foundingCommandVersion() {
      return 1;
    }

    void announce(String event) {
      publish("mail", event);
    }

    /** Changes a row, another table and the tokens. */
    void touch(long id) {
      state().mails.put(id, state().mails.get(id) + "!");
      state().copies.put(id, Long.toString(state().ids.next(new Moment(1, 0))));
    }
  }

  /** The ways in which a row can cost a fifth of a step's budget. */
  enum Cost {
    LARGE_ROW(LARGE / 2, (it, id) -> it.touch(id)),
    REMOVED_ROW(LARGE, (it, id) -> it.state().mails.remove(id)),
    GROWING_ROW(1, (it, id) -> it.state().mails.put(id, "x".repeat(LARGE))),
    OTHER_TABLE(1, (it, id) -> it.state().copies.put(id, "x".repeat(LARGE))),
    INDEX_ENTRY(1, (it, id) -> it.state().widths.put(id, (long) LARGE)),
    EVENT(1, (it, id) -> it.announce("x".repeat(LARGE))),
    TIME(1, (it, id) -> it.spend.accept(MILLISECOND));

    final int rowSize;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    final BiConsumer<Mails, Long> ofHeavyRow;

    Cost(int rowSize, BiConsumer<Mails, Long> ofHeavyRow) {
      this.rowSize = rowSize;
      this.ofHeavyRow = ofHeavyRow;
    }

    void migrate(Mails machine, long id) {
      if (id >= HEAVY) {
        ofHeavyRow.accept(machine, id);
      }
    }
  }

  private final List<Mails> machines = new ArrayList<>();
  private @Nullable DrivenReplicas started;
  private long answers;

  private DrivenReplicas start(BiConsumer<Mails, Long> function, Fill... fills) {
    stop();
    var cluster =
        new DrivenReplicas(
            3,
            () -> {
              machines.add(new Mails(function));
              return machines.get(machines.size() - 1);
            },
            Map.of("upgrade-delay", "0s"));
    started = cluster;
    for (int id = 1; id <= 3; id++) {
      machine(id).spend = cluster.process(id)::spend;
    }
    cluster.rest();
    List.of(fills).forEach(it -> cluster.propose(1, it));
    cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
    cluster.rest();
    return cluster;
  }

  @AfterEach
  void stop() {
    if (started != null) {
      started.close();
    }
    machines.clear();
  }

  private Mails machine(int id) {
    return machines.get(id - 1);
  }

  private Migrator migrator(int id) {
    return ReplicaHandle.of(Objects.requireNonNull(started).replica(id)).migrator().orElseThrow();
  }

  private void migrateOn(DrivenReplicas cluster, int id) {
    var _ = cluster.node(id).whileLeading(migrator(id));
  }

  private boolean hasFinished(int id) {
    return migrator(id).migrations().due(2).isEmpty();
  }

  private void assertSameStates(DrivenReplicas cluster) {
    cluster.rest();
    assertThat(cluster.failed()).isEmpty();
    assertThat(List.of(digest(2), digest(3))).containsOnly(digest(1));
  }

  private long digest(int id) {
    return Transactions.of(machine(id)).store().digest();
  }

  private static Fill[] lightAndHeavy(int size) {
    return new Fill[] {new Fill(0, (int) HEAVY, 1), new Fill(HEAVY, HEAVY_ROWS, size)};
  }

  @ParameterizedTest
  @EnumSource
  void aStepFromLightRowsIntoHeavyOnesEndsAtItsBudget(Cost cost) {
    var cluster = start(cost::migrate, lightAndHeavy(cost.rowSize));

    migrateOn(cluster, 1);

    assertSameStates(cluster);
    assertThat(hasFinished(2)).isTrue();
    assertThat(Collections.max(machine(2).heavyRows.values())).isBetween(3, 6);
  }

  @Test
  void aRowAboveEveryBudgetGetsAStepOfItsOwnAndOneTrial() {
    var cluster =
        start(
            (it, id) -> {
              it.spend.accept(id >= HEAVY ? 50 * MILLISECOND : 0);
              it.touch(id);
            },
            new Fill(HEAVY - 1, 1, 1),
            new Fill(HEAVY, 4, 1_200_000));

    migrateOn(cluster, 1);

    assertSameStates(cluster);
    assertThat(hasFinished(2)).isTrue();
    assertThat(machine(2).heavyRows.values()).containsOnly(0, 1);
    assertThat(machine(1).heavyRows.values().stream().mapToInt(it -> it).sum()).isEqualTo(8);
  }

  @Test
  void aNewLeaderTriesItsStepsToo() {
    var cluster = start(Cost.TIME::migrate, lightAndHeavy(1));
    migrateOn(cluster, 1);
    migrateOn(cluster, 3);
    cluster.driver.await(
        "a heavy row", () -> machine(1).heavyRows.values().stream().anyMatch(it -> it > 0));

    cluster.kill(1);
    cluster.driver.elect(3);
    cluster.rest();

    assertThat(hasFinished(2)).isTrue();
    assertThat(Collections.max(machine(2).heavyRows.values())).isBetween(3, 6);
  }

  @Test
  void aTrialLeavesNoRowTokenEventOrProgress() {
    var cluster =
        start(
            (it, id) -> {
              it.touch(id);
              it.announce("moved " + id);
            },
            lightAndHeavy(LARGE));
    long digest = digest(1);
    long slot = cluster.node(1).details().appliedSlot();
    FeedReader<Object> events = machine(1).feed().reader("", slot, () -> {});

    var tried = migrator(1).tryStep(new MigrationStep(NAME, 2, 500), StepTrial.UNTIMED).join();

    assertThat(tried.rows()).isEqualTo(HEAVY + 3);
    assertThat(digest(1)).isEqualTo(digest);
    assertThat(cluster.node(1).details().appliedSlot()).isEqualTo(slot);
    assertThat(migrator(1).migrations().begun()).isEmpty();
    assertThat(cluster.<State>replica(1).read(it -> it.mails.hasMigrated(2, 0L)).join()).isFalse();
    cluster.propose(1, new MigrationStep(NAME, 2, 1));
    assertSameStates(cluster);
    assertThat(String.valueOf(events.poll(any -> true)))
        .contains("moved 0")
        .doesNotContain("moved 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTrialEndsBeforeARowThatWouldStopTheMembers(boolean lacksMemory) {
    var cluster =
        start(
            (it, id) -> {
              it.touch(id);
              if (id == 7) {
                throw lacksMemory ? new OutOfMemoryError() : new NoClassDefFoundError();
              }
            },
            new Fill(0, 20, 1));
    MigrationStep most = new MigrationStep(NAME, 2, 500);

    assertThat(migrator(1).tryStep(most, StepTrial.UNTIMED).join().rows()).isEqualTo(7);
    cluster.propose(1, new MigrationStep(NAME, 2, 7));
    assertThat(migrator(1).tryStep(most, StepTrial.UNTIMED).join().rows()).isEqualTo(1);
    assertSameStates(cluster);
  }

  /** The members 1 and 2 have so little heap that they keep a large step in parts. */
  private DrivenReplicas startWithSmallHeaps(BiConsumer<Mails, Long> function) {
    var cluster = start(function, new Fill(0, 40, 1));
    migrator(1).migrations().useHeap(16 << 20);
    migrator(2).migrations().useHeap(4 << 20);
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 40, 500})
  void rowsThatGrowAfterTheTrialAreKeptInPartsWithTheSameEffect(int rows) {
    List<Long> keptRows = new ArrayList<>();
    var cluster =
        startWithSmallHeaps(
            (it, id) -> {
              it.touch(id);
              if (it.equals(machine(1)) && it.state().mails.get(id).length() > LARGE) {
                keptRows.add(migrator(1).watch().progress().get(0).rowsDone());
              }
            });
    var tried = migrator(1).tryStep(new MigrationStep(NAME, 2, rows), StepTrial.UNTIMED).join();
    cluster.propose(1, new Fill(0, 40, LARGE));

    Object done = cluster.propose(1, new MigrationStep(NAME, 2, tried.rows()));

    assertThat(done).isEqualTo((long) Math.min(rows, 40));
    assertThat(keptRows).startsWith(0L, 0L, 0L, 3L, 3L, 3L, 6L);
    assertSameStates(cluster);
    assertThat(hasFinished(1)).isEqualTo(rows >= 40);
  }

  @Test
  void theSecondRunOfAStepGoesOnAfterTheRowsThatWereKept() {
    List<Mails> overflowed = new ArrayList<>();
    var cluster =
        startWithSmallHeaps(
            (it, id) -> {
              it.touch(id);
              it.announce("moved " + id + ".");
              if (id == 10 && !overflowed.contains(it)) {
                overflowed.add(it);
                throw new StackOverflowError();
              }
            });
    cluster.propose(1, new Fill(0, 20, LARGE));
    long slot = cluster.node(1).details().appliedSlot();
    FeedReader<Object> events = machine(1).feed().reader("", slot, () -> {});

    assertThat(cluster.propose(1, new MigrationStep(NAME, 2, 15))).isEqualTo(15L);

    assertSameStates(cluster);
    assertThat(String.valueOf(events.poll(any -> true)))
        .containsOnlyOnce("moved 0.")
        .containsOnlyOnce("moved 9.")
        .containsOnlyOnce("moved 14.");
  }

  @Test
  void aMemberStopsIfItCannotUndoAStepThatTheOthersUndo() {
    var cluster =
        start(
            (it, id) -> {
              it.touch(id);
              if (id == 10) {
                throw new StackOverflowError();
              }
            },
            new Fill(0, 20, LARGE));
    migrator(3).migrations().useHeap(16 << 20);
    cluster.process(3).stopOnErrors();

    var _ = cluster.replica(1).propose(new MigrationStep(NAME, 2, 15));
    cluster.rest();

    assertThat(cluster.failed()).containsExactly(3);
    assertThat(cluster.failure(3).orElseThrow()).contains("a step of 15 rows", "-Xmx");
  }

  @Test
  void theRehearsalKeepsTheBudgetOfBytes() {
    List<Mails> all = Collections.synchronizedList(new ArrayList<>());
    try (var cluster =
        TestCluster.start(
            () -> {
              Mails machine = new Mails((it, id) -> Cost.OTHER_TABLE.migrate(it, id));
              all.add(machine);
              return machine;
            },
            1)) {
      cluster.propose(new Fill(HEAVY - 2400, 2400 + HEAVY_ROWS, 1)).join();
      cluster.upgrade();

      cluster.finishMigrations();

      assertThat(cluster.read(it -> it.copies.size()).join()).isEqualTo(HEAVY_ROWS);
      // A replica that makes the trial calls the function twice for each row.
      assertThat(all.stream().flatMap(it -> it.heavyRows.values().stream()))
          .allMatch(it -> it <= 12);
    }
  }

  /** Takes the steps of the release a7acbd5f: 10 ms or 1,000 rows, and then as long a rest. */
  private record Untried(DrivenReplicas cluster, long rowNanos) implements SteppedTask {
    @Override
    public Next begin(Grant grant) {
      int rows = (int) Math.max(1, Math.min(1000, 10 * MILLISECOND / rowNanos));
      return Next.when(
          cluster.replica(1).propose(new MigrationStep(NAME, 2, rows)),
          () -> Next.after(rows * rowNanos, () -> begin(grant)));
    }

    @Override
    public void end() {}
  }

  private void callForEver(DrivenReplicas cluster) {
    var _ =
        cluster
            .replica(1)
            .propose(new Work(MILLISECOND / 2))
            .thenRun(
                () -> {
                  answers++;
                  cluster.driver.execute(() -> callForEver(cluster));
                });
  }

  private long answersWithin(DrivenReplicas cluster, Duration time) {
    long before = answers;
    cluster.driver.advance(time);
    return answers - before;
  }

  private double shareOfCommands(long rowNanos, int callers, boolean isTried) {
    Duration time = Duration.ofNanos(Math.max(400 * MILLISECOND, 40 * rowNanos));
    var cluster =
        start(
            (it, id) -> it.spend.accept(rowNanos),
            new Fill(0, (int) (time.toNanos() / rowNanos), 1));
    for (int i = 0; i < callers; i++) {
      callForEver(cluster);
    }
    double alone = answersWithin(cluster, time);
    var _ = cluster.node(1).whileLeading(isTried ? migrator(1) : new Untried(cluster, rowNanos));
    cluster.driver.await("a step", () -> !migrator(1).migrations().begun().isEmpty());
    double share = answersWithin(cluster, time) / alone;
    assertThat(hasFinished(1)).isFalse();
    assertThat(migrator(1).watch().progress().get(0).rowsDone() * rowNanos)
        .as("the time of the migrated rows")
        .isGreaterThan(time.toNanos() / 20);
    return share;
  }

  @ParameterizedTest
  @CsvSource({"8, 8", "100, 1", "100, 8", "100, 32", "3000, 8", "20000, 8"})
  void commandsKeepTheShareOfTheirRateThatTheyHadWithoutTrials(long rowMicros, int callers) {
    double earlier = shareOfCommands(rowMicros * 1000, callers, false);
    double now = shareOfCommands(rowMicros * 1000, callers, true);
    assertThat(now).isGreaterThanOrEqualTo(earlier);
  }
}
