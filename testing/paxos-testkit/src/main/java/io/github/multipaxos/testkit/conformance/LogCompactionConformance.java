package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.LogEraser;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Checks {@link io.github.multipaxos.spi.DurableLog#compact}. Part of {@link
 * DurableLogConformance}. Does not check that the log deletes anything, because the log decides how
 * much it deletes, and when.
 */
interface LogCompactionConformance extends LogFixture {

  /** "The log must keep the records of slots above throughSlot." */
  @Test
  default void keepsRecordsAboveTheCompactedSlot() throws Exception {
    LogStorage storage = newStorage();
    List<LogRecord> above = new ArrayList<>();
    try (LogProbe log = LogProbe.open(this, storage)) {
      for (LogRecord record : CompactedLog.records()) {
        log.persist(record);
        if (CompactedLog.isAboveCompactedSlot(record)) {
          above.add(record);
        }
      }
      log.compact(CompactedLog.THROUGH_SLOT);
    }

    List<LogRecord> found = LogProbe.replayOf(this, storage);
    assertEquals(
        above,
        found.stream().filter(CompactedLog::isAboveCompactedSlot).toList(),
        "compact must not delete a record of a higher slot");
    assertKeeps(new LogRecord.Learnt(9, SampleRecords.decree("learnt")));
    assertKeeps(new LogRecord.Installed(9));
  }

  private void assertKeeps(LogRecord above) throws Exception {
    assertTrue(
        compactedAfter(above).contains(above),
        "compact must not delete a record of a higher slot, but deleted " + above);
  }

