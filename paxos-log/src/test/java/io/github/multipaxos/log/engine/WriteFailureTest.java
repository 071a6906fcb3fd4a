package io.github.multipaxos.log.engine;

import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Compacted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests failing writes and syncs, and full disks. */
class WriteFailureTest {

  private static final long SEGMENT_BYTES = CheckedLog.SMALL.segmentBytes();

  /** The files with two copies: identity and peers. */
  private static final long COPIES_BYTES = bytesWithoutSegments();

  private static long bytesWithoutSegments() {
    CheckedLog node = new CheckedLog(new SimulatedDirectory());
    try {
      node.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes(node.directory()) - SEGMENT_BYTES;
  }

  private static long bytes(SimulatedDirectory directory) {
    return directory.names().stream().mapToLong(name -> directory.bytes(name).length).sum();
  }

  private static CheckedLog opened() throws IOException {
    CheckedLog node = new CheckedLog(new SimulatedDirectory());
    node.open();
    node.persist(promised(1), voted(1, 1, "one"));
    return node;
  }

  private static void failOnce(SimulatedDirectory directory, int operation) {
    int[] left = {operation};
    directory.fault(
        name -> {
          if (left[0]-- == 0) {
            throw new IOException("Input/output error");
          }
        });
  }

  /** Fills three segments, with reserves and fences. */
  private static void story(CheckedLog node) {
    for (int slot = 2; slot <= 20; slot++) {
      node.append(voted(slot, 1, "x".repeat(400)));
      node.append();
      node.threads().turns();
      node.threads().tasks();
      node.threads().idle();
    }
  }

  private static void fillUp(SimulatedDirectory directory) {
    directory.capacityBytes(bytes(directory));
  }

  @Test
  void anyFailedOperationEndsTheLogOnceAndIsNotRetried() throws IOException {
    List<String> failed = new ArrayList<>();
    for (int operation = 0; ; operation++) {
      CheckedLog node = opened();
      int before = node.directory().operations().size();
      failOnce(node.directory(), operation);

      story(node);

      List<String> operations = node.directory().operations();
      if (before + operation >= operations.size()) {
        break;
      }
      String victim = operations.get(before + operation);
      if (node.failures().isEmpty()) {
        assertThat(victim).contains("next-"); // created again
        continue;
      }
      failed.add(victim);
      assertThat(operations.subList(before + operation + 1, operations.size()))
          .allMatch(later -> later.contains("next-"));
      assertStopped(node, "/simulated/");
    }
    assertThat(failed)
        .contains("write segment-000000000001.log", "force segment-000000000001.log")
        .contains("write identity", "force identity", "force directory");
  }

  private static void assertStopped(CheckedLog node, String place) throws IOException {
    List<LogRecord> acknowledged = List.copyOf(node.acknowledged());
    assertThat(node.failures()).hasSize(1);
    assertThat(node.failures().get(0)).contains(place, "Input/output error");

    node.persist(voted(99, 1, "late"));
    node.append();
    node.threads().turns();
    node.close();

    assertThat(node.failures()).hasSize(1);
    assertThat(node.acknowledged()).isEqualTo(acknowledged);
    SimulatedDirectory after = node.directory().afterCrash(SimulatedDirectory.NOTHING);
    assertThat(CheckedLog.recover(after)).isEqualTo(acknowledged);
  }

  private static void failNewFiles(SimulatedDirectory directory) {
    directory.fault(
        name -> {
          if (name.startsWith("create next-")) {
            throw new IOException("Input/output error");
          }
        });
  }

  @Test
  void aDiskThatFailsAtTheNextSegmentIsNoShortage() throws IOException {
    CheckedLog node = opened();
    failNewFiles(node.directory());

    story(node);

    assertThat(node.shortages()).isEmpty();
    assertStopped(node, "in /simulated:");
  }

  @Test
  void aFullDiskThatThenFailsEndsTheLog() throws IOException {
    CheckedLog node = opened();
    node.directory().capacityBytes(COPIES_BYTES + SEGMENT_BYTES);
    story(node);
    assertThat(node.log().isStalled()).isTrue();

    failNewFiles(node.directory());
    node.threads().delayedTasks();
    node.threads().turns();

    assertStopped(node, "in /simulated:");
  }

  @Test
  void onAFullDiskTheLogWaitsAndGoesOnWhenThereIsRoom() throws IOException {
    CheckedLog node = opened();
    node.directory().capacityBytes(COPIES_BYTES + SEGMENT_BYTES);

    story(node);

    assertThat(node.failures()).isEmpty();
    assertThat(node.shortages()).hasSize(1);
    assertThat(node.shortages().get(0))
        .contains("/simulated", SEGMENT_BYTES + " bytes", "No space left on device");
    assertThat(node.log().isStalled()).isTrue();
    assertThat(node.acknowledged()).hasSizeBetween(3, 20);
    SimulatedDirectory after = node.directory().afterCrash(SimulatedDirectory.NOTHING);
    assertThat(CheckedLog.recover(after)).isEqualTo(node.acknowledged());

    node.directory().capacityBytes(Long.MAX_VALUE);
    node.threads().delayedTasks();
    node.threads().turns();

    assertThat(node.log().isStalled()).isFalse();
    assertThat(node.shortages()).hasSize(2).last().isEqualTo("ended");
    assertThat(node.acknowledged()).hasSize(21);
    after = node.directory().afterCrash(SimulatedDirectory.NOTHING);
    assertThat(CheckedLog.recover(after)).isEqualTo(node.acknowledged());
  }

  @Test
  void aBatchThatNeedsALongerSegmentWaitsForThatOne() throws IOException {
    CheckedLog node = opened();
    node.directory().capacityBytes(COPIES_BYTES + 2 * SEGMENT_BYTES);

    node.persist(voted(2, 1, "long".repeat(3000)));
    node.threads().tasks();
    assertThat(node.acknowledged()).hasSize(2);
    assertThat(node.shortages()).hasSize(1);
    node.directory().capacityBytes(Long.MAX_VALUE);
    node.threads().delayedTasks();
    node.persist(voted(3, 1, "next"));

    assertThat(node.acknowledged()).hasSize(4);
    assertThat(node.failures()).isEmpty();
    SimulatedDirectory after = node.directory().afterCrash(SimulatedDirectory.NOTHING);
    assertThat(CheckedLog.recover(after)).isEqualTo(node.acknowledged());
  }

  @Test
  void attemptsBecomeRarerAndAreReportedAgainWhenTheyAreRarest() throws IOException {
    CheckedLog node = opened();
    fillUp(node.directory());
    node.persist(voted(2, 1, "x".repeat(1600)));
    node.threads().tasks();
    assertThat(node.threads().delay()).isEqualTo(Duration.ofMillis(100));

    for (int attempt = 0; attempt < 7; attempt++) {
      node.threads().delayedTasks();
    }
    assertThat(node.threads().delay()).isEqualTo(Duration.ofSeconds(10));
    assertThat(node.shortages()).hasSize(1);
    node.threads().delayedTasks();

    assertThat(node.shortages()).hasSize(2);
    assertThat(node.shortages().get(1)) // a node logs only a change of the reason
        .isEqualTo(node.shortages().get(0));
  }

  @Test
  void aSegmentThatACompactionReleasesEndsTheWaitingAtOnce() throws IOException {
    CheckedLog node = opened();
    node.vote(2, 12);
    node.persist(new Compacted(9), promised(9), new ChosenThrough(9));
    fillUp(node.directory());
    node.vote(13, 20);
    assertThat(node.log().isStalled()).isTrue();
    int acknowledged = node.acknowledged().size();

    node.log().compact(9);
    node.threads().turns();

    assertThat(node.acknowledged()).hasSizeGreaterThan(acknowledged);
    assertThat(node.failures()).isEmpty();
  }

  @Test
  void closingDuringAShortageSaysThatTheLastRecordsAreNotWritten() throws IOException {
    CheckedLog node = opened();
    fillUp(node.directory());
    node.vote(2, 9);
    assertThat(node.log().isStalled()).isTrue();

    assertThatThrownBy(node::close)
        .satisfies(e -> assertThat(e.getSuppressed()[0]).hasMessageContaining("were not written"));

    SimulatedDirectory after = node.directory().afterCrash(SimulatedDirectory.NOTHING);
    assertThat(CheckedLog.recover(after)).isEqualTo(node.acknowledged());
  }

  @Test
  void aDiskThatIsFullWhenALogIsMadeRefusesIt() {
    SimulatedDirectory directory = new SimulatedDirectory();
    directory.capacityBytes(COPIES_BYTES + SEGMENT_BYTES - 1);

    assertThatThrownBy(() -> CheckedLog.recover(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot prepare the next " + SEGMENT_BYTES + " bytes of the log")
        .hasMessageContaining("No space left on device");
    directory.capacityBytes(COPIES_BYTES + SEGMENT_BYTES);
    assertThat(directory.names()).noneMatch(name -> name.startsWith("next-"));
  }

  @Test
  void theReserveOutlivesADiskThatFillsUp() throws IOException {
    CheckedLog node = opened();
    node.persist(voted(2, 1, "x".repeat(1600)));
    node.threads().tasks();
    node.directory().capacityBytes(COPIES_BYTES + 2 * SEGMENT_BYTES);

    node.persist(voted(3, 1, "y".repeat(1600)));

    assertThat(node.failures()).isEmpty();
    assertThat(node.acknowledged()).hasSize(4);
    assertThat(node.directory().list()).contains("segment-000000000002.log");
  }

  @Test
  void aCallbackThatThrowsEndsTheLog() throws IOException {
    CheckedLog node = opened();
    List<String> ran = new ArrayList<>();
    node.log()
        .append(
            List.of(promised(2)),
            () -> {
              throw new IllegalStateException("a bug");
            });
    node.log().append(List.of(), () -> ran.add("later"));

    node.threads().turns();

    assertThat(ran).isEmpty();
    assertThat(node.failures()).hasSize(1);
    assertThat(node.failures().get(0)).contains("a bug").doesNotContain("check the disk");
  }

  @Test
  void aRecordOfMoreThanTheLogCanWriteEndsIt() throws IOException {
    CheckedLog node = opened();
    Bytes large = Bytes.wrap(new byte[1 << 26]);
    LogRecord record = new LogRecord.Learnt(2, TestRecords.decree(large));

    node.persist(record, record, record, record);

    assertThat(node.acknowledged()).hasSize(2);
    assertThat(node.failures()).hasSize(1);
    assertThat(node.failures().get(0)).contains("256 MiB");
  }

  @Test
  void aFailureDuringCloseIsReported() throws IOException {
    CheckedLog node = opened();
    node.append(voted(2, 1, "two"));
    failOnce(node.directory(), 1);

    node.close();

    assertThat(node.acknowledged()).hasSize(2);
    assertThat(node.failures()).hasSize(1);
  }
}
