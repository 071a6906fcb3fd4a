package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import java.io.IOException;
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
@SuppressWarnings("deprecation") // uses the methods of a receiver that the handshake calls
class SecondClusterTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Duration REDIAL = Duration.ofSeconds(5); // longer than an election takes
  private static final String SECOND_CLUSTER = "must not found a second cluster";

  private final Map<Integer, Transport.Receiver> receivers = new HashMap<>();
  private final Map<Integer, MemoryDisk> realDisks = new HashMap<>();
  private SteppedCluster cluster;
  private int first;
  private int size;

  private static final class Redialled extends ForwardingTransport {
    Redialled(Transport transport) {
      super(transport);
    }

    @Override
    public Duration redialTime() {
      return REDIAL;
    }
  }

  /** Founds a cluster, and restarts its members with a transport whose peers need time to call. */
  private void found(int firstMembers) throws IOException {
    first = firstMembers;
    size = firstMembers;
    cluster = new SteppedCluster(first);
    cluster.pass(SETTLED);
    for (int id = 1; id <= first; id++) {
      int node = id;
      cluster.wrapTransport(
          id,
          transport -> {
            Redialled redialled = new Redialled(transport);
            receivers.put(node, redialled);
            return redialled;
          });
      cluster.kill(id);
      cluster.start(id);
    }
    assertThat(acknowledges(1)).isTrue();
  }

  /** Adds members until the first ones are a minority. */
  private void grow() throws IOException {
    size = 2 * first + 1;
    for (int id = first + 1; id <= size; id++) {
      cluster.start(id, SteppedCluster.members(id), true);
    }
    CompletableFuture<?> change =
        cluster
            .node(1)
            .changeMembers(
                now -> {
                  MembershipEdit edit = new MembershipEdit(now);
                  IntStream.rangeClosed(first + 1, size)
                      .forEach(id -> edit.add(id, "memory:" + id));
                  return edit.wanted();
                });
    cluster.pass(SETTLED);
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

  private void startFirstMembers() throws IOException {
    for (int id = 1; id <= first; id++) {
      cluster.start(id);
    }
  }

  private boolean acknowledges(int node) {
    CompletableFuture<Long> write = cluster.propose(node, 7, SETTLED);
    cluster.pass(SETTLED);
    return write.isDone() && !write.isCompletedExceptionally();
  }

  private void requireStoppedForGoodUntilMounted() throws IOException {
    for (int id = 1; id <= first; id++) {
      assertThat(cluster.node(id).failure().orElse("running")).contains(SECOND_CLUSTER);
      cluster.kill(id);
    }
    cutOffFirstMembers();
    for (int restart = 0; restart < 3; restart++) {
      assertThatIOException()
          .isThrownBy(() -> cluster.start(1))
          .withMessageContaining(SECOND_CLUSTER);
    }
    cluster.network().healAll();
    realDisks.forEach(cluster::swapDisk);
    startFirstMembers();
    assertThat(acknowledges(1)).isTrue();
    assertThat(cluster.node(1).status().members().members()).hasSize(size);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void emptiedFirstMembersAnswerNothingBeforeAPeerHasHadTimeToCall(int members) throws IOException {
    found(members);
    grow();
    emptyFirstMembers();
    cutOffFirstMembers();
    startFirstMembers();
    CompletableFuture<Long> write = cluster.propose(1, 7, SETTLED);
    CompletableFuture<Long> read = cluster.read(1, SETTLED);

    cluster.pass(REDIAL.minusMillis(100));
    cluster.network().healAll();
    cluster.pass(SETTLED);

    assertThat(write).isCompletedExceptionally();
    assertThat(read).isCompletedExceptionally();
    requireStoppedForGoodUntilMounted();
  }

  private void foundSecondCluster(int members) throws IOException {
    found(members);
    grow();
    emptyFirstMembers();
    cutOffFirstMembers();
    startFirstMembers();
    assertThat(acknowledges(1)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aPeerThatCallsLateStopsTheSecondClusterEvenAfterItsUpgradeAndRestart(int members)
      throws IOException {
    foundSecondCluster(members);
    cluster.pass(Duration.ofMinutes(6));
    assertThat(cluster.node(1).status().members().epoch()).isPositive();
    cluster.kill(1);
    cluster.start(1);

    cluster.network().healAll();
    cluster.pass(SETTLED);

    requireStoppedForGoodUntilMounted();
  }

  @Test
  void aRestartDoesNotShortenTheListening() throws IOException {
    found(2);
    emptyFirstMembers();
    startFirstMembers();
    cluster.pass(REDIAL.dividedBy(2));
    assertThat(cluster.node(1).status().awaited()).isEmpty();
    cluster.kill(1);
    cluster.kill(2);
    startFirstMembers();

    cluster.pass(REDIAL.minusMillis(100));

    assertThat(cluster.leader()).isZero();
    assertThat(acknowledges(1)).isTrue();
  }

  @Test
  void theOptionDoesNotMakeAStoppedSecondClusterServe() throws IOException {
    foundSecondCluster(1);
    cluster.network().healAll();
    cluster.pass(SETTLED);
    cluster.kill(1);
    cutOffFirstMembers();

    cluster.requireExisting(1);
    cluster.start(1);
    CompletableFuture<Long> write = cluster.propose(1, 7, SETTLED);
    cluster.pass(REDIAL.minusMillis(100));
    cluster.network().healAll();
    cluster.pass(SETTLED);

    assertThat(write).isCompletedExceptionally();
    assertThat(cluster.node(1).failure().orElse("running")).contains(SECOND_CLUSTER);
  }

  /** A memory log cannot say that it is absent, so the first attempt creates it. */
  @Test
  void theOptionRefusesAnEmptyLogAtEveryStart() throws IOException {
    found(1);
    emptyFirstMembers();
    cluster.requireExisting(1);

    for (int restart = 0; restart < 3; restart++) {
      assertThatIOException()
          .isThrownBy(() -> cluster.start(1))
          .withMessageContaining("the log of node 1 is empty");
    }

    realDisks.forEach(cluster::swapDisk);
    cluster.start(1);
    assertThat(acknowledges(1)).isTrue();
  }

  /** Lets a member of another cluster with so many first members and voters call node 1. */
  private void callFromAnotherCluster(int caller, int itsFirstMembers, int itsVoters) {
    SortedMap<NodeId, Long> directories = new TreeMap<>();
    IntStream.rangeClosed(1, itsVoters).forEach(id -> directories.put(NodeId.of(id), 900L + id));
    Members founders = SteppedCluster.members(itsFirstMembers);
    receivers
        .get(1)
        .mistaken(
            NodeId.of(caller),
            901,
            caller <= itsFirstMembers ? new TreeSet<>(founders.ids()) : new TreeSet<>(),
            new VoterDirectories(directories));
    cluster.pass(SETTLED);
  }

  @Test
  void strangersDoNotStopThreeFirstMembers() throws IOException {
    found(3);

    callFromAnotherCluster(2, 3, 3);
    callFromAnotherCluster(2, 1, 7);
    callFromAnotherCluster(5, 3, 5);
    callFromAnotherCluster(7, 7, 7);

    assertThat(cluster.node(1).failure()).isEmpty();
  }

  @Test
  void aStrangerDoesNotStopAClusterThatHasGrown() throws IOException {
    found(1);
    grow();

    callFromAnotherCluster(5, 1, 5);

    assertThat(cluster.node(1).failure()).isEmpty();
  }

  @Test
  void aStrangerDoesNotStopANodeThatNeverFounds() throws IOException {
    found(1);
    cluster.kill(1);
    cluster.requireExisting(1);
    cluster.start(1);

    callFromAnotherCluster(2, 1, 3);

    assertThat(cluster.node(1).failure()).isEmpty();
  }

  @Test
  void aClusterThatWasTakenForASecondOneContinuesWithTheOption() throws IOException {
    found(1);
    long chosen = cluster.node(1).status().chosenSlot();
    callFromAnotherCluster(2, 1, 3);
    assertThat(cluster.node(1).failure().orElse("running")).contains("correct its addresses");
    cluster.kill(1);

    cluster.requireExisting(1);
    cluster.start(1);

    assertThat(acknowledges(1)).isTrue();
    assertThat(cluster.node(1).status().chosenSlot()).isGreaterThan(chosen);
  }
}
