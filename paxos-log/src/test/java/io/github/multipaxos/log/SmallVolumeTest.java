package io.github.multipaxos.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.WatchedDirectory;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.model.Identity;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The short first segment does not hide a volume that is too small for the log. */
class SmallVolumeTest {

  private static final int SEGMENT_BYTES = 4 << 20;
  private static final int FIRST_BYTES = 512 << 10;

  private final SimulatedDirectory files = new SimulatedDirectory();

  private Identity openWith(long usableBytes) throws IOException {
    try (FileLog log =
        SimulatedLog.in(
            WatchedDirectory.withRoom(files, usableBytes),
            FileLogOptions.DEFAULT.withSegmentBytes(SEGMENT_BYTES),
            new ManualScheduler(),
            () -> 1)) {
      return UnreadableFileTest.open(log);
    }
  }

  @Test
  void aNewLogIsRefusedUntilItsSecondSegmentFits() throws IOException {
    for (long usable : new long[] {SEGMENT_BYTES / 2, FIRST_BYTES + SEGMENT_BYTES - 1}) {
      assertThatThrownBy(() -> openWith(usable))
          .hasMessageContainingAll("/simulated", "No space", usable + " are free", "segment-bytes");
    }

    assertThat(openWith(FIRST_BYTES + SEGMENT_BYTES).boot()).isEqualTo(1);
  }

  @Test
  void aLogThatExistsOpensOnAFullVolume() throws IOException {
    openWith(Long.MAX_VALUE);

    assertThat(openWith(0).boot()).isEqualTo(2);
  }
}
