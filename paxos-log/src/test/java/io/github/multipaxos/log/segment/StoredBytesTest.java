package io.github.multipaxos.log.segment;

import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the disk space that the log reports for a range of slots. */
class StoredBytesTest {

  private static final int BLOCK_BYTES = 4096;
  private static final FileLogOptions OPTIONS =
      FileLogOptions.DEFAULT.withBlockBytes(BLOCK_BYTES).withSegmentBytes(1 << 20);

  private final SimulatedDirectory directory = new SimulatedDirectory();

  private CheckedLog open() throws IOException {
    CheckedLog node = new CheckedLog(directory, OPTIONS);
    node.open();
    return node;
  }

  private static void voteAlone(CheckedLog node, long firstSlot, long throughSlot) {
    for (long slot = firstSlot; slot <= throughSlot; slot++) {
      node.persist(voted(slot, 1, "x"));
    }
  }

  @Test
  void countsABlockForALoneWriteAndLittleForOneOfMany() throws IOException {
    CheckedLog node = open();
    voteAlone(node, 1, 1000);
    node.persist(
        LongStream.rangeClosed(1001, 2000)
            .mapToObj(slot -> voted(slot, 1, "x"))
            .toArray(LogRecord[]::new));

    assertThat(node.storedBytes(1, 1000))
        .isBetween(1000L * BLOCK_BYTES, 1000L * BLOCK_BYTES + SlotIndex.EXTENT_BYTES);
    assertThat(node.storedBytes(1001, 2000)).isBetween(1000L, 3L * SlotIndex.EXTENT_BYTES);
    assertThat(node.storedBytes(501, 1000))
        .isBetween(500L * BLOCK_BYTES, 500L * BLOCK_BYTES + 2 * SlotIndex.EXTENT_BYTES);
    assertThat(node.storedBytes(2001, 3000)).isZero();
  }

  @Test
  void countsTheSameAfterARestart() throws IOException {
    CheckedLog node = open();
    voteAlone(node, 1, 1000);
    long before = node.storedBytes(1, 1000);
    directory.killProcess();

    assertThat(open().storedBytes(1, 1000))
        .isBetween(before, before + 2 * BLOCK_BYTES); // with the fence of the opening
  }

  @Test
  void countsWhatIsWrittenBetweenSlotsToo() throws IOException {
    CheckedLog node = open();
    for (long slot = 1; slot <= 100; slot++) {
      voteAlone(node, slot, slot);
      node.threads().idle();
    }

    assertThat(node.storedBytes(1, 100)).isGreaterThanOrEqualTo(3L * 99 * BLOCK_BYTES);
  }
}
