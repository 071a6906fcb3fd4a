package io.github.multipaxos.log;

import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.CrashOutcomes;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.PowerCut;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedDirectory.Survival;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cuts the power before every file operation of a log. */
class CrashTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);

  /** The records of one run of a node before its crash. */
  private static final class RunUntilCrash {
    private final SimulatedDirectory directory;
    private final List<LogRecord> appended = new ArrayList<>();
    private final List<LogRecord> acknowledged = new ArrayList<>();
    private List<LogRecord> replayed = List.of();
    private long boot;
    private boolean ended;

    RunUntilCrash(SimulatedDirectory directory) {
      this.directory = directory;
    }

    /** Runs until the given file operation, counted from now, or to the end. */
    RunUntilCrash until(int operation) {
      directory.fault(PowerCut.after(operation));
      CheckedLog node = new CheckedLog(directory);
      try {
        boot = node.open().boot();
        replayed = node.replayed();
        story(node);
        ended = true;
      } catch (IOException | PowerCut e) {
        assertThat(e).isInstanceOf(PowerCut.class);
      }
      acknowledged.addAll(node.acknowledged());
      return this;
    }

    private void story(CheckedLog node) throws IOException {
      append(node, promised(boot));
      append(node, voted(1, boot, "one"));
      for (int slot = 2; slot <= 10; slot++) {
        append(node, voted(slot, boot, "x".repeat(100 * slot)));
        node.threads().tasks();
      }
      node.threads().idle();
      append(node, voted(11, boot, "y".repeat(6000))); // longer than a segment
      append(node, voted(12, boot, "twelve"));
      node.close();
    }

    private void append(CheckedLog node, LogRecord record) {
      appended.add(record);
      node.persist(record);
      if (!node.failures().isEmpty()) {
        throw new PowerCut();
      }
    }
  }

  @Test
  void losesNothingAcknowledgedWhereverThePowerFails() {
    boolean ended = false;
    for (int operation = 0; !ended; operation++) {
      RunUntilCrash life = new RunUntilCrash(new SimulatedDirectory()).until(operation);
      ended = life.ended;
      for (Survival survival : CrashOutcomes.of(operation)) {
        SimulatedDirectory after = life.directory.afterCrash(survival);

        RunUntilCrash next = new RunUntilCrash(after).until(Integer.MAX_VALUE);

        assertContinues(life, next);
      }
    }
  }

  @Test
  void losesNothingAcknowledgedWhenThePowerFailsAgainDuringRecovery() {
    boolean ended = false;
    for (int operation = 0; !ended; operation += 3 * ONE_IN) {
      RunUntilCrash life = new RunUntilCrash(new SimulatedDirectory()).until(operation);
      ended = life.ended;
      for (int again = 0; again < 20; again++) {
        List<Survival> survivals = CrashOutcomes.of(operation + again);
        Survival first = survivals.get(again % survivals.size());
        RunUntilCrash second = new RunUntilCrash(life.directory.afterCrash(first)).until(again);
        RunUntilCrash third =
            new RunUntilCrash(
                    second.directory.afterCrash(survivals.get((again + 3) % survivals.size())))
                .until(Integer.MAX_VALUE);

        List<LogRecord> owed = new ArrayList<>(life.acknowledged);
        if (second.boot > 0) {
          assertThat(startsWith(second.replayed, owed)).isTrue();
          owed = new ArrayList<>(second.replayed);
          owed.addAll(second.acknowledged);
        }
        assertThat(startsWith(third.replayed, owed)).isTrue();
        assertThat(third.boot).isGreaterThan(second.boot).isGreaterThan(life.boot);
      }
    }
  }

  @Test
  void losesNothingFoundAfterAKillWhenThePowerFailsNext() {
    boolean ended = false;
    for (int operation = 0; !ended; operation += ONE_IN) {
      for (int again = 16; again < 40; again += 4) {
        RunUntilCrash killed = new RunUntilCrash(new SimulatedDirectory()).until(operation);
        ended = killed.ended;
        killed.directory.killProcess();
        RunUntilCrash second = new RunUntilCrash(killed.directory).until(again);
        SimulatedDirectory after = second.directory.afterCrash(SimulatedDirectory.NOTHING);
        RunUntilCrash third = new RunUntilCrash(after).until(Integer.MAX_VALUE);

        List<LogRecord> owed = new ArrayList<>(killed.acknowledged);
        if (second.boot > 0) {
          assertThat(startsWith(second.replayed, owed)).isTrue();
          owed = new ArrayList<>(second.replayed);
          owed.addAll(second.acknowledged);
        }
        assertThat(startsWith(third.replayed, owed)).isTrue();
      }
    }
  }

  @Test
  @Tag("full")
  void manyLivesOnOneDirectoryLoseNothing() {
    Random random = new Random(5);
    List<LogRecord> owed = new ArrayList<>();
    SimulatedDirectory directory = new SimulatedDirectory();
    long boot = 0;
    for (int round = 0; round < 200; round++) {
      RunUntilCrash life = new RunUntilCrash(directory).until(random.nextInt(90));

      if (life.boot > 0) {
        assertThat(life.boot).isGreaterThan(boot);
        assertThat(startsWith(life.replayed, owed)).isTrue();
        owed = new ArrayList<>(life.replayed);
        owed.addAll(life.acknowledged);
        boot = life.boot;
      }
      List<Survival> survivals = CrashOutcomes.of(round);
      directory = life.directory.afterCrash(survivals.get(round % survivals.size()));
    }
    assertThat(boot).isGreaterThan(100);
  }

  private static boolean startsWith(List<LogRecord> all, List<LogRecord> first) {
    return all.size() >= first.size() && all.subList(0, first.size()).equals(first);
  }

  private static void assertContinues(RunUntilCrash life, RunUntilCrash next) {
    int acknowledged = life.acknowledged.size();
    assertThat(next.ended).isTrue();
    assertThat(next.boot).isGreaterThan(life.boot);
    assertThat(next.replayed).hasSizeGreaterThanOrEqualTo(acknowledged);
    assertThat(next.replayed).isEqualTo(life.appended.subList(0, next.replayed.size()));
    assertThat(next.acknowledged).isEqualTo(next.appended);
  }

  @Test
  void aLogThatForgotToSyncItsDirectoryWouldBeCaught() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory();
    StorageDirectory forgetful =
        (StorageDirectory)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StorageDirectory.class},
                (proxy, method, arguments) ->
                    method.getName().equals("force") ? null : method.invoke(directory, arguments));
    ManualScheduler threads = new ManualScheduler();
    FileLog log = SimulatedLog.in(forgetful, CheckedLog.SMALL, threads, () -> 1);
    List<LogRecord> acknowledged = new ArrayList<>();
    log.open(
        TestRecords.CLUSTER,
        TestRecords.NODE,
        Set.of(TestRecords.NODE),
        record -> {},
        (reason, cause) -> {});
    log.append(List.of(promised(1)), () -> acknowledged.add(promised(1)));
    threads.turns();

    SimulatedDirectory after = directory.afterCrash(SimulatedDirectory.NOTHING);

    assertThat(acknowledged).hasSize(1);
    assertThat(CheckedLog.recover(after)).isEmpty();
  }

  @Test
  void aDirectoryThatWasNeverOpenedToTheEndOpens() {
    assertThatCode(() -> CheckedLog.recover(new SimulatedDirectory())).doesNotThrowAnyException();
  }
}
