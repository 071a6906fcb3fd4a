package io.github.multipaxos.log.frame;

import static io.github.multipaxos.log.fixture.TestRecords.CLUSTER;
import static io.github.multipaxos.log.fixture.TestRecords.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.engine.SharedMemory;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BatchBuffersTest {

  @Test
  void lendOneBufferToLogsThatWriteInTurn() throws IOException {
    SharedMemory memory = new SharedMemory();
    ByteBuffer only = ByteBuffer.allocateDirect(1 << 16);
    memory.buffers().offer(only);

    for (int i = 0; i < 2; i++) {
      OpenLog.Setup setup =
          new OpenLog.Setup(
              new SimulatedDirectory(), CheckedLog.SMALL, new ManualScheduler(), () -> 7, memory);
      try (OpenLog log = setup.open(CLUSTER, NODE, Set.of(NODE), it -> {}, (why, cause) -> {})) {
        log.append(List.of(TestRecords.learnt(1, "x")), () -> {});
      }
    }

    assertThat(only.getLong(0)).isNotZero();
    assertThat(memory.buffers().poll()).isSameAs(only);
    assertThat(memory.buffers().poll()).isNull();
  }
}
