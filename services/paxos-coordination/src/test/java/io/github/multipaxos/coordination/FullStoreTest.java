package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FullStoreTest {

  @Test
  void aFullConfigurationDoesNotAdviseToWait() throws IOException {
    try (Coordination member = Coordination.start(ClusterFixture::alone)) {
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
          .returns(ErrorCodes.STORE_FULL, it -> ((PaxosException) it).code());
    }
  }
}
