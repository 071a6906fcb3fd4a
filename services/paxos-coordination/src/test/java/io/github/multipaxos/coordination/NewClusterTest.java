package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NewClusterTest {

  @Test
  void revokesWithoutWaitingForTheUpgradeDelay() throws IOException {
    try (Coordination member = Coordination.start(ClusterFixture::alone)) {
      long token = member.lock("a").acquire(Duration.ofMinutes(1)).join().orElseThrow().token();

      assertThat(member.revoke(token).join()).isTrue();
      assertThat(member.isHeld(token).join()).isFalse();
    }
  }
}
