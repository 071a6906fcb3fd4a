package io.github.multipaxos.log.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.TwoSegmentLog;
import io.github.multipaxos.log.inspect.RecordingVisitor;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests segment files that are longer than their segment, for example after copying. */
class LongerSegmentTest {

  private static final int[] MORE_BYTES = {1, 512, 5000};

  private static SimulatedDirectory lengthened(SimulatedDirectory from, int bytes) {
    SimulatedDirectory copy = from;
    for (String name : List.of(TwoSegmentLog.FIRST, TwoSegmentLog.SECOND)) {
      byte[] good = from.bytes(name);
      byte[] longer = Arrays.copyOf(good, good.length + bytes);
      Arrays.fill(longer, good.length, longer.length, (byte) 0x55);
      copy = TwoSegmentLog.with(copy, name, longer);
    }
    return copy;
  }

  @Test
  void areReadAndWrittenToAsIfTheyHadNot() throws IOException {
    CheckedLog before = TwoSegmentLog.writtenTo(new SimulatedDirectory());
    for (int more : MORE_BYTES) {
      SimulatedDirectory directory = lengthened(before.directory(), more);

      CheckedLog node = new CheckedLog(directory);
      node.open();
      node.vote(7, 12);

      assertThat(node.replayed()).isEqualTo(before.acknowledged());
      assertThat(node.read(1, 12)).hasSize(12);
      directory.killProcess();
      CheckedLog again = new CheckedLog(directory);
      again.open();
      assertThat(again.replayed()).hasSize(before.acknowledged().size() + 6);
    }
  }

  @Test
  void areIntactToAnInspection() throws IOException {
    CheckedLog node = TwoSegmentLog.writtenTo(new SimulatedDirectory());

    for (int more : MORE_BYTES) {
      RecordingVisitor seen = RecordingVisitor.in(lengthened(node.directory(), more));

      assertThat(seen.findings()).isEmpty();
      assertThat(seen.records()).isEqualTo(node.acknowledged());
    }
  }
}
