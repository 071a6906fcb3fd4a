package io.github.multipaxos.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.client.Session;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Runs the example in the Javadoc of the package {@code session}. */
class SessionsPageTest {

  @Test
  void aSessionReturnsTheResultOfItsCommand() throws IOException {
    var machine = new SessionMachine<>(new Counter(), Codec.longs(), SessionLimits.defaults());
    var builder = PaxosNode.builder(machine, SessionCommand.codec(Codec.longs()));

    try (var node = ClusterFixture.alone(builder).start()) {
      Duration timeToLive = Duration.ofMinutes(10);
      Duration timeout = Duration.ofSeconds(60);
      var session = Session.open(node, timeToLive, timeout).join();
      long total = session.exec(5L).join();

      assertThat(total).isEqualTo(5);
    }
  }
}
