package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PulseTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static final class Throwing implements StateMachine<String, String> {
    @Override
    public String apply(String command, Moment at) {
      throw new ArithmeticException("/ by zero");
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  @Test
  void showsNoClientTheErrorThatHasStoppedTheMember() throws IOException {
    try (PaxosNode<String, String> node =
        ClusterFixture.alone(PaxosNode.builder(new Throwing(), Codec.strings())).start()) {
      var _ = node.propose("card 4711", MINUTE);
      await().atMost(MINUTE).until(() -> node.details().failure().isPresent());

      assertThat(node.details().failure().orElseThrow()).contains("/ by zero");
      assertThat(new Pulse(node, ClientAddresses.NONE).whyNot())
          .hasMessageContaining("has stopped")
          .hasMessageNotContaining("/ by zero");
    }
  }
}
