package io.github.multipaxos.client.member;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.member.LoadedCluster.Way;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.testkit.simulation.engine.Tally;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions while a slow member paces (rule C11). The others apply 100 a second. */
class PacedSessionsTest {

  private final LoadedCluster cluster;

  PacedSessionsTest() throws IOException {
    cluster = new LoadedCluster(2, 1, 1);
    cluster.applyNanos = ofMillis(10).toNanos();
  }

  @Test
  void idleSessionsOutliveTheAbsenceOfTheHealthyFollower() {
    cluster.slowDown(3, ofMillis(290));
    var idle = IntStream.range(0, 20).mapToObj(any -> cluster.client(1)).toList();
    OpenLoad load = cluster.load(Way.EXEC, 50, 30_000, "1");
    cluster.advance(5000);

    cluster.kill(2);
    load.take();
    cluster.advance(40_000);

    assertThat(idle).extracting(it -> it.session().status()).containsOnly(SessionStatus.SAFE);
    assertThat(load.take().successes()).isGreaterThan(40 * 45);
  }

  @Test
  void theCommandsOfClientsDoNotTimeOutUnderASlowPace() throws IOException {
    cluster.applyNanos = ofMillis(33).toNanos();
    OpenLoad load = cluster.load(Way.EXEC, 50, 5000, "12");
    cluster.advance(20_000);
    cluster.slowDown(3, ofMillis(33));
    cluster.restart(3);
    cluster.advance(10_000);
    load.take();

    cluster.advance(40_000);

    assertThat(cluster.member(1).node().details().pacingMember()).contains(NodeId.of(3));
    Tally paced = load.take();
    assertThat(paced.failures()).containsOnlyKeys("OVERLOADED");
    assertThat(paced.successes()).isGreaterThan(40 * 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRenewalDoesNotWaitBehindPacedCommands(int origin) {
    var member = cluster.member(origin);
    var open = SessionRequest.of(1, new SessionCommand.Open<Long>(30_000));
    var opened =
        (SessionReply.Opened<Long>)
            cluster.driver.await(member.proposeReserved(open, ofSeconds(5))).reply();
    var renewal = SessionRequest.of(1, new SessionCommand.KeepAlive<Long>(opened.session()));
    cluster.slowDown(origin == 1 ? 2 : 1, ofMillis(10));
    cluster.kill(3);
    OpenLoad load = cluster.load(Way.PROPOSE, 150, 5000, String.valueOf(origin));
    cluster.advance(5000);
    load.take();

    OpenLoad renewals =
        OpenLoad.start(cluster.driver, 2, ofSeconds(5), it -> member.proposeChecked(renewal, it));
    cluster.advance(10_000);

    assertThat(cluster.member(1).node().details().pacingMember())
        .contains(NodeId.of(origin == 1 ? 2 : 1));
    assertThat(load.take().percentile(50)).isGreaterThan(ofMillis(300));
    assertThat(renewals.take().percentile(100)).isLessThan(ofMillis(100));
  }
}