  /** Returns what is left of a log that has this record, and is compacted up to slot 2. */
  private List<LogRecord> compactedAfter(LogRecord early) throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(SampleRecords.voted(1), early, SampleRecords.voted(2));
      log.persist(
          new LogRecord.Compacted(2), new LogRecord.ChosenThrough(2), SampleRecords.voted(3));
      log.compact(2);
    }
    return LogProbe.replayOf(this, storage);
  }

  /** "The log must keep … the Compacted record … and every record after that one." */
  @Test
  default void keepsTheCompactedRecordAndAllLaterRecords() throws Exception {
    LogStorage storage = newStorage();
    List<LogRecord> records = CompactedLog.records();
    try (LogProbe log = CompactedLog.open(this, storage)) {
      log.compact(CompactedLog.THROUGH_SLOT);
      log.persist(SampleRecords.voted(3, 8, "voted late"));
    }
    try (LogProbe log = LogProbe.open(this, storage)) { // it must find the end of a compacted log
      log.persist(SampleRecords.voted(41));
    }

    List<LogRecord> found = LogProbe.replayOf(this, storage);
    int compacted = found.indexOf(CompactedLog.COMPACTED);
    assertTrue(compacted >= 0, CompactedLog.KEEPS_COMPACTED);
    List<LogRecord> later =
        new ArrayList<>(records.subList(records.indexOf(CompactedLog.COMPACTED), records.size()));
    later.add(SampleRecords.voted(3, 8, "voted late"));
    later.add(SampleRecords.voted(41));
    assertEquals(
        later,
        found.subList(compacted, found.size()),
        "compact must not delete a record after the Compacted record");
    // Here no earlier record of a higher slot protects it.
    assertTrue(
        compactedAfter(SampleRecords.voted(1)).contains(new LogRecord.Compacted(2)),
        CompactedLog.KEEPS_COMPACTED);
  }

  /** "Deleting must leave no gap in the sequence of records that the log replays." */
  @Test
  default void deletesOnlyTheOldestRecords() throws Exception {
    LogStorage storage = newStorage();
    List<LogRecord> records = CompactedLog.records();
    try (LogProbe log = CompactedLog.open(this, storage)) {
      log.compact(CompactedLog.THROUGH_SLOT);
    }

    List<LogRecord> found = LogProbe.replayOf(this, storage);
    assertTrue(found.size() <= records.size(), "the log replayed more records than were appended");
    assertEquals(
        records.subList(records.size() - found.size(), records.size()),
        found,
        CompactedLog.DELETES_OLDEST);
  }

  /** Decrees above the slot can still be read, before and after the log is opened again. */
  @Test
  default void readsDecreesAboveTheCompactedSlot() throws Exception {
    LogStorage storage = newStorage();
    long first = CompactedLog.THROUGH_SLOT + 1;
    List<Decree> above = CompactedLog.decrees(first);
    try (LogProbe log = CompactedLog.open(this, storage)) {
      log.compact(CompactedLog.THROUGH_SLOT);
      assertEquals(
          above,
          log.read(first, CompactedLog.LAST_SLOT),
          "read must still return the decrees above the compacted slot");
    }
    try (LogProbe log = LogProbe.open(this, storage)) {
      assertEquals(
          above,
          log.read(first, CompactedLog.LAST_SLOT),
          "read must return the decrees above the compacted slot after the log was opened again");
    }
  }

  /**
   * "Returns fewer decrees … if the next slot has no durable record": here, because it was deleted.
   */
  @Test
  default void readsCorrectDecreesOrNoneUpToTheCompactedSlot() throws Exception {
    try (LogProbe log = CompactedLog.open(this, newStorage())) {
      log.compact(CompactedLog.THROUGH_SLOT);
      for (long first = 1; first <= CompactedLog.THROUGH_SLOT; first++) {
        List<Decree> found = log.read(first, CompactedLog.LAST_SLOT);
        assertEquals(
            CompactedLog.decrees(first).subList(0, found.size()),
            found,
            "read must return the decrees from slot " + first + " on, or stop at a deleted record");
      }
    }
  }

  /** The remaining records are as durable as before the compaction. */
  @Test
  default void keepsTheCompactedLogAfterAKill() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = CompactedLog.open(this, storage)) {
      log.compact(CompactedLog.THROUGH_SLOT);
      CompactedLog.assertOnlyOldestDeleted(this, storage.afterKill());
    }
  }

  /** The remaining records are as durable as before the compaction. */
  @Test
  default void keepsTheCompactedLogAfterAPowerCut() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    try (LogProbe log = CompactedLog.open(this, storage)) {
      log.compact(CompactedLog.THROUGH_SLOT);
      CompactedLog.assertOnlyOldestDeleted(this, faults.afterPowerCut());
    }
  }

  /** A call with the same slot as before, or with a lower one, has no effect. */
  @Test
  default void ignoresACompactionUpToALowerSlot() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = CompactedLog.open(this, storage)) {
      log.compact(CompactedLog.THROUGH_SLOT);
      log.compact(1);
      log.compact(CompactedLog.THROUGH_SLOT);
      CompactedLog.assertOnlyOldestDeleted(this, storage.afterKill());
    }
  }

  /** "Called by any thread": here, while another thread appends. */
  @Test
  default void compactsWhileRecordsAreAppended() throws Exception {
    LogStorage storage = newStorage();
    AtomicLong compactable = new AtomicLong();
    long lastSlot = 60;
    try (LogProbe log = LogProbe.open(this, storage)) {
      CompletableFuture<Void> compacting =
          CompletableFuture.runAsync(() -> compactThrough(lastSlot - 5, compactable, log));
      for (long slot = 1; slot <= lastSlot; slot++) {
        long through = slot - 5;
        log.append(new LogRecord.Learnt(slot, SampleRecords.decreeOfBytes(100_000)));
        if (slot % 10 == 0) {
          log.append(
              List.of(new LogRecord.Compacted(through), new LogRecord.ChosenThrough(slot)),
              () -> compactable.set(through));
        }
      }
      log.await(compacting, "the concurrent compaction finished");
      log.persist();
      assertEquals(
          5,
          log.read(lastSlot - 4, lastSlot).size(),
          "read must return the decrees above the compacted slot");
    }
    List<LogRecord> found = LogProbe.replayOf(this, storage);
    assertTrue(found.contains(new LogRecord.Compacted(lastSlot - 5)), CompactedLog.KEEPS_COMPACTED);
    assertEquals(
        new LogRecord.ChosenThrough(lastSlot),
        found.get(found.size() - 1),
        "a compaction must not delete records that are appended meanwhile");
  }

  private static void compactThrough(long lastSlot, AtomicLong compactable, LogProbe log) {
    long deadlineNanos = System.nanoTime() + log.timeout().toNanos();
    for (long through = 0; through < lastSlot; ) {
      assertTrue(
          System.nanoTime() < deadlineNanos,
          "appended records did not become durable within the timeout");
      if (compactable.get() > through) {
        through = compactable.get();
        log.compactUnchecked(through);
      }
      Thread.onSpinWait();
    }
  }

  /** A log without a {@link LogEraser} passes. */
  @Test
  default void erasesTheSealedRecordsAndKeepsLaterOnes() throws Exception {
    LogStorage storage = newStorage();
    LogRecord later = SampleRecords.voted(12);
    try (LogProbe log = LogProbe.open(this, storage)) {
      LogEraser eraser = log.eraser().orElse(null);
      if (eraser == null) {
        return;
      }
      var unused = log.append(SampleRecords.voted(9), SampleRecords.voted(2));
      long sealed = log.await(eraser.seal(), "the seal completed");
      assertEquals(9, sealed, "seal must return the highest slot that was appended");
      log.persist(later, new LogRecord.Compacted(10), new LogRecord.ChosenThrough(11));
      log.compact(10);
      assertTrue(eraser.eraseSealed(10), "eraseSealed must end once the log is compacted");
    }

    assertEquals(
        List.of(later),
        LogProbe.replayOf(this, storage).stream()
            .filter(LogRecord.Voted.class::isInstance)
            .toList(),
        "eraseSealed must delete the sealed records, and no later ones");
  }
}
