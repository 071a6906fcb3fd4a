package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Rules M12 and N11: when a cluster gets its id, and that it keeps it. */
class ClusterIdTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Duration DELAY = Duration.ofMinutes(1);

  private SteppedCluster cluster;
  private int started;

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }

    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  private static Transport withIds(Transport transport) {
    return new ForwardingTransport(transport) {
      @Override
      public boolean exchangesClusterIds() {
        return true;
      }
    };
  }

  private void start(int size, Duration delay, UnaryOperator<Transport> around) throws IOException {
    PaxosConfig config =
        PaxosConfig.builder().tick(Duration.ofMillis(50)).upgradeDelay(delay).build();

    cluster = new SteppedCluster(size, config, Echo::new, around);
  }

  private long idAt(int node) {
    return cluster.node(node).status().members().clusterId();
  }

  private CompletableFuture<ClusterConfiguration> change(UnaryOperator<MembershipEdit> edit) {
    return cluster.node(1).changeMembers(now -> edit.apply(new MembershipEdit(now)).wanted());
  }

  private void restartAllWithIds() throws IOException {
    for (int id = 1; id <= 3; id++) {
      cluster.kill(id);
      cluster.wrapTransport(id, ClusterIdTest::withIds);
      cluster.start(id);
    }
  }

  @Test
  void aNewClusterHasOneAtOnceEvenIfACommandComesFirst() throws IOException {
    start(3, DELAY, ClusterIdTest::withIds);
    CompletableFuture<Long> write = cluster.propose(1, 7, SETTLED);

    cluster.pass(SETTLED);

    assertThat(write).isCompletedWithValue(7L);
    assertThat(idAt(1)).isNotZero().isEqualTo(idAt(2)).isEqualTo(idAt(3));
    assertThat(cluster.node(1).status().members().versions().commands()).isEqualTo(1);
  }

  @Test
  void aNewClusterHasOneAtOnceEvenIfItsLastMemberStillListens() throws IOException {
    start(3, DELAY, this::listeningIfLast);
    CompletableFuture<Long> write = cluster.propose(1, 7, SETTLED);

    cluster.pass(SETTLED);

    assertThat(write).isCompletedWithValue(7L);
    assertThat(idAt(1)).isNotZero().isEqualTo(idAt(2)).isEqualTo(idAt(3));
  }

  private Transport listeningIfLast(Transport transport) {
    Duration listening = Duration.ofSeconds(++started == 3 ? 6 : 0);
    return new ForwardingTransport(withIds(transport)) {
      @Override
      public Duration redialTime() {
        return listening;
      }
    };
  }

  @Test
  void aChangeThatIsRequestedAtOnceFollowsTheUpgradeAndKeepsTheId() throws IOException {
    start(3, DELAY, ClusterIdTest::withIds);
    CompletableFuture<ClusterConfiguration> change = change(to -> to.remove(3));
    cluster.pass(SETTLED);
    long id = idAt(1);

    assertThat(change).isCompleted();
    assertThat(change.join().epoch()).isEqualTo(2);
    assertThat(change.join().members()).doesNotContainKey(NodeId.of(3));
    assertThat(change.join().clusterId()).isNotZero();

    cluster.start(4, SteppedCluster.members(4), true);
    CompletableFuture<ClusterConfiguration> next = change(to -> to.add(4, "memory:4"));
    cluster.pass(SETTLED);

    assertThat(next).isCompleted();
    assertThat(idAt(4)).isEqualTo(id);
  }

  @Test
  void aChangeRightAfterARestartBeginsWithTheMembersInTheLog() throws IOException {
    start(3, DELAY, ClusterIdTest::withIds);
    CompletableFuture<ClusterConfiguration> first = change(to -> to.priority(2, 5));
    cluster.pass(SETTLED);
    assertThat(first).isCompleted();
    cluster.kill(1);
    cluster.start(1);

    CompletableFuture<ClusterConfiguration> second = change(to -> to.remove(3));
    cluster.pass(SETTLED);

    assertThat(second).isCompleted();
    assertThat(second.join().members().get(NodeId.of(2)).settings().priority()).isEqualTo(5);
  }

  @Test
  void aClusterWithACommandWaitsForTheDelay() throws IOException {
    start(3, DELAY, UnaryOperator.identity());
    CompletableFuture<Long> write = cluster.propose(1, 7, SETTLED);
    cluster.pass(SETTLED);
    assertThat(write).isCompleted();

    restartAllWithIds();
    cluster.pass(SETTLED);
    assertThat(idAt(1)).isZero();

    cluster.pass(DELAY);
    assertThat(idAt(1)).isNotZero();
  }

  @Test
  void aClusterWithoutACommandDoesNotWaitAfterARestart() throws IOException {
    start(3, DELAY, UnaryOperator.identity());
    cluster.pass(SETTLED);
    assertThat(idAt(1)).isZero();

    restartAllWithIds();
    cluster.pass(SETTLED);

    assertThat(idAt(1)).isNotZero();
  }

  @Test
  void withoutADelayTheOperatorsUpgradeDrawsIt() throws IOException {
    start(3, Duration.ZERO, ClusterIdTest::withIds);
    cluster.pass(SETTLED);
    assertThat(idAt(1)).isZero();

    CompletableFuture<ClusterConfiguration> upgrade = change(MembershipEdit::upgrade);
    cluster.pass(SETTLED);

    assertThat(upgrade).isCompleted();
    assertThat(upgrade.join().clusterId()).isNotZero().isEqualTo(idAt(3));
  }
}
