package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.fixture.TestRecords.decree;
import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Compacted;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a log with very many segments. */
@Tag("full")
class ManySegmentsTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  /** The cost of an operation on a log. */
  private record Cost(long operations, long listedNames) {

    static Cost of(SimulatedDirectory directory) {
      return new Cost(directory.operations().size() + directory.reads(), directory.listedNames());
    }

    Cost since(Cost earlier) {
      return new Cost(operations - earlier.operations, listedNames - earlier.listedNames);
    }

    void assertGrowsLikeTheLog(Cost ofTenTimesTheLog) {
      assertThat(ofTenTimesTheLog.operations).isLessThanOrEqualTo(11 * operations);
      assertThat(ofTenTimesTheLog.listedNames).isLessThanOrEqualTo(11 * listedNames);
    }
  }

  private static FileLog openIn(SimulatedDirectory directory, ManualScheduler threads)
      throws IOException {
    FileLog log = SimulatedLog.in(directory, CheckedLog.SMALL, threads, () -> 1);
    log.open(
        TestRecords.CLUSTER,
        TestRecords.NODE,
        Set.of(TestRecords.NODE),
        record -> {},
        (reason, cause) -> {});
    return log;
  }

  private static void persist(FileLog log, ManualScheduler threads, LogRecord... records) {
    log.append(List.of(records), () -> {});
    threads.turns();
  }

  /** Creates a log with one segment per slot. */
  private static SimulatedDirectory ofSegments(int segments) throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory();
    ManualScheduler threads = new ManualScheduler();
    FileLog log = openIn(directory, threads);
    for (int slot = 1; slot < segments; slot++) {
      persist(log, threads, voted(slot, 1, "x".repeat(2500)));
    }
    persist(log, threads, voted(segments, 1, "x".repeat(2000)), new Compacted(segments - 2));
    persist(log, threads, promised(9));
    log.close();
    assertThat(DataDirectoryFiles.segmentsIn(directory.list())).hasSize(segments);
    return directory;
  }

  @Test
  void openingReadingAndCompactingCostTenTimesAsMuchForTenTimesTheSegments() throws IOException {
    SimulatedDirectory small = ofSegments(1_000);
    SimulatedDirectory large = ofSegments(10_000);

    List<Cost> ofSmall = costs(small, 1_000);
    List<Cost> ofLarge = assertTimeoutPreemptively(MAX_WAIT, () -> costs(large, 10_000));

    for (int i = 0; i < ofSmall.size(); i++) {
      ofSmall.get(i).assertGrowsLikeTheLog(ofLarge.get(i));
    }
  }

  /** Opens the log, reads ten slots, and compacts it. */
  private static List<Cost> costs(SimulatedDirectory directory, int segments) throws IOException {
    Cost start = Cost.of(directory);
    FileLog log = openIn(directory, new ManualScheduler());
    Cost opened = Cost.of(directory);
    for (long slot = 1; slot < 10; slot++) {
      assertThat(log.read(slot, slot, Long.MAX_VALUE)).containsExactly(decree("x".repeat(2500)));
    }
    Cost read = Cost.of(directory);
    log.compact(segments - 2);
    assertThat(DataDirectoryFiles.segmentsIn(directory.list())).hasSizeLessThan(4);
    Cost compacted = Cost.of(directory);
    assertThat(log.read(1, 9, Long.MAX_VALUE)).isEmpty();
    assertThat(Cost.of(directory)).as("a look for what has gone").isEqualTo(compacted);
    log.close();
    return List.of(opened.since(start), read.since(opened), compacted.since(read));
  }
}
