package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Admission takes neither a long line nor a stalled log for an overload. Node 1 leads. */
class AdmissionWithoutOverloadTest {

  private final DrivenCluster<Long, Long> cluster =
      new DrivenCluster<>(3, id -> PaxosNode.builder(new Echo(), Codec.longs()));
  private final List<CompletableFuture<Long>> offered = new ArrayList<>();
  private Duration oneWay = Duration.ZERO;
  private boolean isLogStalled;

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  private final class Line extends ForwardingTransport {
    Line(Transport transport) {
      super(transport);
    }

    @Override
    public void send(NodeId to, Message message) {
      cluster
          .driver()
          .after(
              oneWay,
              () -> {
                super.send(to, message);
                super.flush();
              });
    }
  }

  @BeforeEach
  void start() {
    for (int id = 1; id <= 3; id++) {
      cluster.wrapTransport(id, Line::new);
      DurableLog log = stalling(cluster.driver().newLog(cluster.disk(id)));
      cluster.start(id, builder -> builder.log(log));
    }
    cluster.driver().elect(1);
    cluster.driver().await(cluster.node(1).whenReady());
  }

  private DurableLog stalling(DurableLog log) {
    return (DurableLog)
        Proxy.newProxyInstance(
            DurableLog.class.getClassLoader(),
            new Class<?>[] {DurableLog.class},
            (proxy, method, arguments) ->
                method.getName().equals("isStalled")
                    ? isLogStalled
                    : method.invoke(log, arguments));
  }

  private void offer(int count, Supplier<CompletableFuture<Long>> operation) {
    for (int i = 0; i < count; i++) {
      offered.add(operation.get());
    }
  }

  private void assertAllDoneAfter(Duration time) {
    cluster.advance(time);
    assertThat(offered.stream().filter(it -> it.isDone() && !it.isCompletedExceptionally()).count())
        .isEqualTo(offered.size());
  }

  @Test
  void takesABurstOverALongLineInAFewRoundTrips() {
    oneWay = ofMillis(150);
    cluster.advance(ofSeconds(1));

    offer(5000, () -> cluster.node(1).propose(1L, ofSeconds(3)));

    assertAllDoneAfter(ofMillis(1500));
  }

  @Test
  void followsALineThatHasBecomeLonger() {
    cluster.driver().await(cluster.node(1).propose(1L));
    oneWay = ofMillis(150);

    for (int i = 0; i < 300; i++) {
      if (i == 200) {
        offered.clear();
      }
      offer(4, () -> cluster.node(1).propose(1L, ofMillis(600)));
      cluster.advance(ofMillis(20));
    }

    assertAllDoneAfter(ofMillis(400));
  }

  @Test
  void followsALeaderThatIsFartherAway() {
    cluster.driver().await(cluster.node(1).propose(1L));
    oneWay = ofMillis(35);
    cluster.driver().await(cluster.node(1).transferLeadership(NodeId.of(2)));
    cluster.advance(ofSeconds(1));
    offer(1, () -> cluster.node(1).propose(1L));

    for (int i = 0; i < 100; i++) {
      offer(40, () -> cluster.node(1).propose(1L, ofSeconds(1)));
      cluster.advance(ofMillis(20));
    }

    assertAllDoneAfter(ofMillis(200));
  }

  @Test
  void readsLocallyWhileItsLogIsStalled() {
    isLogStalled = true;

    offer(100, () -> cluster.node(1).read(Consistency.LOCAL, Moment::slot));

    assertAllDoneAfter(ofSeconds(1));
  }
}
