package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {

  private static final long EVERY_BYTES = 256 << 20;
  private static final long BLOCK_BYTES = 4096;

  private long bytesOfASlot = BLOCK_BYTES;
  private int questions = 0;
  private long snapshotBytes = 0;

  private final SnapshotSchedule schedule =
      new SnapshotSchedule(EVERY_BYTES, this::storedBytes, () -> snapshotBytes, () -> 0, 0);

  private long storedBytes(long first, long through) {
    questions++;
    return (through - first + 1) * bytesOfASlot;
  }

  /** Applies slots until a snapshot is due, and returns the last slot. */
  private long applyUntilDue(long decreeBytes) {
    long slot = 0;
    while (!schedule.isDue()) {
      slot++;
      schedule.onApplied(slot, decreeBytes);
    }
    return slot;
  }

  /** A caller may pass the check for a closed node a moment before the node closes. */
  @Test
  void rejectsARequestThatArrivesAfterItWasClosed() {
    RejectedException stopped = new RejectedException(ErrorCodes.STOPPED, "the node closed");
    CompletableFuture<Long> before = schedule.request();

    schedule.close(stopped);

    assertThat(before).isCompletedExceptionally();
    assertThat(schedule.request()).isCompletedExceptionally();
  }

  @Test
  void isDueWhenLoneWritesFillTheDisk() {
    long slot = applyUntilDue(100);

    assertThat(slot * BLOCK_BYTES).isBetween(EVERY_BYTES, EVERY_BYTES + 16 * BLOCK_BYTES);
  }

  @Test
  void comesEarlyByUpToAQuarterSoThatMembersDiffer() {
    SnapshotSchedule early = new SnapshotSchedule(EVERY_BYTES, (a, b) -> 0, () -> 0, () -> 1, 0);

    early.onApplied(1, EVERY_BYTES * 3 / 4 - 1);
    assertThat(early.isDue()).isFalse();
    early.onApplied(2, 1);
    assertThat(early.isDue()).isTrue();
    assertThat(early.expectedGrowth()).isEqualTo(EVERY_BYTES);
  }

  @Test
  void keepsItsDistanceFromOtherMembersWithoutMoreSnapshots() {
    SnapshotSchedule early =
        new SnapshotSchedule(100, (a, b) -> 0, () -> snapshotBytes, () -> 1, 0);

    assertThat(intervalsOf(early)).containsExactly(75, 100, 100);
    snapshotBytes = 400;
    assertThat(intervalsOf(early)).containsExactly(325, 400, 400);
  }

  @Test
  void comesEarlyOnceMoreAfterWhatBringsMembersIntoStep() {
    SnapshotSchedule early = new SnapshotSchedule(100, (a, b) -> 0, () -> 0, () -> 1, 0);
    intervalsOf(early);

    early.onInstalled(1);
    assertThat(intervalsOf(early)).containsExactly(75, 100, 100);
    early.onPostponed();
    assertThat(intervalsOf(early)).containsExactly(100, 75, 100);
    var unused = early.request();
    early.onBegun(1);
    early.reject(new RejectedException(ErrorCodes.STOPPED, "the request is over"));
    assertThat(intervalsOf(early)).containsExactly(75, 100, 100);
  }

  /** Returns the growth of the log before each of the next three snapshots. */
  private static int[] intervalsOf(SnapshotSchedule schedule) {
    int[] bytes = new int[3];
    for (int i = 0; i < bytes.length; i++) {
      for (; !schedule.isDue(); bytes[i]++) {
        schedule.onApplied(1, 1);
      }
      schedule.onBegun(1);
    }
    return bytes;
  }

  @Test
  void waitsForAsMuchLogAsALargeSnapshotHasBytes() {
    snapshotBytes = 4 * EVERY_BYTES;

    long slot = applyUntilDue(100);

    assertThat(slot * BLOCK_BYTES).isBetween(snapshotBytes, snapshotBytes + 16 * BLOCK_BYTES);
  }

  @Test
  void isNotDueEarlyWhereDecreesTakeLessOfTheDiskThanOfTheHeap() {
    bytesOfASlot = 5000;

    long slot = applyUntilDue(12_000);

    assertThat(slot * bytesOfASlot).isGreaterThan(EVERY_BYTES * 9 / 10);
  }

  @Test
  void seldomAsksTheLogWhileTheLimitIsFar() {
    long slot = applyUntilDue(100);

    assertThat(slot).isGreaterThan(60_000);
    assertThat(questions).isLessThan(100);
  }

  @Test
  void doesNotAskForTheSizeOfTheSnapshotWhileTheLimitIsFar() {
    SnapshotSchedule far =
        new SnapshotSchedule(EVERY_BYTES, (a, b) -> 0, () -> questions++, () -> 1, 0);

    for (int slot = 1; slot <= 1000; slot++) {
      far.onApplied(slot, 100);
      assertThat(far.isDue()).isFalse();
    }

    assertThat(questions).isZero();
  }

  @Test
  void countsTheDecreesThemselvesWhereTheLogAddsNothing() {
    bytesOfASlot = 0;

    assertThat(applyUntilDue(1 << 20)).isEqualTo(256);
  }
}
