package io.github.multipaxos.log.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.log.memory.SimulatedDirectory;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SimulatedRecoveryTest {

  @Test
  void knowsADirectoryWithoutALogByTheTypeOfItsRefusal() {
    assertThatIOException()
        .isThrownBy(() -> new SimulatedRecovery.Directory(new SimulatedDirectory()))
        .matches(SimulatedRecovery.Directory::lacksHistory);
    assertThat(SimulatedRecovery.Directory.lacksHistory(new IOException("it contains no log")))
        .isFalse();
  }
}
