package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules N13 and N14: first members on empty directories, and the strangers that resemble them. */
class SecondClusterTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Duration REDIAL = Duration.ofSeconds(5); // longer than an election takes
  private static final String SECOND_CLUSTER = "must not found a second cluster";

  private final Map<Integer, LocalNode> nodes = new HashMap<>();
  private final Map<Integer, MemoryDisk> realDisks = new HashMap<>();
  private DrivenCluster<Long, Long> cluster;
  private int first;
  private int size;

  private final class Redialled extends ForwardingTransport {
    Redialled(Transport transport) {
      super(transport);
    }

    @Override
    public Handshake handshake(Identity self, String address, PeerMemory peers) {
      Handshake handshake = super.handshake(self, address, peers);
      nodes.put(self.node().value(), LocalNode.of(handshake));
      return handshake;
    }

    @Override
    public Duration redialTime() {
      return REDIAL;
    }
  }

  /** Founds a cluster, and restarts its members with a transport whose peers need time to call. */
  private void found(int firstMembers) {
    first = firstMembers;
    size = firstMembers;
    cluster = Echo.cluster(first);
    cluster.advance(SETTLED);
    for (int id = 1; id <= first; id++) {
      cluster.wrapTransport(id, Redialled::new);
      cluster.kill(id);
      cluster.start(id);
    }
    assertThat(acknowledges(1)).isTrue();
  }

  /** Adds members until the first ones are a minority. */
  private void grow() {
    size = 2 * first + 1;
    for (int id = first + 1; id <= size; id++) {
      cluster.start(id);
    }
    CompletableFuture<?> change =
        cluster
            .node(1)
            .changeMembers(
                to ->
                    IntStream.rangeClosed(first + 1, size)
                        .forEach(id -> to.add(id, "memory:" + id)));
    cluster.advance(SETTLED);
    assertThat(change).isCompleted();
  }

  private void cutOffFirstMembers() {
    List<NodeId> later = IntStream.rangeClosed(first + 1, size).mapToObj(NodeId::of).toList();
    IntStream.rangeClosed(1, first).forEach(id -> cluster.network().isolate(NodeId.of(id), later));
  }

  private void emptyFirstMembers() {
    for (int id = 1; id <= first; id++) {
      cluster.kill(id);
      realDisks.put(id, cluster.swapDisk(id, new MemoryDisk(100 + id)));
    }
  }

  private void startFirstMembers() {
    for (int id = 1; id <= first; id++) {
      cluster.start(id);
    }
  }

  private boolean acknowledges(int node) {
    CompletableFuture<Long> write = cluster.node(node).propose(7L, SETTLED);
    cluster.advance(SETTLED);
    return write.isDone() && !write.isCompletedExceptionally();
  }

  private void requireStoppedForGoodUntilMounted() {
    for (int id = 1; id <= first; id++) {
      assertThat(cluster.node(id).details().failure().orElse("running")).contains(SECOND_CLUSTER);
      cluster.kill(id);
    }
    cutOffFirstMembers();
    for (int restart = 0; restart < 3; restart++) {
      assertThatExceptionOfType(UncheckedIOException.class)
          .isThrownBy(() -> cluster.start(1))
          .withMessageContaining(SECOND_CLUSTER);
    }
    cluster.network().healAll();
    realDisks.forEach(cluster::swapDisk);
    startFirstMembers();
    assertThat(acknowledges(1)).isTrue();
    assertThat(cluster.node(1).details().members().members()).hasSize(size);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void emptiedFirstMembersAnswerNothingBeforeAPeerHasHadTimeToCall(int members) {
    found(members);
    grow();
    emptyFirstMembers();
    cutOffFirstMembers();
    startFirstMembers();
    CompletableFuture<Long> write = cluster.node(1).propose(7L, SETTLED);
    CompletableFuture<Long> read =
        cluster.node(1).read(Consistency.LINEARIZABLE, Moment::slot, SETTLED);

    cluster.advance(REDIAL.minusMillis(100));
    cluster.network().healAll();
    cluster.advance(SETTLED);

    assertThat(write).isCompletedExceptionally();
    assertThat(read).isCompletedExceptionally();
    requireStoppedForGoodUntilMounted();
  }

  private void foundSecondCluster(int members) {
    found(members);
    grow();
    emptyFirstMembers();
    cutOffFirstMembers();
    startFirstMembers();
    assertThat(acknowledges(1)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aPeerThatCallsLateStopsTheSecondClusterEvenAfterItsUpgradeAndRestart(int members) {
    foundSecondCluster(members);
    assertThat(cluster.node(1).details().members().epoch()).isPositive();
    cluster.kill(1);
    cluster.start(1);

    cluster.network().healAll();
    cluster.advance(SETTLED);

    requireStoppedForGoodUntilMounted();
  }

  @Test
  void aRestartDoesNotShortenTheListening() {
    found(2);
    emptyFirstMembers();
    startFirstMembers();
    cluster.advance(REDIAL.dividedBy(2));
    assertThat(cluster.node(1).details().awaited()).isEmpty();
    cluster.kill(1);
    cluster.kill(2);
    startFirstMembers();

    cluster.advance(REDIAL.minusMillis(100));

    assertThat(cluster.leader()).isZero();
    assertThat(acknowledges(1)).isTrue();
  }

  @Test
  void theOptionDoesNotMakeAStoppedSecondClusterServe() {
    foundSecondCluster(1);
    cluster.network().healAll();
    cluster.advance(SETTLED);
    cluster.kill(1);
    cutOffFirstMembers();

    cluster.start(1, PaxosNode.Builder::existing);
    CompletableFuture<Long> write = cluster.node(1).propose(7L, SETTLED);
    cluster.advance(REDIAL.minusMillis(100));
    cluster.network().healAll();
    cluster.advance(SETTLED);

    assertThat(write).isCompletedExceptionally();
    assertThat(cluster.node(1).details().failure().orElse("running")).contains(SECOND_CLUSTER);
  }

  /** A memory log cannot say that it is absent, so the first attempt creates it. */
  @Test
  void theOptionRefusesAnEmptyLogAtEveryStart() {
    found(1);
    emptyFirstMembers();

    for (int restart = 0; restart < 3; restart++) {
      assertThatExceptionOfType(UncheckedIOException.class)
          .isThrownBy(() -> cluster.start(1, PaxosNode.Builder::existing))
          .withMessageContaining("the log of node 1 is empty");
    }

    realDisks.forEach(cluster::swapDisk);
    cluster.start(1, PaxosNode.Builder::existing);
    assertThat(acknowledges(1)).isTrue();
  }

  /** Lets a member of another cluster with so many first members and voters call node 1. */
  private void callFromAnotherCluster(int caller, int itsFirstMembers, int itsVoters) {
    SortedMap<NodeId, Long> directories = new TreeMap<>();
    IntStream.rangeClosed(1, itsVoters).forEach(id -> directories.put(NodeId.of(id), 900L + id));
    Members founders = DrivenCluster.members(itsFirstMembers);
    nodes
        .get(1)
        .mistaken(
            NodeId.of(caller),
            901,
            caller <= itsFirstMembers ? new TreeSet<>(founders.ids()) : new TreeSet<>(),
            new VoterDirectories(directories));
    cluster.advance(SETTLED);
  }

  @Test
  void strangersDoNotStopThreeFirstMembers() {
    found(3);

    callFromAnotherCluster(2, 3, 3);
    callFromAnotherCluster(2, 1, 7);
    callFromAnotherCluster(5, 3, 5);
    callFromAnotherCluster(7, 7, 7);

    assertThat(cluster.node(1).details().failure()).isEmpty();
  }

  @Test
  void aStrangerDoesNotStopAClusterThatHasGrown() {
    found(1);
    grow();

    callFromAnotherCluster(5, 1, 5);

    assertThat(cluster.node(1).details().failure()).isEmpty();
  }

  @Test
  void aStrangerDoesNotStopANodeThatNeverFounds() {
    found(1);
    cluster.kill(1);
    cluster.start(1, PaxosNode.Builder::existing);

    callFromAnotherCluster(2, 1, 3);

    assertThat(cluster.node(1).details().failure()).isEmpty();
  }

  @Test
  void aClusterThatWasTakenForASecondOneContinuesWithTheOption() {
    found(1);
    long chosen = cluster.node(1).details().chosenSlot();
    callFromAnotherCluster(2, 1, 3);
    assertThat(cluster.node(1).details().failure().orElse("running"))
        .contains("correct its addresses");
    cluster.kill(1);

    cluster.start(1, PaxosNode.Builder::existing);

    assertThat(acknowledges(1)).isTrue();
    assertThat(cluster.node(1).details().chosenSlot()).isGreaterThan(chosen);
  }
}
