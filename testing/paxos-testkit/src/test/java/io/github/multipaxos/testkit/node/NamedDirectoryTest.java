package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Rule N10. Node 4 replaces node 2 while node 3 is down, so it knows the directory of node 3 only
 * from the configuration.
 */
class NamedDirectoryTest {

  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Members THREE_AND_FOUR = Members.parse("3=memory:3,4=memory:4");

  private static final String ANOTHER_DIRECTORY =
      "the cluster knows another data directory of node 3";

  private DrivenCluster<Long, Long> cluster;

  @BeforeEach
  void startFirstMembers() {
    cluster = Echo.cluster(3);
    cluster.advance(SETTLED);
    requireServing(1); // without a command, node 3 could not compare its history (rule N12)
  }

  private void change(Consumer<MembershipEdit> edit) {
    CompletableFuture<?> change = cluster.node(1).changeMembers(edit);
    cluster.advance(SETTLED);
    assertThat(change).isCompleted();
  }

  private void replaceTwoWhileThreeIsDown() {
    cluster.kill(3);
    cluster.start(4);
    change(to -> to.replace(2, 4, "memory:4"));
    cluster.kill(2);
  }

  private void requireServing(int id) {
    CompletableFuture<Long> write = cluster.node(id).propose(7L, SETTLED);
    cluster.advance(SETTLED);
    assertThat(write).isCompletedWithValue(7L);
  }

  /** Node 3 keeps running, because node 4 is not a voter among the members that it knows (N9). */
  private void requireThreeRefusedByFour() {
    cluster.advance(SETTLED);
    assertThat(cluster.node(4).details().peers().get(NodeId.of(3)).isConnected()).isFalse();
  }

  private String failureOf(int id) {
    cluster.advance(SETTLED);
    return cluster.node(id).details().failure().orElse("still running");
  }

  @Test
  void aMemberThatNeverMetAVoterRefusesItsEmptyDirectoryAndAcceptsTheRealOne() {
    replaceTwoWhileThreeIsDown();
    cluster.kill(1);
    MemoryDisk real = cluster.swapDisk(3, new MemoryDisk(33));

    cluster.start(3);
    requireThreeRefusedByFour();

    cluster.kill(3);
    cluster.swapDisk(3, real);
    cluster.start(3);
    requireServing(4);
  }

  @Test
  void theConfigurationCountsFromTheFirstHandshakeAfterARestart() {
    replaceTwoWhileThreeIsDown();
    cluster.kill(1);
    cluster.kill(4);
    cluster.swapDisk(3, new MemoryDisk(33));
    cluster.start(3);

    cluster.start(4);

    requireThreeRefusedByFour();
  }

  @Test
  void theSameHoldsForAVoterThatJoinedLater() {
    cluster.start(4);
    change(to -> to.replace(3, 4, "memory:4"));
    cluster.kill(3);
    cluster.kill(4);
    cluster.start(5);
    change(to -> to.replace(2, 5, "memory:5"));
    cluster.kill(2);
    cluster.kill(1);
    MemoryDisk real = cluster.swapDisk(4, new MemoryDisk(44));

    cluster.start(4);
    assertThat(failureOf(4)).contains("node 5 permanently rejects");

    cluster.kill(4);
    cluster.swapDisk(4, real);
    cluster.start(4);
    requireServing(5);
  }

  /** Node 4 meets the empty directory before it knows any configuration. */
  private MemoryDisk meetEmptyDirectoryWhileJoining() {
    cluster.kill(3);
    MemoryDisk real = cluster.swapDisk(3, new MemoryDisk(33));
    cluster.network().cutBoth(NodeId.of(3), NodeId.of(1));
    cluster.network().cutBoth(NodeId.of(3), NodeId.of(2));
    cluster.start(3);
    cluster.start(4);
    change(to -> to.replace(2, 4, "memory:4"));
    cluster.kill(2);
    cluster.kill(1);
    return real;
  }

  @Test
  void theConfigurationOverridesWhatAMemberHasNotedBefore() {
    MemoryDisk real = meetEmptyDirectoryWhileJoining();
    cluster.kill(3);

    cluster.swapDisk(3, real);
    cluster.start(3);

    requireServing(4);
  }

  @Test
  void aMemberIgnoresAConnectionThatItAcceptedBeforeItKnewTheConfiguration() {
    meetEmptyDirectoryWhileJoining();

    cluster.advance(SETTLED);

    assertThat(cluster.node(3).details().chosenSlot()).isZero();
  }

