package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the log of a closed node proves to a recovery. */
class ClosedLogTest {

  private static final FileLogOptions SMALL = FileLogOptions.DEFAULT.withSegmentBytes(1 << 16);

  /** An idle node records its commit index after a heartbeat interval. */
  private static final PaxosConfig SLOW =
      PaxosConfig.builder()
          .heartbeat(Duration.ofMinutes(1))
          .electionTimeout(Duration.ofMinutes(10))
          .build();

  @Test
  void recordsThatTheLastAcknowledgedCommandIsChosen(@TempDir Path directory) throws IOException {
    try (var node =
        PaxosNode.builder(new Sum(), Codec.longs())
            .config(SLOW)
            .cluster("shop")
            .self(1)
            .members("1=localhost:1")
            .log(FileLog.in(directory, SMALL))
            .transport(MemoryNetwork.threaded().newTransport())
            .start()) {
      node.propose(1L, Duration.ofMinutes(1)).join();
      node.propose(2L, Duration.ofMinutes(1)).join();
    }

    RecoveredState state = new RecoveredState();
    try (FileLog log = FileLog.in(directory, SMALL)) {
      NodeId self = NodeId.of(1);
      log.open(new ClusterId("shop"), self, Set.of(self), state::add, (reason, cause) -> {});
    }
    assertThat(state.chosenThrough()).isGreaterThanOrEqualTo(5); // the founding and two commands
    assertThat(state.votes()).isEmpty();
  }
}
