package io.github.multipaxos.commitdemo;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.bank.Bank;
import io.github.multipaxos.benchmarks.bank.Database;
import io.github.multipaxos.benchmarks.bank.DatabaseOptions;
import io.github.multipaxos.benchmarks.bank.Instance;
import io.github.multipaxos.benchmarks.bank.Server;
import io.github.multipaxos.benchmarks.bank.Step;
import io.github.multipaxos.benchmarks.bank.Told;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills and freezes each party of a commit, on real processes. Every fault meets four transfers,
 * one at each step, on accounts of their own. The databases are PostgreSQL if it is installed.
 */
@Tag("full")
class FaultsIT {

  private static final Duration TTL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static Bank bank;

  /** The first coordinates; the others can only resolve. */
  private static final List<Instance> INSTANCES = new ArrayList<>();

  private static boolean isSound;

  private final Map<Step, Integer> accounts = new EnumMap<>(Step.class);
  private Instance coordinator;

  enum Fault {
    KILL,
    FREEZE;

    void strike(Server server) throws Exception {
      if (this == KILL) {
        server.kill();
      } else {
        server.freeze();
      }
    }

    void heal(Server server) throws Exception {
      if (this == KILL) {
        server.start();
      } else {
        server.thaw();
      }
    }
  }

  /** The cases share their processes, unless one fails and leaves them in disorder. */
  @BeforeEach
  void openBank() throws Exception {
    if (!isSound) {
      closeBank();
      // For root, PostgreSQL runs as nobody, who cannot enter a private java.io.tmpdir.
      boolean isRoot = System.getProperty("user.name").equals("root");
      Path parent = Path.of(isRoot ? "/tmp" : System.getProperty("java.io.tmpdir"));
      bank =
          Bank.open(DatabaseOptions.installed(), 8, parent, Bank.SMALL_JVMS, System.out::println);
      for (int i = 0; i < 3; i++) {
        INSTANCES.add(bank.startRemote(TTL, TIMEOUT));
      }
    }
    isSound = false;
    coordinator = INSTANCES.get(0);
  }

  @AfterAll
  static void closeBank() {
    if (bank != null) {
      bank.close();
    }
    INSTANCES.clear();
  }

  @ParameterizedTest
  @EnumSource
  void othersFinishForTheCoordinator(Fault fault) throws Exception {
    pauseAtEveryStep();

    fault.strike(coordinator.process());

    awaitNothingPrepared(bank.databases());
    for (Step step : Step.values()) {
      assertThat(bank.hasCommitted(accounts.get(step))).as(step.text()).isEqualTo(step.isDecided());
    }
    fault.heal(coordinator.process());
    // One that wakes up sends its second prepare after the first branch was rolled back.
    check(fault == Fault.KILL ? Map.of() : resumeAndHear());
  }

  @ParameterizedTest
  @EnumSource
  void anotherResolverTakesOverInTheMiddleOfTheWork(Fault fault) throws Exception {
    List<Instance> others = new ArrayList<>(INSTANCES.subList(1, 3));
    for (Instance instance : INSTANCES) {
      instance.holdResolver();
    }
    pauseAtEveryStep();
    coordinator.process().freeze();
    Bank.await(
        "a resolver is about to finish a branch",
        () -> others.get(0).isResolverHeld() || others.get(1).isResolverHeld());
    Instance resolver = others.remove(others.get(0).isResolverHeld() ? 0 : 1);

    fault.strike(resolver.process());

    others.get(0).resume();
    awaitNothingPrepared(bank.databases());
    fault.heal(resolver.process());
    resolver.resume(); // one that wakes up sends a call that is long out of date
    coordinator.process().thaw();
    check(resumeAndHear());
  }

  @ParameterizedTest
  @EnumSource
  void transfersEndWithoutTheLeaderOfTheLockCluster(Fault fault) throws Exception {
    pauseAtEveryStep();
    Server leader = bank.leader();

    fault.strike(leader);

    Map<Step, Told> answers = resumeAndHear();
    awaitNothingPrepared(bank.databases());
    fault.heal(leader);
    check(answers);
  }

  @ParameterizedTest
  @CsvSource({"KILL, 0", "KILL, 1", "FREEZE, 0", "FREEZE, 1"})
  void aDatabaseCatchesUpAndDoesNotHoldUpTheOther(Fault fault, int index) throws Exception {
    pauseAtEveryStep();
    Server database = bank.databases().get(index).server();

    fault.strike(database);

    coordinator.resume();
    awaitNothingPrepared(List.of(bank.databases().get(1 - index)));
    fault.heal(database);
    check(resumeAndHear());
  }

  private void pauseAtEveryStep() throws Exception {
    for (Step step : Step.values()) {
      accounts.put(step, bank.pause(coordinator, step));
    }
  }

  private Map<Step, Told> resumeAndHear() throws Exception {
    coordinator.resume();
    Map<Step, Told> answers = new EnumMap<>(Step.class);
    for (Step step : Step.values()) {
      int account = accounts.get(step);
      Bank.await(
          "the transfer that paused after " + step.text() + " returns",
          () -> coordinator.told(account) != Told.NOTHING_YET);
      answers.put(step, coordinator.told(account));
    }
    return answers;
  }

  private static void awaitNothingPrepared(List<Database> databases) throws Exception {
    for (Database database : databases) {
      Bank.await("nothing is prepared in " + database, () -> database.prepared().isEmpty());
    }
  }

  private void check(Map<Step, Told> answers) throws Exception {
    for (Step step : Step.values()) {
      int account = accounts.get(step);
      Bank.await("the rows are free after " + step.text(), () -> !bank.isLocked(account));
      boolean hasCommitted = bank.hasCommitted(account); // throws if the databases disagree
      Told told = answers.getOrDefault(step, Told.NOTHING_YET);
      System.out.println("after " + step.text() + ": told " + told + ", committed " + hasCommitted);
      assertThat(told)
          .as("the answer after %s", step.text())
          .isNotEqualTo(hasCommitted ? Told.ROLLED_BACK : Told.COMMITTED);
      assertThat(hasCommitted || !step.isDecided()).as("committed after %s", step.text()).isTrue();
    }
    awaitNothingPrepared(bank.databases());
    bank.checkSum();
    isSound = true;
  }
}
