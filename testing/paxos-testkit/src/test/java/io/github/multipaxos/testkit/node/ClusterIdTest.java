package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Rules M12 and N11: when a cluster gets its id, and that it keeps it. */
class ClusterIdTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Duration DELAY = Duration.ofMinutes(1);

  private DrivenCluster<Long, Long> cluster;
  private int started;

  private static final class SecondRelease extends Echo {
    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  private void start(int size, Duration delay, UnaryOperator<Transport> around) {
    PaxosConfig config =
        PaxosConfig.builder().tick(Duration.ofMillis(50)).upgradeDelay(delay).build();

    cluster =
        new DrivenCluster<>(
            size, id -> PaxosNode.builder(new SecondRelease(), Codec.longs()).config(config));
    for (int id = 1; id <= size; id++) {
      cluster.wrapTransport(id, around);
    }
    cluster.startAll();
  }

  private long idAt(int node) {
    return cluster.node(node).details().members().clusterId();
  }

  private CompletableFuture<ClusterConfiguration> change(Consumer<MembershipEdit> edit) {
    return cluster.node(1).changeMembers(edit);
  }

  @Test
  void aNewClusterHasOneAtOnceEvenIfACommandComesFirst() {
    start(3, DELAY, UnaryOperator.identity());
    CompletableFuture<Long> write = cluster.node(1).propose(7L, SETTLED);

    cluster.advance(SETTLED);

    assertThat(write).isCompletedWithValue(7L);
    assertThat(idAt(1)).isNotZero().isEqualTo(idAt(2)).isEqualTo(idAt(3));
    assertThat(cluster.node(1).details().members().versions().commands()).isEqualTo(1);
  }

  @Test
  void aNewClusterHasOneAtOnceEvenIfItsLastMemberStillListens() {
    start(3, DELAY, this::listeningIfLast);
    CompletableFuture<Long> write = cluster.node(1).propose(7L, SETTLED);

    cluster.advance(SETTLED);

    assertThat(write).isCompletedWithValue(7L);
    assertThat(idAt(1)).isNotZero().isEqualTo(idAt(2)).isEqualTo(idAt(3));
  }

  private Transport listeningIfLast(Transport transport) {
    Duration listening = Duration.ofSeconds(++started == 3 ? 6 : 0);
    return new ForwardingTransport(transport) {
      @Override
      public Duration redialTime() {
        return listening;
      }
    };
  }

  @Test
  void aChangeThatIsRequestedAtOnceFollowsTheUpgradeAndKeepsTheId() {
    start(3, DELAY, UnaryOperator.identity());
    CompletableFuture<ClusterConfiguration> change = change(to -> to.remove(3));
    cluster.advance(SETTLED);
    long id = idAt(1);

    assertThat(change).isCompleted();
    assertThat(change.join().epoch()).isEqualTo(2);
    assertThat(change.join().members()).doesNotContainKey(NodeId.of(3));
    assertThat(change.join().clusterId()).isNotZero();

    cluster.start(4);
    CompletableFuture<ClusterConfiguration> next = change(to -> to.add(4, "memory:4"));
    cluster.advance(SETTLED);

    assertThat(next).isCompleted();
    assertThat(idAt(4)).isEqualTo(id);
  }

  @Test
  void aChangeRightAfterARestartBeginsWithTheMembersInTheLog() {
    start(3, DELAY, UnaryOperator.identity());
    CompletableFuture<ClusterConfiguration> first = change(to -> to.priority(2, 5));
    cluster.advance(SETTLED);
    assertThat(first).isCompleted();
    cluster.kill(1);
    cluster.start(1);

    CompletableFuture<ClusterConfiguration> second = change(to -> to.remove(3));
    cluster.advance(SETTLED);

    assertThat(second).isCompleted();
    assertThat(second.join().members().get(NodeId.of(2)).settings().priority()).isEqualTo(5);
  }

  @Test
  void aNewClusterHasOneWithoutAutomaticUpgradesToo() {
    start(3, Duration.ZERO, UnaryOperator.identity());

    cluster.advance(SETTLED);

    assertThat(idAt(1)).isNotZero().isEqualTo(idAt(2)).isEqualTo(idAt(3));
  }
}
