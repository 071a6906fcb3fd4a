package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.CrashOutcomes;
import io.github.multipaxos.log.fixture.PowerCut;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedDirectory.Survival;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Voted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Crashes before every file operation while a log is compacted repeatedly. */
class CompactionCrashTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);

  /** A node that appends and compacts, also at the same time, until it crashes. */
  private static final class RunUntilCrash {
    private final SimulatedDirectory directory;
    private final CheckedLog node;
    private final List<LogRecord> appended = new ArrayList<>();
    private long slot;
    private int gone;
    private boolean ended;

    RunUntilCrash(SimulatedDirectory directory) {
      this.directory = directory;
      this.node = new CheckedLog(directory);
    }

    /** Runs until the given file operation, counted from now, or to the end. */
    RunUntilCrash until(int operation) throws IOException {
      SimulatedDirectory.FileFault cut = PowerCut.after(operation);
      directory.fault(cut);
      try {
        node.open();
        directory.fault(
            name -> {
              cut.before(name);
              if (name.startsWith("delete segment") || name.startsWith("rename segment")) {
                gone++;
                append(voted(++slot, 9, "while a segment goes" + "-".repeat(900)));
              }
            });
        story();
        ended = true;
      } catch (PowerCut e) {
        // the test checks what was done before the power cut
      } catch (IOException e) {
        assertThat(e.getSuppressed()).hasAtLeastOneElementOfType(PowerCut.class); // in close
      }
      return this;
    }

    private void story() throws IOException {
      append(promised(1));
      for (int counter = 2; counter <= 4; counter++) {
        for (int i = 0; i < 8; i++) {
          append(voted(++slot, counter, "x".repeat(500)));
          node.threads().tasks();
        }
        if (counter == 3) {
          append(voted(500, counter, "far above"));
        }
        append(new Compacted(slot - 2), promised(counter), new ChosenThrough(slot - 1));
        node.log().compact(slot - 2);
      }
      node.close();
    }

    private void append(LogRecord... records) {
      appended.addAll(List.of(records));
      node.persist(records);
      if (!node.failures().isEmpty()) {
        throw new PowerCut();
      }
    }

    /** Returns everything that was or may have become durable, from the oldest segment on. */
    List<LogRecord> all() {
      List<LogRecord> all = new ArrayList<>(node.replayed());
      all.addAll(appended);
      return all;
    }

    int owed() {
      return node.replayed().size() + node.acknowledged().size();
    }
  }

  /**
   * After a restart, all records that are still needed exist; only segments at the front were
   * removed.
   */
  private static void assertFinds(List<LogRecord> found, RunUntilCrash life) {
    List<LogRecord> all = life.all();
    int dropped = found.isEmpty() ? 0 : Collections.lastIndexOfSubList(all, found);
    int compacted = lastCompacted(all.subList(0, life.owed()));
    assertThat(dropped).as("found one stretch").isNotNegative();
    assertThat(dropped + found.size()).as("found to the end").isGreaterThanOrEqualTo(life.owed());
    assertThat(dropped).as("found the mark").isLessThanOrEqualTo(Math.max(0, compacted));
    for (LogRecord gone : all.subList(0, dropped)) {
      long through = ((Compacted) all.get(compacted)).throughSlot();
      assertThat(gone).isNotEqualTo(voted(500, 3, "far above"));
      if (gone instanceof Voted voted) {
        assertThat(voted.slot()).isLessThanOrEqualTo(through);
      }
    }
  }

  private static int lastCompacted(List<LogRecord> records) {
    int last = -1;
    for (int i = 0; i < records.size(); i++) {
      last = records.get(i) instanceof Compacted ? i : last;
    }
    return last;
  }

  private static void assertNoLeftovers(SimulatedDirectory directory) throws IOException {
    List<Long> numbers = DataDirectoryFiles.segmentsIn(directory.list());
    try (IdentityFile identity =
        IdentityFile.open(
            directory, TestRecords.CLUSTER, TestRecords.NODE, Set.of(TestRecords.NODE))) {
      assertThat(numbers.get(0)).isEqualTo(identity.firstSegment());
      assertThat(numbers.get(numbers.size() - 1)).isEqualTo(identity.lastSegment());
    }
  }

  @Test
  void losesNothingThatCountsWhereverThePowerFails() throws IOException {
    int compacted = 0;
    boolean ended = false;
    for (int operation = 0; !ended; operation += ONE_IN) {
      RunUntilCrash life = new RunUntilCrash(new SimulatedDirectory()).until(operation);
      ended = life.ended;
      for (Survival survival : CrashOutcomes.of(operation)) {
        SimulatedDirectory after = life.directory.afterCrash(survival);

        RunUntilCrash next = new RunUntilCrash(after).until(Integer.MAX_VALUE);

        assertFinds(next.node.replayed(), life);
        assertThat(next.ended).isTrue();
        assertNoLeftovers(after);
        compacted += next.node.replayed().contains(promised(1)) ? 0 : 1;
      }
    }
    assertThat(compacted).as("crashes after something was dropped").isGreaterThan(200 / ONE_IN);
  }

  @Test
  void losesNothingThatCountsWhenThePowerFailsAgainWhileTheLogIsOpened() throws IOException {
    boolean ended = false;
    for (int operation = 60; !ended; operation += 2 * ONE_IN) {
      RunUntilCrash life = new RunUntilCrash(new SimulatedDirectory()).until(operation);
      ended = life.ended;
      List<Survival> survivals = CrashOutcomes.of(operation);
      for (int again = 0; again < 18; again++) {
        SimulatedDirectory after = life.directory.afterCrash(survivals.get(again % 6));
        openUntil(again, after);
        SimulatedDirectory third = after.afterCrash(survivals.get((again + 3) % 6));

        RunUntilCrash next = new RunUntilCrash(third).until(Integer.MAX_VALUE);

        assertFinds(next.node.replayed(), life);
        assertNoLeftovers(third);
      }
    }
  }

  private static void openUntil(int operation, SimulatedDirectory directory) throws IOException {
    directory.fault(PowerCut.after(operation));
    try {
      new CheckedLog(directory).open();
    } catch (PowerCut e) {
      // the test checks what was done before the power cut
    }
  }

  @Test
  void losesNothingThatCountsWhenAProcessIsKilledAndThePowerFailsNext() throws IOException {
    boolean ended = false;
    for (int operation = 60; !ended; operation++) {
      RunUntilCrash killed = new RunUntilCrash(new SimulatedDirectory()).until(operation);
      ended = killed.ended;
      killed.directory.killProcess();
      List<LogRecord> replayed = CheckedLog.recover(killed.directory);
      assertFinds(replayed, killed);
      SimulatedDirectory after = killed.directory.afterCrash(SimulatedDirectory.NOTHING);

      List<LogRecord> found = CheckedLog.recover(after);

      assertThat(found).isEqualTo(replayed);
      assertNoLeftovers(after);
    }
  }

  @Test
  void theStoryOfTheseTestsDropsSegmentsMoreThanOnceAndUsesThemAgain() throws IOException {
    RunUntilCrash life = new RunUntilCrash(new SimulatedDirectory()).until(Integer.MAX_VALUE);

    assertThat(life.ended).isTrue();
    assertThat(life.gone).isGreaterThan(4);
    assertThat(life.directory.operations())
        .anyMatch(operation -> operation.matches("rename reserve-\\d+.tmp segment-\\d+.log"));
    assertThat(life.node.replayed()).isEmpty();
    assertThat(DataDirectoryFiles.segmentsIn(life.directory.list()).get(0)).isGreaterThan(4);
  }
}
