package io.github.multipaxos.log;

import static io.github.multipaxos.log.fixture.TestRecords.ballot;
import static io.github.multipaxos.log.fixture.TestRecords.decree;
import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.frame.ForgedFrame;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the format that a frame states. */
class FlatBatchTest {

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private final CheckedLog written = new CheckedLog(directory);

  @BeforeEach
  void writeFourFrames() throws IOException {
    written.open();
    written.persist(promised(1));
    written.persist(new LogRecord.Voted(2, new Vote(ballot(1), decree("two"))), promised(2));
    written.persist(promised(3));
    written.persist(promised(4), new LogRecord.Learnt(4, decree("four")));
    written.close();
  }

  @Test
  void onlyAFrameWithAFlatBatchStatesFormat3() {
    ByteBuffer segment = ByteBuffer.wrap(directory.bytes("segment-000000000001.log"));

    IntStream formats =
        IntStream.rangeClosed(1, 8)
            .map(block -> segment.getShort(512 * block + ForgedFrame.RECORD_VERSION_AT));

    assertThat(formats).containsExactly(2, 2, 2, 3, 2, 3, 2, 2); // with a fence at each end
  }
}
