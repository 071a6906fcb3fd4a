package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Checks the behaviour of a log that can no longer guarantee durability. All checks need {@link
 * StorageFaults}. Part of {@link DurableLogConformance}.
 */
interface LogFailureConformance extends LogFixture {

  /**
   * "Notifies its FailureListener", "at most once", with "a sentence that … says what happened".
   */
  @Test
  default void reportsAFailureOnce() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    int failures;
    LogProbe log = LogProbe.open(this, storage);
    try {
      faults.failNextSync();
      log.append(SampleRecords.voted(1));
      assertFalse(
          log.awaitFailure().isBlank(), "the log must pass a reason to FailureListener.failed");
      log.append(SampleRecords.voted(2));
      faults.failNextSync();
      log.append(SampleRecords.voted(3));
    } finally {
      closeAfterFailure(log);
    }
    failures = log.failures();
    assertEquals(1, failures, "the log must call FailureListener.failed at most once");
  }

  /** "And never runs another callback." */
  @Test
  default void runsNoCallbackAfterAFailure() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    List<CompletableFuture<Void>> durable = new ArrayList<>();
    LogProbe log = LogProbe.open(this, storage);
    try {
      log.persist(SampleRecords.voted(1));
      faults.failNextSync();
      durable.add(log.append(SampleRecords.voted(2)));
      log.awaitFailure();
      durable.add(log.append(SampleRecords.voted(3)));
      durable.add(log.append());
    } finally {
      closeAfterFailure(log);
    }

    assertTrue(
        durable.stream().noneMatch(CompletableFuture::isDone),
        "the log must not run callbacks after a failure, because it cannot guarantee durability");
  }

  /** "This method does not throw." */
  @Test
  default void doesNotThrowOnAppendAfterAFailure() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    LogProbe log = LogProbe.open(this, storage);
    try {
      faults.failNextSync();
      log.append(SampleRecords.voted(1));
      log.awaitFailure();

      for (int i = 0; i < 10; i++) {
        log.append(SampleRecords.voted(2));
        log.append();
      }
    } finally {
      closeAfterFailure(log);
    }
  }

  /**
   * "After a failure the log ignores further records." Records reported durable before the failure
   * are kept.
   */
  @Test
  default void keepsDurableRecordsAndIgnoresAppendsAfterAFailure() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    LogProbe log = LogProbe.open(this, storage);
    try {
      log.persist(SampleRecords.votedThrough(3));
      faults.failNextSync();
      log.append(SampleRecords.voted(4));
      log.awaitFailure();
      log.append(SampleRecords.voted(5));
    } finally {
      closeAfterFailure(log);
    }

    List<LogRecord> found = LogProbe.replayOf(this, storage);
    assertTrue(
        found.size() == 3 || found.size() == 4,
        "the log must replay 3 durable records, perhaps the one whose sync failed, and no record"
            + " appended after the failure, but replayed "
            + found);
    assertEquals(
        SampleRecords.votedThrough(found.size()),
        found,
        "the log must keep the records that it reported durable before the failure");
  }

  /** Closes a failed log, which may throw because it cannot make all records durable. */
  private static void closeAfterFailure(LogProbe log) {
    try {
      log.close();
    } catch (IOException e) {
      // allowed after a failure
    }
  }
}
