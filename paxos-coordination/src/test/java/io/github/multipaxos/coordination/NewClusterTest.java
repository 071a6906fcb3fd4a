package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NewClusterTest {

  @Test
  void revokesWithoutWaitingForTheUpgradeDelay() throws IOException {
    try (Coordination member =
        Coordination.start(
            node ->
                node.self(1)
                    .members("1=127.0.0.1:1")
                    .log(MemoryLog.threaded(new MemoryDisk()))
                    .transport(MemoryNetwork.threaded().newTransport()))) {
      var node = member.endpoint().orElseThrow().node();
      await().atMost(Duration.ofSeconds(30)).until(() -> node.commandVersion() == 2);
      long token = member.lock("a").acquire(Duration.ofMinutes(1)).join().orElseThrow().token();

      assertThat(member.revoke(token).join()).isTrue();
      assertThat(member.isHeld(token).join()).isFalse();
    }
  }
}
