package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * When a node looks at its clock. It is a cluster of one, and holds a lease as soon as it leads.
 */
class LeaseClockTest {

  private final List<Notice> notices = new ArrayList<>();
  private final DrivenCluster<Long, Long> cluster = new DrivenCluster<>(1);
  private final Driver driver = cluster.driver();
  private Transport.Receiver receiver;
  private Runnable onLook = () -> {};
  private long leasedReads;

  @BeforeEach
  void lead() {
    PaxosConfig config =
        PaxosConfig.builder().leaseDuration(Duration.ofSeconds(1)).clockDrift(0.01).build();
    cluster.wrapTransport(
        1,
        plain -> {
          ForwardingTransport tapped = new ForwardingTransport(plain) {};
          receiver = tapped;
          return tapped;
        });
    cluster.start(
        1, PaxosNode.builder(new Echo(), Codec.longs()).config(config).wallClock(this::look));
    cluster.advance(Duration.ofSeconds(5));
    cluster
        .process(1)
        .observe(
            (core, inputs, effects) -> {
              notices.addAll(effects.notices());
              leasedReads += effects.leasedReads().size();
            });
  }

  /** A step reads the wall clock together with the monotonic one. */
  private Instant look() {
    onLook.run();
    return Instant.EPOCH;
  }

  private CompletableFuture<Integer> read(int[] runs, long queryMillis) {
    return cluster
        .node(1)
        .read(
            Consistency.LEASE,
            at -> {
              driver.advance(Duration.ofMillis(queryMillis)); // the node is blocked meanwhile
              return ++runs[0];
            });
  }

  @Test
  void readsOnceIfTheLeaseIsStillHeldWhenTheQueryHasRun() {
    int[] runs = new int[1];
    CompletableFuture<Integer> read = read(runs, 800);

    driver.await(read::isDone);

    assertThat(read).isCompletedWithValue(1);
    assertThat(leasedReads).isEqualTo(1);
  }

  /** Rule R8. */
  @Test
  void readsAgainWithoutALeaseIfItHasEndedMeanwhile() {
    int[] runs = new int[1];
    CompletableFuture<Integer> read = read(runs, 985);

    driver.await(() -> runs[0] == 1);
    assertThat(read).isNotDone();
    driver.await(read::isDone);

    assertThat(read).isCompletedWithValue(2);
    assertThat(leasedReads).isEqualTo(1);
  }

  /**
   * Rule R6. What comes while the time is being looked at is left for the next turn, or a thread
   * held up there would take it for older than it is. (Here it comes from a stranger, and is
   * noticed.)
   */
  @Test
  void takesNoEventThatCameAfterTheTimeItGoesBy() {
    onLook =
        () -> {
          onLook = () -> {};
          receiver.receive(NodeId.of(9), new Message.Chosen(new Ballot(1, NodeId.of(8)), 1));
        };

    cluster.process(1).stepped().runOnce();
    assertThat(notices).isEmpty();
    cluster.process(1).stepped().runOnce();

    assertThat(notices).hasSize(1).hasOnlyElementsOfType(Notice.Ignores.class);
  }
}
