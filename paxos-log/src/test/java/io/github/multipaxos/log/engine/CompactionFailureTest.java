package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Compacted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests disk failures during a compaction, and closing the log during one. */
class CompactionFailureTest {

  private static CheckedLog readyToCompact() throws IOException {
    CheckedLog node = new CheckedLog(new SimulatedDirectory());
    node.open();
    for (int slot = 1; slot <= 20; slot++) {
      node.persist(voted(slot, 1, "x".repeat(500)));
    }
    node.persist(new Compacted(12), promised(9), new ChosenThrough(12));
    return node;
  }

  /** Makes one operation fail. After a failed sync, the cached bytes of the file count as clean. */
  private static void failOnce(SimulatedDirectory directory, int operation) {
    int[] left = {operation};
    directory.fault(
        name -> {
          if (left[0]-- == 0) {
            if (name.equals("force identity")) {
              directory.forgetUnsynced("identity");
            }
            throw new IOException("Input/output error");
          }
        });
  }

  @Test
  void aFailureAnywhereLosesNothingThatCounts() throws IOException {
    List<String> failed = new ArrayList<>();
    for (int operation = 0; ; operation++) {
      CheckedLog node = readyToCompact();
      List<LogRecord> owed = List.copyOf(node.acknowledged());
      int before = node.directory().operations().size();
      failOnce(node.directory(), operation);
      if (compacts(node)) {
        break;
      }
      failed.add(node.directory().operations().get(before + operation));

      assertFinds(node.directory().afterCrash(SimulatedDirectory.NOTHING), owed);
      assertFinds(node.directory().afterCrash(SimulatedDirectory.EVERYTHING), owed);
      assertGoesOn(node);
    }
    assertThat(failed)
        .contains(
            "write identity", "force identity", "rename segment-000000000001.log reserve-1.tmp")
        .contains("force directory");
  }

  private static boolean compacts(CheckedLog node) {
    try {
      node.log().compact(12);
      return true;
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("Input/output error");
      return false;
    }
  }

  private static void assertFinds(SimulatedDirectory after, List<LogRecord> owed)
      throws IOException {
    List<LogRecord> found = CheckedLog.recover(after);
    assertThat(found).isEqualTo(owed.subList(owed.size() - found.size(), owed.size()));
    assertThat(found).contains(voted(13, 1, "x".repeat(500)), promised(9), new Compacted(12));
  }

  /**
   * The log itself has not failed: it accepts records, and the next compaction removes the
   * remaining segments.
   */
  private static void assertGoesOn(CheckedLog node) throws IOException {
    for (int slot = 21; slot <= 30; slot++) {
      node.persist(voted(slot, 1, "x".repeat(500)));
    }
    node.persist(new Compacted(24), promised(9), new ChosenThrough(24));
    assertThat(node.failures()).isEmpty();
    List<LogRecord> owed = node.acknowledged();
    assertThat(owed).hasSize(36);

    node.log().compact(24);

    long first = DataDirectoryFiles.segmentsIn(node.directory().list()).get(0);
    assertThat(first).isGreaterThan(6);
    List<LogRecord> found =
        CheckedLog.recover(node.directory().afterCrash(SimulatedDirectory.NOTHING));
    assertThat(found).isEqualTo(owed.subList(36 - found.size(), 36));
    assertThat(found).contains(voted(25, 1, "x".repeat(500)), promised(9));
  }

  @Test
  void aFailureOfTheIdentityIsToldWithItsPath() throws IOException {
    CheckedLog node = readyToCompact();
    failOnce(node.directory(), 1);

    assertThatThrownBy(() -> node.log().compact(12))
        .isInstanceOf(IOException.class)
        .hasMessage("cannot write /simulated/identity: Input/output error");
  }

  @Test
  void aFullDiskHindersNoCompaction() throws IOException {
    CheckedLog node = readyToCompact();
    long used = 0;
    for (String name : node.directory().list()) {
      used += node.directory().bytes(name).length;
    }
    node.directory().capacityBytes(used);

    node.log().compact(12);

    assertThat(DataDirectoryFiles.segmentsIn(node.directory().list()).get(0)).isGreaterThan(3);
  }

  /** After closing a log, the caller may open another one in the directory, or delete it. */
  @Test
  void closingWaitsForTheCompactionUnderWay() throws Exception {
    CheckedLog node = readyToCompact();
    AtomicReference<Thread> closing = new AtomicReference<>();
    AtomicInteger operationsAfterClosing = new AtomicInteger();
    FutureTask<Void> close =
        new FutureTask<>(
            () -> {
              node.close();
              node.directory().fault(name -> operationsAfterClosing.incrementAndGet());
              return null;
            });
    node.directory()
        .fault(
            name -> {
              if (name.startsWith("rename segment") && closing.get() == null) {
                Thread thread = new Thread(close, "closing");
                closing.set(thread);
                thread.start();
                awaitRest(thread);
              }
            });

    node.log().compact(12);
    close.get();
    closing.get().join();

    assertThat(operationsAfterClosing).hasValue(0);
    List<Long> left = DataDirectoryFiles.segmentsIn(node.directory().list());
    assertThat(CheckedLog.recover(node.directory().copy())).contains(promised(9));
    assertThat(left.get(0)).isGreaterThan(3);
  }

  /** Waits until the thread is blocked or has ended. */
  private static void awaitRest(Thread thread) {
    while (thread.getState() != Thread.State.BLOCKED
        && thread.getState() != Thread.State.TERMINATED) {
      Thread.onSpinWait();
    }
  }
}
