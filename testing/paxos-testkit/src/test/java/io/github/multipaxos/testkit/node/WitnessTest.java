package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.testkit.memory.MemoryCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes 1 and 2 are two data centres, and node 3 is a witness: any two of them are enough, and no
 * acknowledged command is lost.
 */
@Tag("full")
class WitnessTest {

  private static final PaxosConfig CONFIG =
      PaxosConfig.builder()
          .operationTimeout(Duration.ofSeconds(30))
          .closeTimeout(Duration.ZERO)
          .snapshotBytes(16 << 10)
          .build();

  private final Replicas<Sum, Long, Long> cluster =
      new Replicas<>(2, Sum::new, Codec.longs(), CONFIG);
  private long sum;

  private void addWitness() {
    cluster.startWitness(3);
    cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3))).join();
  }

  /** Leaves the voters 1 and 2 and the witness 4. Node 2 is down, and knows only 1, 2 and 3. */
  private void addWitnessWhileNode2IsDown() {
    cluster.start(3);
    cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3))).join();
    cluster.kill(2);
    write(1, 3);
    cluster.startWitness(4);
    cluster.node(1).changeMembers(to -> to.remove(3).addWitness(4, cluster.addressOf(4))).join();
    cluster.kill(3);
  }

  private void write(int node, int count) {
    for (int i = 1; i <= count; i++) {
      sum += i;
      assertThat(cluster.node(node).propose((long) i).join()).isEqualTo(sum);
    }
  }

  @Test
  void keepsTheClusterUpWithEitherDataCentre() {
    addWitness();
    write(1, 20);

    cluster.kill(1);
    write(2, 20);
    cluster.start(1);
    write(1, 20);
    cluster.kill(2);
    write(1, 20);

    assertThat(cluster.node(1).details().members().membership().leaders())
        .containsExactly(NodeId.of(1), NodeId.of(2));
  }

  /** Node 2 was away, and the log of the witness no longer has what only node 1 has applied. */
  @Test
  void restoresADataCentreFromASnapshotThatTheWitnessKeeps() {
    addWitness();
    write(1, 10);
    cluster.kill(2);
    for (long kept = 0; kept < 2; kept++) { // the log goes back to the older of two snapshots
      long newest = cluster.node(3).details().snapshotSlot();
      while (cluster.node(3).details().snapshotSlot() == newest) {
        write(1, 100);
        cluster.driver().advance(CONFIG.heartbeat());
      }
    }

    cluster.kill(1);
    cluster.start(2);

    write(2, 10);
    long total = cluster.read(2, machine -> machine.isRestored() ? machine.sum() : -1);
    assertThat(total).isEqualTo(sum);
  }

  @Test
  void goesOnAfterARestartOfTheWitness() {
    addWitness();
    write(2, 1000);
    cluster.kill(3);
    write(2, 10);
    cluster.startWitness(3);
    cluster.driver().await(() -> cluster.node(3).details().leader().isPresent());

    cluster.kill(1);

    write(2, 10);
  }

  @Test
  void refusesWhatNeedsAStateMachine() {
    addWitness();

    requireRefused(cluster.node(3).propose(1L));
    requireRefused(cluster.node(3).read(Consistency.LOCAL, () -> 1));
    requireRefused(cluster.node(3).snapshot());
    cluster.driver().await(() -> cluster.node(3).details().members().isVoter(NodeId.of(3)));
    assertThatThrownBy(() -> cluster.node(3).changeMembers(to -> to.upgrade()))
        .hasMessageContaining("request the upgrade on a member with a state machine");
    int leader = cluster.leaderOf(1, 2);
    assertThatThrownBy(() -> cluster.node(leader).transferLeadership(NodeId.of(3)).join())
        .hasMessageContaining("node 3 is not among the members that may lead, [1, 2]");
    assertThatThrownBy(() -> cluster.node(1).changeMembers(to -> to.remove(1).remove(2)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("only witnesses would vote");
  }

  @Test
  void joinsAClusterOfTheTestKit() {
    try (var memory = MemoryCluster.start(1, Sum::new, Codec.longs())) {
      memory.joinWitness(3);

      requireRefused(memory.node(3).propose(1L));
    }
  }

  private static void requireRefused(CompletableFuture<?> asked) {
    assertThat(asked)
        .failsWithin(Duration.ofSeconds(20))
        .withThrowableOfType(ExecutionException.class)
        .withCauseInstanceOf(RejectedException.class)
        .withMessageContaining("node 3 is a witness");
  }

  /** The two others go on, because node 3 does not vote yet. */
  @Test
  void stopsIfItIsToReplaceANodeWithAState() throws InterruptedException {
    cluster.startWitness(3);

    cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3)));

    assertThat(cluster.node(3).awaitStop())
        .hasValueSatisfying(
            reason -> assertThat(reason).contains("node 3 was started as a witness"));
    write(1, 5);

    CompletableFuture<?> corrected =
        cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3)));
    cluster
        .driver()
        .await(() -> cluster.node(1).details().members().members().get(NodeId.of(3)).isWitness());
    write(1, 1);
    cluster.kill(3);
    cluster.startWitness(3);
    corrected.join();
  }

  @Test
  void makesAWitnessOfAVoterAndAVoterOfAWitness() {
    cluster.start(3);
    cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3))).join();
    write(3, 10);

    cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3))).join();
    cluster.kill(1);
    write(2, 10);
    cluster.start(1);
    cluster.node(2).changeMembers(to -> to.add(3, cluster.addressOf(3))).join();
    cluster.kill(2);

    write(3, 10);
  }

  @Test
  void formsAQuorumWithAVoterThatHasMissedItsAddition() {
    addWitnessWhileNode2IsDown();
    cluster.kill(1);

    cluster.start(2);

    write(2, 3);
  }

  @Test
  void relaysForAVoterThatHasMissedItsAdditionAndHasNoOtherLink() {
    addWitnessWhileNode2IsDown();
    write(1, 3);
    cluster.network().cutBoth(NodeId.of(1), NodeId.of(2));

    cluster.start(2);

    write(2, 3);
  }

  /** The witness would stop, and with node 2 down the cluster would stop too. */
  @Test
  void isNotMadeAReplicaWhileItRunsWithoutAStateMachine() {
    addWitness();
    cluster.kill(2);
    write(1, 1);
    cluster
        .driver()
        .await(
            () ->
                cluster.node(1).details().supported().values().stream()
                    .anyMatch(it -> it.commands() == Versions.ANY_COMMANDS));

    assertThatThrownBy(
            () -> cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3))).join())
        .hasCauseInstanceOf(RejectedException.class)
        .hasMessageContaining("the witnesses [3] run without a state machine");
    write(1, 3);
  }

  @Test
  void returnsAfterItWasRestartedAsAWitnessTooEarly() throws InterruptedException {
    cluster.start(3);
    cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3))).join();
    requireStoppingAsAWitness();

    cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3))).join();

    cluster.kill(3);
    cluster.startWitness(3);
    cluster.kill(2);
    write(1, 3);
    assertThat(cluster.node(3).details().failure()).isEmpty();
  }

  /** No other node may lead, so no heartbeat would ever stop this one. */
  @Test
  void stopsAtOnceIfItIsToBeTheOnlyReplica() throws InterruptedException {
    cluster.start(3);
    cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3)).remove(1).remove(2)).join();
    write(3, 1);

    requireStoppingAsAWitness();
  }

  /** Restarts the replica 3 without its state machine. */
  private void requireStoppingAsAWitness() throws InterruptedException {
    cluster.driver().await(() -> cluster.node(3).details().members().isVoter(NodeId.of(3)));
    cluster.node(3).close();
    cluster.kill(3);
    cluster.startWitness(3);
    assertThat(cluster.node(3).awaitStop().orElseThrow()).contains("was started as a witness");
  }
}