  /** Node 2 meets a stranger with id 4, and is cut off while the real node 4 becomes a voter. */
  private void addFourWhileTwoKnowsAStranger() {
    cut(2, 1, 3);
    cut(4, 1, 3);
    cluster.start(4);
    cluster.advance(SETTLED);
    cluster.kill(4);
    cluster.swapDisk(4, new MemoryDisk(44));
    cluster.network().healAll();
    cut(2, 1, 3, 4);
    cluster.start(4);
    change(to -> to.add(4, "memory:4"));
    requireServing(4);
  }

  private void cut(int id, int... others) {
    for (int other : others) {
      cluster.network().cutBoth(NodeId.of(id), NodeId.of(other));
    }
  }

  private void letTwoReachOnlyFour() {
    cluster.network().healAll();
    cut(2, 1, 3);
  }

  private boolean isFourConnectedWithTwo() {
    return cluster.node(4).details().peers().get(NodeId.of(2)).isConnected();
  }

  @Test
  void aNamedVoterOutlastsTheRefusalOfALaggingVoter() {
    addFourWhileTwoKnowsAStranger();

    letTwoReachOnlyFour();
    assertThat(failureOf(4)).isEqualTo("still running");
    assertThat(isFourConnectedWithTwo()).isFalse();

    cluster.network().healAll();
    cluster.advance(SETTLED);
    assertThat(isFourConnectedWithTwo()).isTrue();
    cluster.kill(1);
    cluster.advance(SETTLED);
    requireServing(4); // needs the vote of node 2
  }

  @Test
  void itDoesSoFromTheFirstHandshakeAfterARestart() {
    addFourWhileTwoKnowsAStranger();
    cluster.kill(4);
    letTwoReachOnlyFour();

    cluster.start(4);

    assertThat(failureOf(4)).isEqualTo("still running");
    assertThat(isFourConnectedWithTwo()).isFalse();
  }

  @Test
  void aNodeStopsWhenItsLogNamesAnotherDirectoryAndDoesNotStartAgain() {
    replaceTwoWhileThreeIsDown();
    cluster.kill(1);
    cluster.kill(4);
    cluster.wrapTransport(1, AcceptsEveryDirectory::new);
    cluster.start(1);
    cluster.swapDisk(3, new MemoryDisk(33));

    cluster.start(3);
    assertThat(failureOf(3)).contains(ANOTHER_DIRECTORY, "replace it by a new member");

    cluster.kill(3);
    assertThatThrownBy(() -> cluster.startAsFirstOf(3, THREE_AND_FOUR))
        .hasCauseInstanceOf(IOException.class)
        .hasMessageContaining(ANOTHER_DIRECTORY);
  }

  /** Rule N4. An upgrade ends the first epoch, and names no directory. */
  @Test
  void aShorterMemberListDoesNotReplaceAConfirmation() {
    cluster =
        Echo.cluster(
            3,
            PaxosConfig.builder()
                .tick(Duration.ofMillis(50))
                .upgradeDelay(Duration.ofSeconds(1))
                .build());
    cluster.advance(SETTLED);
    cluster.kill(1);
    cluster.kill(2);
    cluster.kill(3);
    cluster.wrapTransport(1, AcceptsEveryDirectory::new);
    cluster.start(1);
    cluster.swapDisk(3, new MemoryDisk(33));
    cluster.start(3);
    cluster.advance(SETTLED);
    assertThat(cluster.node(3).details().members().epoch()).isPositive();
    cluster.kill(3);

    cluster.startAsFirstOf(3, Members.parse("1=memory:1,3=memory:3"));
    CompletableFuture<Long> write = cluster.node(1).propose(7L, SETTLED);
    cluster.advance(SETTLED.multipliedBy(2));

    assertThat(write).isCompletedExceptionally();
    assertThat(cluster.node(3).details().awaited()).containsExactly(NodeId.of(2));
  }

  /** A transport that knows neither the configuration nor whom its node has met. */
  private static final class AcceptsEveryDirectory extends ForwardingTransport
      implements PeerMemory {

    AcceptsEveryDirectory(Transport transport) {
      super(transport);
    }

    @Override
    public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
        throws IOException {
      super.start(self, members, this, receiver);
    }

    @Override
    public Optional<KnownPeer> of(NodeId peer) {
      return Optional.empty();
    }

    @Override
    public void put(KnownPeer recorded, Runnable whenDurable) {
      whenDurable.run();
    }

    @Override
    public boolean isAdmitted() {
      return true;
    }

    @Override
    public void admit(Runnable whenDurable) {
      whenDurable.run();
    }

    @Override
    public boolean isRejected() {
      return false;
    }

    @Override
    public void reject() {}
  }
}
