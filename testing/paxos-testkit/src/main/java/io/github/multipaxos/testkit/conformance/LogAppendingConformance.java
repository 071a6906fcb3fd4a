package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks {@link io.github.multipaxos.spi.DurableLog#append} without failures. Part of {@link
 * DurableLogConformance}.
 */
interface LogAppendingConformance extends LogFixture {

  /** "Callbacks run … in the order of the calls." */
  @Test
  default void runsCallbacksInOrder() throws Exception {
    int appends = 500;
    List<Integer> ran = Collections.synchronizedList(new ArrayList<>());
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      for (int i = 0; i < appends; i++) {
        int number = i;
        List<LogRecord> records = i % 7 == 0 ? List.of() : List.of(SampleRecords.voted(i + 1));
        log.append(records, () -> ran.add(number));
      }
      log.persist();

      assertEquals(
          IntStream.range(0, appends).boxed().toList(),
          List.copyOf(ran),
          "callbacks must run in the order of the append calls");
    }
  }

  /** "Callbacks run one at a time." */
  @Test
  default void runsCallbacksOneAtATime() throws Exception {
    CountDownLatch second = new CountDownLatch(1);
    CompletableFuture<Boolean> overlapped = new CompletableFuture<>();
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      log.append(
          List.of(SampleRecords.voted(1)),
          () -> overlapped.complete(happensWithin(second, Duration.ofMillis(500))));
      log.append(List.of(SampleRecords.voted(2)), second::countDown);
      log.persist(SampleRecords.voted(3));

      assertFalse(
          log.await(overlapped, "the first callback returned"),
          "callbacks must run one at a time, but two ran concurrently");
    }
  }

  private static boolean happensWithin(CountDownLatch latch, Duration duration) {
    try {
      return latch.await(duration.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** "On a thread of the log." */
  @Test
  default void runsCallbacksOnItsOwnThread() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      for (List<LogRecord> records : List.of(SampleRecords.votedThrough(1), List.<LogRecord>of())) {
        CompletableFuture<Thread> ranOn = new CompletableFuture<>();
        log.append(records, () -> ranOn.complete(Thread.currentThread()));

        assertNotSame(
            Thread.currentThread(),
            log.await(ranOn, "the log ran a callback"),
            "callbacks must run on a thread of the log, not on the thread that appends");
      }
    }
  }

  /**
   * "Runs once these records, and all records appended before, would survive a power failure": this
   * check kills the process instead.
   */
  @Test
  default void keepsDurableRecordsAfterAKill() throws Exception {
    LogStorage storage = newStorage();
    assertKeepsDurableRecords(storage, storage::afterKill);
    LogStorage other = newStorage();
    assertKeepsEachKind(other, other::afterKill);
  }

  /** "Runs once these records, and all records appended before, would survive a power failure." */
  @Test
  default void keepsDurableRecordsAfterAPowerCut() throws Exception {
    LogStorage storage = newStorage();
    assertKeepsDurableRecords(storage, faultsOf(storage)::afterPowerCut);
    LogStorage other = newStorage();
    assertKeepsEachKind(other, faultsOf(other)::afterPowerCut);
  }

  /** Appends each record alone, so that the sync of another kind cannot cover for it. */
  private void assertKeepsEachKind(LogStorage storage, Crash crash) throws Exception {
    List<LogRecord> records =
        List.of(
            SampleRecords.voted(1),
            new LogRecord.Promised(SampleRecords.ballot(2, 1)),
            new LogRecord.Learnt(1, SampleRecords.decree("learnt")),
            new LogRecord.ChosenThrough(1),
            new LogRecord.Installed(5),
            new LogRecord.Compacted(5));
    try (LogProbe log = LogProbe.open(this, storage)) {
      for (int i = 0; i < records.size(); i++) {
        log.persist(records.get(i));
        assertSurvived(records, i + 1, replayAfterCrash(crash.storageAfterCrash()));
      }
    }
  }

  private void assertKeepsDurableRecords(LogStorage storage, Crash crash) throws Exception {
    List<LogRecord> appended = SampleRecords.votedThrough(60);
    List<CompletableFuture<LogStorage>> crashed = new ArrayList<>();
    try (LogProbe log = LogProbe.open(this, storage)) {
      for (int first = 0; first < appended.size(); first += 3) {
        CompletableFuture<LogStorage> left = new CompletableFuture<>();
        crashed.add(left);
        log.append(appended.subList(first, first + 3), () -> crash(crash, left));
      }
      int durable = 0;
      for (CompletableFuture<LogStorage> left : crashed) {
        durable += 3;
        LogStorage found = log.await(left, "the log ran the callback of an append");
        assertSurvived(appended, durable, replayAfterCrash(found));
      }
    }
  }

  private List<LogRecord> replayAfterCrash(LogStorage left) throws Exception {
    try {
      return LogProbe.replayOf(this, left);
    } catch (IOException e) {
      throw new AssertionError("records must survive a crash, but the log does not open", e);
    }
  }

  private static void crash(Crash crash, CompletableFuture<LogStorage> left) {
    try {
      left.complete(crash.storageAfterCrash());
    } catch (Exception e) {
      left.completeExceptionally(e);
    }
  }

  private static void assertSurvived(List<LogRecord> appended, int durable, List<LogRecord> found) {
    assertTrue(
        found.size() >= durable,
        "records must survive a crash once their callback has run: "
            + durable
            + " were reported durable, but the log replayed only "
            + found.size());
    assertEquals(
        appended.subList(0, found.size()),
        found,
        "after a crash, the log must replay the oldest appended records, in order");
  }

  /** Records appended after a crash follow those that survived it. */
  @Test
  default void appendsAfterTheRecordsThatSurvivedACrash() throws Exception {
    LogStorage storage = newStorage();
    LogStorage left;
    try (LogProbe log = LogProbe.open(this, storage)) {
      log.persist(SampleRecords.votedThrough(2));
      log.append(SampleRecords.voted(3));
      left = storage.afterKill();
    }
    List<LogRecord> expected = new ArrayList<>();
    try (LogProbe log = LogProbe.open(this, left)) {
      expected.addAll(log.replayed());
      log.persist(SampleRecords.voted(9));
      expected.add(SampleRecords.voted(9));
    }

    assertEquals(
        expected,
        LogProbe.replayOf(this, left),
        "new records must follow those that survived the crash");
    assertEquals(
        expected,
        LogProbe.replayOf(this, left.afterKill()),
        "all records must also survive a second crash");
  }

  /** "If records is empty, the callback runs after the callbacks of earlier calls." */
  @Test
  default void runsTheCallbackOfAnEmptyAppendAfterEarlierCallbacks() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    try (LogProbe log = LogProbe.open(this, storage)) {
      CompletableFuture<Void> full;
      CompletableFuture<Boolean> inOrder = new CompletableFuture<>();
      faults.stallSyncs();
      try {
        full = log.append(SampleRecords.voted(1));
        log.append(List.of(), () -> inOrder.complete(full.isDone()));
      } finally {
        faults.resumeSyncs();
      }

      assertTrue(
          log.await(inOrder, "the log ran the callback of an empty append"),
          "the callback of an empty append must run after those of earlier appends");
    }
  }

  /**
   * "Without an additional sync." A log may sync for its own reasons while it is idle, and such a
   * sync may hang in this check. The check therefore makes several attempts.
   */
  @Test
  default void needsNoSyncForAnEmptyAppend() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    try (LogProbe log = LogProbe.open(this, storage)) {
      boolean ran = false;
      for (int attempt = 0; attempt < 5 && !ran; attempt++) {
        log.persist(SampleRecords.voted(1));
        faults.stallSyncs();
        try {
          CountDownLatch empty = new CountDownLatch(1);
          log.append(List.of(), empty::countDown);
          ran = happensWithin(empty, timeout().dividedBy(5));
        } finally {
          faults.resumeSyncs();
        }
      }

      assertTrue(ran, "an empty append must not need a sync if all earlier records are durable");
    }
  }

  /** "Returns without waiting for the disk … must accept records while a sync is in progress." */
  @Test
  default void acceptsRecordsWhileASyncHangs() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    List<LogRecord> records = SampleRecords.votedThrough(100);
    try (LogProbe log = LogProbe.open(this, storage)) {
      List<CompletableFuture<Void>> durable = new ArrayList<>();
      faults.stallSyncs();
      try {
        assertTimeoutPreemptively(
            timeout(),
            () -> records.forEach(record -> durable.add(log.append(record))),
            "append must accept records while a sync is in progress, but it blocked");
        assertTrue(
            durable.stream().noneMatch(CompletableFuture::isDone),
            "callbacks must not run before the sync has finished");
      } finally {
        faults.resumeSyncs();
      }
      for (CompletableFuture<Void> each : durable) {
        log.awaitDurable(each);
      }
    }
    assertEquals(
        records,
        LogProbe.replayOf(this, storage),
        "the log must replay all appended records, oldest first");
  }
}
