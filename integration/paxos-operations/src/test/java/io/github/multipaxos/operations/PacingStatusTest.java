package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/** What an operator sees of a member that lags. */
class PacingStatusTest {

  private final DrivenCluster<Long, Long> cluster = new DrivenCluster<>(3, this::builder);
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private long thirdNanos = 20_000_000;

  private PaxosNode.Builder<Long, Long> builder(int id) {
    StateMachine<Long, Long> machine =
        new StateMachine<>() {
          @Override
          public Long apply(Long command, Moment at) {
            cluster.process(id).spend(id == 3 ? thirdNanos : 20_000_000);
            return command;
          }

          @Override
          public Snapshot snapshot() {
            return out -> {};
          }

          @Override
          public void restore(InputStream in) {}
        };
    return PaxosNode.builder(machine, Codec.longs());
  }

  private static String get(OperationsServer server, String path) throws IOException {
    try (var body = server.page().resolve(path).toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  @Test
  void theLeaderSaysWhoPacesAndCountsNoSpareVoter() throws IOException {
    cluster.startAll().driver().elect(1);
    PaxosNode<Long, Long> leader = cluster.node(1);
    NodeMetrics.bind(leader, registry);
    OpenLoad.start(cluster.driver(), 60, ofSeconds(5), it -> leader.propose(1L, it));
    cluster.advance(ofSeconds(5));
    cluster.kill(3);
    cluster.start(3);
    cluster.advance(ofSeconds(5));

    try (OperationsServer server = OperationsServer.start(leader, OperationsOptions.onPort(0))) {
      assertThat(get(server, "/status.txt"))
          .contains("node 3 paces the writers", "lagging, and no spare voters: [3]");
      assertThat(get(server, "/status"))
          .contains("\"spare\":0")
          .containsOnlyOnce("\"lagging\":true,\"pacing\":true");
    }
    assertThat(registry.get("paxos.pacing.member").gauge().value()).isEqualTo(3);
    assertThat(registry.get("paxos.voters.spare").gauge().value()).isZero();

    cluster.process(3).holdStateMachine(true);
    cluster.advance(ofSeconds(15));

    assertThat(registry.get("paxos.pacing.member").gauge().value()).isZero();
    assertThat(registry.get("paxos.warning").tag("code", NodeWarning.LAGGING_PEER).gauge().value())
        .isOne();
  }

  @Test
  void aMinuteOfPacingIsInTheStatusAndTheMetrics() throws IOException {
    cluster.startAll().driver().elect(1);
    OpenLoad.start(cluster.driver(), 60, ofSeconds(5), it -> cluster.node(1).propose(1L, it));
    cluster.advance(ofSeconds(15));
    cluster.kill(3);
    thirdNanos = 33_333_333;
    cluster.start(3);
    cluster.advance(ofSeconds(70));
    PaxosNode<Long, Long> leader = cluster.node(1);
    NodeMetrics.bind(leader, registry);

    try (OperationsServer server = OperationsServer.start(leader, OperationsOptions.onPort(0))) {
      assertThat(get(server, "/status.txt"))
          .contains(
              "WRITERS_PACED", "node 3 has slowed the writers", "applies 30 commands a second");
    }
    assertThat(registry.get("paxos.warning").tag("code", NodeWarning.WRITERS_PACED).gauge().value())
        .isOne();
  }
}
