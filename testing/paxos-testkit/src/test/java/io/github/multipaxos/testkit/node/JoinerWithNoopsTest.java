package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule N12: node 4 learns the first slots, and is down while the cluster gets its id. */
class JoinerWithNoopsTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);

  private DrivenCluster<Long, Long> cluster;

  private void startWith(int noops) {
    cluster = Echo.clusterWithoutId(3);
    cluster.advance(SETTLED);
    for (int i = 1; i < noops; i++) {
      int leader = cluster.leader();
      cluster.kill(leader);
      cluster.advance(SETTLED);
      cluster.start(leader);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 200", "2, 0"})
  void joinsAfterARestart(int noops, int laterCommands) {
    startWith(noops);
    assertThat(learnAndStop()).hasSize(noops).containsOnly(Decree.Noop.INSTANCE);
    long id = change(MembershipEdit::upgrade).clusterId();
    write(laterCommands);

    restartAmongPeersWith(id);

    assertThat(change(to -> to.add(4, "memory:4")).isVoter(NodeId.of(4))).isTrue();
    assertThat(cluster.node(4).details().members().clusterId()).isEqualTo(id);
  }

  @Test
  void aCommandInTheLogKeepsItOutOfAClusterWithANoopInThatSlot() {
    startWith(1);
    write(1);
    assertThat(learnAndStop()).hasSize(2);
    MemoryDisk used = cluster.disk(4);
    startWith(2);
    cluster.swapDisk(4, used);

    restartAmongPeersWith(change(MembershipEdit::upgrade).clusterId());

    assertThat(cluster.node(4).details().members().clusterId()).isZero();
    assertThat(cluster.disk(4).peers().of(NodeId.NOBODY)).isEmpty();
  }

  private void write(int commands) {
    for (int i = 0; i < commands; i++) {
      CompletableFuture<Long> write = cluster.node(1).propose((long) i, SETTLED);
      cluster.advance(Duration.ofMillis(100));
      assertThat(write).isCompleted();
    }
  }

  private List<Decree> learnAndStop() {
    cluster.start(4);
    cluster.advance(SETTLED);
    cluster.kill(4);
    return cluster.disk(4).durableRecords().stream()
        .filter(LogRecord.Learnt.class::isInstance)
        .map(record -> ((LogRecord.Learnt) record).decree())
        .toList();
  }

  private ClusterConfiguration change(Consumer<MembershipEdit> edit) {
    CompletableFuture<ClusterConfiguration> change = cluster.node(1).changeMembers(edit);
    cluster.advance(SETTLED);
    assertThat(change).isCompleted();
    return change.join();
  }

  private void restartAmongPeersWith(long id) {
    cluster.wrapTransport(4, transport -> presenting(transport, id));
    cluster.start(4);
    cluster.advance(SETTLED);
  }

  private static Transport presenting(Transport transport, long id) {
    return new ForwardingTransport(transport) {
      @Override
      public void start(Identity self, Members members, PeerMemory notes, Receiver receiver)
          throws IOException {
        LocalNode node = LocalNode.of(receiver.handshake(self, "", notes));
        for (int peer = 1; peer <= 3; peer++) {
          node.presented(NodeId.of(peer), id);
        }
        super.start(self, members, notes, receiver);
      }
    };
  }
}
