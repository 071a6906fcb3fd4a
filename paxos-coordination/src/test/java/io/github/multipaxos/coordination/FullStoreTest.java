package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Coded;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FullStoreTest {

  @Test
  void aFullConfigurationDoesNotAdviseToWait() throws IOException {
    try (Coordination member =
        Coordination.start(
            node ->
                node.self(1)
                    .members("1=127.0.0.1:1")
                    .log(MemoryLog.threaded(new MemoryDisk()))
                    .transport(MemoryNetwork.threaded().newTransport()))) {
      Config<String> config = member.config(Codec.strings());
      String value = "x".repeat(250_000);

      Throwable failure =
          catchThrowable(
              () -> {
                for (int i = 0; i < 300; i++) {
                  config.put("k" + i, value).join();
                }
              });

      assertThat(failure)
          .cause()
          .returns(CoordinationCodes.STORE_FULL, it -> ((Coded) it).code())
          .hasFieldOrPropertyWithValue("reason", RejectionReason.MEMBERS_UNCHANGED);
    }
  }
}
