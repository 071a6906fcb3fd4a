package io.github.multipaxos.log;

import static io.github.multipaxos.log.fixture.TestRecords.ballot;
import static io.github.multipaxos.log.fixture.TestRecords.flat;
import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.frame.ForgedFrame;
import io.github.multipaxos.log.inspect.RecordingVisitor;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a log that has batches in both forms. */
class FlatBatchTest {

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private final CheckedLog written = new CheckedLog(directory);

  @BeforeEach
  void writeFourFrames() throws IOException {
    written.open();
    written.persist(voted(1, 1, "one"));
    written.persist(new LogRecord.Voted(2, new Vote(ballot(1), flat("two"))), promised(2));
    written.persist(voted(3, 2, "three"));
    written.persist(promised(3), new LogRecord.Learnt(4, flat("four")));
    written.close();
  }

  /** An earlier release reads format 2, and refuses format 3 without taking it for damage. */
  @Test
  void onlyAFrameWithAFlatBatchStatesFormat3() {
    ByteBuffer segment = ByteBuffer.wrap(directory.bytes("segment-000000000001.log"));

    IntStream formats =
        IntStream.rangeClosed(1, 8)
            .map(block -> segment.getShort(512 * block + ForgedFrame.RECORD_VERSION_AT));

    assertThat(formats).containsExactly(2, 2, 2, 3, 2, 3, 2, 2); // with a fence at each end
  }

  @Test
  void eachBatchIsReadInTheFormInWhichItWasWritten() throws IOException {
    CheckedLog node = new CheckedLog(directory);
    node.open();
    List<Decree> decrees = node.read(1, 4);
    node.close();

    assertThat(node.replayed()).isEqualTo(written.acknowledged());
    assertThat(decrees).containsExactly(flat("one"), flat("two"), flat("three"), flat("four"));
    assertThat(decrees).map(TestRecords::staysFlat).containsExactly(false, true, false, true);
  }

  @Test
  void anInspectionReadsBothForms() throws IOException {
    RecordingVisitor seen = RecordingVisitor.in(directory);

    assertThat(seen.findings()).isEmpty();
    assertThat(seen.records()).isEqualTo(written.acknowledged());
  }
}
