package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rule E10. */
class WholeRestartTest {

  private static final class Echo implements Stateless<String, String> {
    @Override
    public String apply(String command, Moment at) {
      return command;
    }
  }

  @Test
  void electsAsSoonAsTheLastMemberHasStarted() {
    DrivenCluster<String, String> cluster =
        new DrivenCluster<>(3, id -> PaxosNode.builder(new Echo(), Codec.strings())).startAll();
    cluster.node(1).propose("before").join();
    for (int id = 1; id <= 3; id++) {
      cluster.cutPower(id);
    }

    cluster.start(1);
    cluster.start(2);
    cluster.advance(Duration.ofMillis(300));
    assertThat(cluster.leader()).isZero();
    cluster.start(3);
    cluster.advance(Duration.ofMillis(200));

    assertThat(cluster.leader()).isPositive();
  }

  /** Everything happens within the first election timeout, which is one second. */
  @Test
  void electsInANewClusterAsSoonAsTheLastMemberHasListened() {
    DrivenCluster<String, String> cluster =
        new DrivenCluster<>(3, id -> PaxosNode.builder(new Echo(), Codec.strings()));
    for (int id = 1; id <= 3; id++) {
      cluster.wrapTransport(id, Redialled::new);
    }
    cluster.start(1);
    cluster.start(2);
    cluster.advance(Duration.ofMillis(200));

    cluster.start(3);
    cluster.advance(Redialled.TIME.minusMillis(40));
    assertThat(cluster.leader()).isZero();
    cluster.advance(Duration.ofMillis(200));

    assertThat(cluster.leader()).isPositive();
    assertThat(cluster.node(3).whenReady()).isCompleted();
  }

  private static final class Redialled extends ForwardingTransport {
    static final Duration TIME = Duration.ofMillis(500);

    Redialled(Transport transport) {
      super(transport);
    }

    @Override
    public Duration redialTime() {
      return TIME;
    }
  }
}
