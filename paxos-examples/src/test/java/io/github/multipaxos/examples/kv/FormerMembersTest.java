package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.examples.kv.store.KvSessions;
import io.github.multipaxos.examples.kv.store.KvStateMachine;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerMembersTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  @Test
  void outlivesMoreMembersThanThePeersFileHolds(@TempDir Path data) throws IOException {
    DurableLog log = FileLog.in(data, FileLogOptions.DEFAULT.withSegmentBytes(1 << 20));
    try (var node =
        PaxosNode.builder(KvSessions.around(new KvStateMachine()), KvSessions.codec())
            .self(1)
            .members("1=localhost:1")
            .log(log)
            .transport(MemoryNetwork.threaded().newTransport())
            .start()) {
      for (int next = 2; next <= 400; next++) {
        int id = next;
        CompletableFuture<Void> stored = new CompletableFuture<>();
        log.peers()
            .put(
                new KnownPeer(NodeId.of(id), id, 1, 1, LogPosition.NONE),
                () -> stored.complete(null));
        assertThat(stored).succeedsWithin(MAX_WAIT);
        if (id % 100 == 0) { // the lower ids now count as former members
          assertThat(node.changeMembers(to -> to.addLearner(id, "localhost:" + id)))
              .succeedsWithin(MAX_WAIT);
        }
      }

      assertThat(log.peers().of(NodeId.of(99))).isEmpty();
      assertThat(log.peers().of(NodeId.of(100))).isPresent();
      assertThat(log.peers().of(NodeId.of(399))).isPresent();
    }
  }
}
