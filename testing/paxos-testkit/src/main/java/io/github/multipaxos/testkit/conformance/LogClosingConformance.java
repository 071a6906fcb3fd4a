package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.record.LogRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Checks {@link io.github.multipaxos.spi.DurableLog#close}. Part of {@link DurableLogConformance}.
 */
interface LogClosingConformance extends LogFixture {

  /** "Makes everything appended durable, runs the callbacks that are due." */
  @Test
  default void makesAllRecordsDurableOnClose() throws Exception {
    LogStorage storage = newStorage();
    List<LogRecord> records = SampleRecords.votedThrough(200);
    List<CompletableFuture<Void>> durable = new ArrayList<>();
    try (LogProbe log = LogProbe.open(this, storage)) {
      for (LogRecord record : records) {
        durable.add(log.append(record));
      }
      durable.add(log.append());

      log.closeNow();

      assertTrue(
          durable.stream().allMatch(CompletableFuture::isDone),
          "close must run the callbacks of all appends before it returns");
    }
    LogStorage left = storage.faults().isPresent() ? cut(storage) : storage.afterKill();
    assertEquals(
        records, LogProbe.replayOf(this, left), "close must make all appended records durable");
  }

  private LogStorage cut(LogStorage storage) throws Exception {
    return faultsOf(storage).afterPowerCut();
  }

  /** "Releases the log": it can be opened again at once, in the same process. */
  @Test
  default void canBeReopenedAfterClose() throws Exception {
    LogStorage storage = newStorage();
    for (int i = 0; i < 3; i++) {
      try (LogProbe log = LogProbe.open(this, storage)) {
        assertEquals(
            SampleRecords.votedThrough(i),
            log.replayed(),
            "a closed log must replay all its records when it is opened again");
        log.append(SampleRecords.voted(i + 1));
      }
    }
  }
}
