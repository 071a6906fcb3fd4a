package io.github.multipaxos.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.log.file.LogScheduler;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.fixture.WatchedDirectory;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.LogOwner;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.spi.DurableLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests preparing a reserve of zeros while the log is writing. */
class SegmentAllocatorTest {

  private static final int STEPS = 16;
  private static final long SEGMENT_BYTES = (long) STEPS * ZeroFiller.STEP_BYTES;
  private static final LogOwner OWNER = new LogOwner(TestRecords.CLUSTER, TestRecords.NODE, 5);

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private final List<Long> filledAtPauses = new ArrayList<>();
  private final List<Thread> others = new ArrayList<>();
  private Runnable duringPause = () -> {};
  private final SegmentAllocator allocator =
      new SegmentAllocator(directory, SEGMENT_BYTES, new Pauses(), (reason, cause) -> {});

  /** Records each pause, and runs an action of the test during it. */
  private final class Pauses implements LogScheduler {
    @Override
    public void start(String name, Work work) {}

    @Override
    public void wake() {}

    @Override
    public void runInBackground(Runnable task) {}

    @Override
    public void schedule(Duration delay, Runnable task) {}

    @Override
    public void stop() {}

    @Override
    public void pause(Duration duration) {
      String next =
          directory.names().stream().filter(it -> it.startsWith("next-")).findFirst().orElseThrow();
      filledAtPauses.add(bytes(next) / ZeroFiller.STEP_BYTES);
      duringPause.run();
    }
  }

  @AfterEach
  void join() throws InterruptedException {
    for (Thread other : others) {
      other.join();
    }
  }

  private long bytes(String name) {
    try (StorageFile file = directory.openFile(name)) {
      return file.size();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A file operation for another thread. */
  private interface Deed {
    void run() throws IOException;
  }

  private Thread another(Deed deed) {
    Thread thread =
        new Thread(
            () -> {
              try {
                deed.run();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    others.add(thread);
    thread.start();
    return thread;
  }

  private SegmentHeader header(long number) {
    return new SegmentHeader(OWNER, number, SEGMENT_BYTES, 512, 512, 1);
  }

  @Test
  void whileTheLogStandsStillEachStepIsFollowedByAPause() {
    allocator.setUsedBytes(SEGMENT_BYTES / 8);

    allocator.fillReserve();

    assertThat(filledAtPauses).hasSize(STEPS - 1).startsWith(1L, 2L, 3L);
    assertThat(bytes("next-1.tmp")).isEqualTo(SEGMENT_BYTES);
  }

  @Test
  void aLogThatHasNearlyFilledItsSegmentIsGivenOneWithoutAPause() {
    allocator.setUsedBytes(SEGMENT_BYTES / 8 * 7);

    allocator.fillReserve();

    assertThat(filledAtPauses).isEmpty();
  }

  @Test
  void itIsMadeAsFastAsTheLogGetsOn() {
    allocator.setUsedBytes(SEGMENT_BYTES / 8);
    duringPause = () -> allocator.setUsedBytes(SEGMENT_BYTES / 2);

    allocator.fillReserve();

    assertThat(filledAtPauses).startsWith(1L, STEPS / 2 + 1L, STEPS / 2 + 2L);
  }

  @Test
  void whoNeedsItNowWaitsForItAndForNoFurtherPause() {
    duringPause =
        () -> {
          Thread waiting = another(() -> allocator.allocate(header(2)));
          await().until(() -> waiting.getState() == Thread.State.WAITING);
        };

    allocator.fillReserve();

    await().until(() -> directory.names().contains(LogFormat.segmentName(2)));
    assertThat(filledAtPauses).hasSize(1);
    assertThat(directory.operations()).noneMatch(operation -> operation.contains("next-2.tmp"));
  }

  @Test
  void aSegmentThatIsLetGoOfMeanwhileIsKeptAtOnceAndUsedFirst() throws IOException {
    allocator.allocate(header(1));
    duringPause =
        () -> {
          duringPause = () -> {};
          Thread compacting = another(() -> allocator.recycle(1, 1));
          await().until(() -> !compacting.isAlive());
        };
    allocator.fillReserve();
    assertThat(directory.names()).contains("reserve-1.tmp", "next-2.tmp");

    allocator.allocate(header(2));

    assertThat(directory.names()).contains("next-2.tmp").doesNotContain("reserve-1.tmp");
  }

  /** A log with short segments may need the next one while the latest still gets its name. */
  @Test
  void preparesTheNextReserveWhileTheLastOneBecomesASegment() throws IOException {
    List<String> failures = new ArrayList<>();
    Runnable[] beforeRenaming = {() -> {}};
    SegmentAllocator allocator =
        new SegmentAllocator(
            WatchedDirectory.beforeRenaming(directory, beforeRenaming),
            SEGMENT_BYTES,
            new Pauses(),
            new DurableLog.FailureListener() {
              @Override
              public void failed(String reason, Throwable cause) {
                failures.add(reason);
              }

              @Override
              public void shortage(String reason) {
                failures.add(reason);
              }
            });
    allocator.fillReserve();
    beforeRenaming[0] = allocator::fillReserve;

    allocator.allocate(header(1));

    assertThat(failures).isEmpty();
    assertThat(directory.names()).containsExactly("next-2.tmp", LogFormat.segmentName(1));
  }

  /** Deleting a large file may take seconds. */
  @Test
  void theLogGetsASegmentWhileAnotherIsBeingDeleted() throws IOException {
    Runnable[] duringDeletion = {() -> {}};
    SegmentAllocator allocator =
        new SegmentAllocator(
            WatchedDirectory.beforeDeletion(directory, duringDeletion),
            SEGMENT_BYTES,
            new Pauses(),
            (reason, cause) -> {});
    allocator.allocate(header(1));
    duringDeletion[0] =
        () -> {
          Thread writing = another(() -> allocator.allocate(header(2)));
          await().until(() -> !writing.isAlive());
        };

    allocator.recycle(1, 0);

    assertThat(directory.names()).containsExactly(LogFormat.segmentName(2));
  }

  @Test
  void closingBreaksItOffAndLeavesNothing() {
    duringPause =
        () -> {
          Thread closing = another(allocator::close);
          await().until(() -> closing.getState() == Thread.State.WAITING);
        };

    allocator.fillReserve();

    assertThat(filledAtPauses).hasSize(1);
    assertThat(directory.names()).isEmpty();
  }
}
