package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.CrashOutcomes;
import io.github.multipaxos.log.fixture.PowerCut;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedDirectory.Survival;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What the start of a new group costs on the disk. */
class NewSharedLogTest {

  private static final int KIB = 1024;
  private static final FileLogOptions OPTIONS = FileLogOptions.DEFAULT.withSegmentBytes(4096 * KIB);

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private final CheckedLog log = shared(directory);

  private static CheckedLog shared(SimulatedDirectory directory) {
    return new CheckedLog(directory, OPTIONS, new SharedMemory());
  }

  @Test
  void opensWithElevenSyncsAndAShortSegment() throws IOException {
    log.open();

    assertThat(directory.operations())
        .filteredOn(it -> it.startsWith("force"))
        .containsExactly(
            "force identity.tmp",
            "force directory",
            "force peers.tmp",
            "force directory",
            "force next-1.tmp", // the zeros
            "force next-1.tmp", // the header
            "force next-1.tmp",
            "force directory",
            "force identity",
            "force identity",
            "force " + LogFormat.segmentName(1));
    assertThat(directory.bytes()).isBetween(512L * KIB, 560L * KIB);
  }

  @Test
  void preparesAUsualSegmentOnlyWhenItIsInUse() throws IOException {
    log.open();
    long opened = directory.bytes();

    log.vote(1, 25);
    log.threads().tasks();
    assertThat(directory.bytes()).isEqualTo(opened);

    log.vote(26, 32);
    log.threads().tasks();
    assertThat(directory.bytes()).isEqualTo(opened + OPTIONS.segmentBytes());
  }

  @Test
  void waitsOnAFullDiskAndContinuesInAUsualSegment() throws IOException {
    log.open();
    directory.capacityBytes(directory.bytes());

    log.persist(voted(1, 1, "x".repeat(600 * KIB)));
    log.threads().tasks();
    assertThat(log.acknowledged()).isEmpty();
    assertThat(log.shortages()).hasSize(1);

    directory.disableFaults();
    log.threads().delayedTasks();
    log.threads().turns();
    log.close();
    assertThat(directory.bytes(LogFormat.segmentName(2))).hasSize(4096 * KIB);
    assertThat(CheckedLog.recover(directory)).hasSize(1).isEqualTo(log.acknowledged());
  }

  @Test
  void givesALoneLogAShortFirstSegmentToo() throws IOException {
    new CheckedLog(directory, OPTIONS).open();

    assertThat(directory.bytes(LogFormat.segmentName(1))).hasSize(512 * KIB);
  }

  @Test
  void fillsTheNextSegmentWithoutAPauseWhenTheShortOneIsNearlyFull() throws IOException {
    CheckedLog lone = new CheckedLog(directory, OPTIONS);
    lone.open();
    long opened = directory.bytes();

    lone.persist(voted(1, 1, "x".repeat(460 * KIB)));
    lone.threads().tasks();

    assertThat(directory.bytes()).isEqualTo(opened + OPTIONS.segmentBytes());
    assertThat(lone.threads().pauses()).isZero();
  }

  @Test
  void losesNothingWhereverThePowerFailsDuringItsCreation() throws IOException {
    boolean hasEnded = false;
    for (int operation = 0; !hasEnded; operation++) {
      CheckedLog first = shared(new SimulatedDirectory());
      first.directory().fault(PowerCut.after(operation));
      long boot = 0;
      try {
        boot = first.open().boot();
        first.persist(promised(1));
        hasEnded = !first.acknowledged().isEmpty();
      } catch (PowerCut expected) {
        // The next start shows what is left.
      }
      for (Survival survival : CrashOutcomes.of(operation)) {
        CheckedLog next = shared(first.directory().afterCrash(survival));

        assertThat(next.open().boot()).isGreaterThan(boot);
        assertThat(next.replayed()).containsAll(first.acknowledged());
      }
    }
  }
}
