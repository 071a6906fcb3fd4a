package io.github.multipaxos.log.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.record.LogRecord;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedMemoryTest {

  private static final LogRecord KIB = TestRecords.learnt(1, "x".repeat(1024));

  private final SharedMemory memory = new SharedMemory();

  private SharedMemory.Backlog holding(long bytes) {
    SharedMemory.Backlog backlog = memory.new Backlog(Long.MAX_VALUE);
    List<LogRecord> records = Collections.nCopies((int) (bytes / 1024), KIB);
    backlog.add(records, () -> {});
    return backlog;
  }

  @Test
  void stallsOnlyLargeBacklogsUntilTheLogThatHoldsTooMuchIsClosed() {
    SharedMemory.Backlog small = holding(SharedMemory.OWN_BYTES / 2);
    SharedMemory.Backlog large = holding(SharedMemory.OWN_BYTES * 2);
    assertThat(large.isFull()).isFalse();

    SharedMemory.Backlog failed = holding(SharedMemory.SHARED_BYTES);
    assertThat(large.isFull()).isTrue();
    assertThat(small.isFull()).isFalse();

    failed.close();
    assertThat(large.isFull()).isFalse();
  }
}
