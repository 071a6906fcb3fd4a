package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.testkit.memory.MemoryCluster;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import java.io.IOException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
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
          .heartbeat(Duration.ofMillis(50))
          .electionTimeout(Duration.ofMillis(300))
          .retransmit(Duration.ofMillis(100))
          .operationTimeout(Duration.ofSeconds(30))
          .closeTimeout(Duration.ZERO)
          .snapshotBytes(16 << 10)
          .build();

  private final MemoryCluster<Sum, Long, Long> cluster =
      MemoryCluster.start(2, Sum::new, Codec.longs(), CONFIG);
  private long sum;

  @AfterEach
  void close() {
    cluster.close();
  }

  private void addWitness() throws Exception {
    cluster.joinWitness(3);
    change(cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3))));
  }

  /** Leaves the voters 1 and 2 and the witness 4. Node 2 is down, and knows only 1, 2 and 3. */
  private void addWitnessWhileNode2IsDown() throws Exception {
    cluster.join(3);
    change(cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3))));
    cluster.kill(2);
    write(1, 3);
    cluster.joinWitness(4);
    change(cluster.node(1).changeMembers(to -> to.remove(3).addWitness(4, cluster.addressOf(4))));
    cluster.kill(3);
  }

  private static void change(CompletableFuture<?> change) throws Exception {
    change.get(60, TimeUnit.SECONDS);
  }

  private void write(int node, int count) {
    for (int i = 1; i <= count; i++) {
      sum += i;
      assertThat(cluster.node(node).propose((long) i).join()).isEqualTo(sum);
    }
  }

  @Test
  void keepsTheClusterUpWithEitherDataCentre() throws Exception {
    addWitness();
    write(1, 20);

    cluster.kill(1);
    write(2, 20);
    cluster.restart(1);
    write(1, 20);
    cluster.kill(2);
    write(1, 20);

    assertThat(cluster.node(1).status().members().membership().leaders())
        .containsExactly(NodeId.of(1), NodeId.of(2));
  }

  /** Node 2 was away, and the log of the witness no longer has what only node 1 has applied. */
  @Test
  void restoresADataCentreFromASnapshotThatTheWitnessKeeps() throws Exception {
    addWitness();
    write(1, 10);
    cluster.kill(2);
    for (long kept = 0; kept < 2; kept++) { // the log goes back to the older of two snapshots
      long newest = cluster.node(3).status().snapshotSlot();
      await()
          .atMost(Duration.ofSeconds(60))
          .until(
              () -> {
                write(1, 100);
                return cluster.node(3).status().snapshotSlot() > newest;
              });
    }

    cluster.kill(1);
    cluster.restart(2);

    write(2, 10);
    long total = cluster.read(2, machine -> machine.isRestored() ? machine.sum() : -1);
    assertThat(total).isEqualTo(sum);
  }

  @Test
  void goesOnAfterARestartOfTheWitness() throws Exception {
    addWitness();
    write(2, 1000);
    cluster.kill(3);
    write(2, 10);
    cluster.restart(3);
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> cluster.node(3).status().leader().isPresent());

    cluster.kill(1);

    write(2, 10);
  }

  @Test
  void refusesWhatNeedsAStateMachine() throws Exception {
    addWitness();

    requireRefused(cluster.node(3).propose(1L));
    requireRefused(cluster.node(3).read(Consistency.LOCAL, () -> 1));
    requireRefused(cluster.node(3).snapshot());
    await().until(() -> cluster.node(3).status().members().isVoter(NodeId.of(3)));
    assertThatThrownBy(() -> cluster.node(3).changeMembers(to -> to.upgrade()))
        .hasMessageContaining("request the upgrade on a member with a state machine");
    await() // only a leader looks at the target, and an election may be in progress
        .atMost(Duration.ofSeconds(60))
        .ignoreException(NoSuchElementException.class)
        .untilAsserted(
            () -> {
              int leader = cluster.node(1).status().leader().orElseThrow().value();
              assertThatThrownBy(() -> cluster.node(leader).transferLeadership(NodeId.of(3)).join())
                  .hasMessageContaining("node 3 is not among the members that may lead, [1, 2]");
            });
    assertThatThrownBy(() -> cluster.node(1).changeMembers(to -> to.remove(1).remove(2)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("only witnesses would vote");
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
  void stopsIfItIsToReplaceANodeWithAState() throws Exception {
    cluster.joinWitness(3);

    cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3)));

    assertThat(cluster.node(3).awaitStop())
        .hasValueSatisfying(
            reason -> assertThat(reason).contains("node 3 was started as a witness"));
    write(1, 5);

    CompletableFuture<?> corrected =
        cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3)));
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> cluster.node(1).status().members().members().get(NodeId.of(3)).isWitness());
    write(1, 1);
    cluster.kill(3);
    cluster.restart(3);
    change(corrected);
  }

  @Test
  void makesAWitnessOfAVoterAndAVoterOfAWitness() throws Exception {
    cluster.join(3);
    change(cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3))));
    write(3, 10);

    change(cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3))));
    cluster.kill(1);
    write(2, 10);
    cluster.restart(1);
    change(cluster.node(2).changeMembers(to -> to.add(3, cluster.addressOf(3))));
    cluster.kill(2);

    write(3, 10);
  }

  @Test
  void formsAQuorumWithAVoterThatHasMissedItsAddition() throws Exception {
    addWitnessWhileNode2IsDown();
    cluster.kill(1);

    cluster.restart(2);

    write(2, 3);
  }

  @Test
  void relaysForAVoterThatHasMissedItsAdditionAndHasNoOtherLink() throws Exception {
    addWitnessWhileNode2IsDown();
    write(1, 3);
    cluster.network().cutBoth(NodeId.of(1), NodeId.of(2));

    cluster.restart(2);

    write(2, 3);
  }

  /** The witness would stop, and with node 2 down the cluster would stop too. */
  @Test
  void isNotMadeAReplicaWhileItRunsWithoutAStateMachine() throws Exception {
    addWitness();
    cluster.kill(2);
    write(1, 1);
    await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () ->
                cluster.node(1).status().supported().values().stream()
                    .anyMatch(it -> it.commands() == Versions.ANY_COMMANDS));

    // The refusal takes two election timeouts. A new ballot meanwhile leaves the outcome unknown.
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () -> {
              var asked = cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3)));
              assertThatThrownBy(() -> change(asked))
                  .hasCauseInstanceOf(RejectedException.class)
                  .hasMessageContaining("the witnesses [3] run without a state machine");
            });
    write(1, 3);
  }

  @Test
  void returnsAfterItWasRestartedAsAWitnessTooEarly() throws Exception {
    MemoryDisk disk = new MemoryDisk();
    try (PaxosNode<Long, Long> replica = start(PaxosNode.builder(new Sum(), Codec.longs()), disk)) {
      change(cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3))));
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> replica.status().members().isVoter(NodeId.of(3)));
    }
    try (PaxosNode<Long, Long> witness = start(PaxosNode.witness(), disk)) {
      assertThat(witness.awaitStop().orElseThrow()).contains("was started as a witness");
    }

    change(cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3))));
    try (PaxosNode<Long, Long> witness = start(PaxosNode.witness(), disk)) {
      cluster.kill(2);

      write(1, 3);
      assertThat(witness.status().failure()).isEmpty();
    }
  }

  /** No other node may lead, so no heartbeat would ever stop this one. */
  @Test
  void stopsAtOnceIfItIsToBeTheOnlyReplica() throws Exception {
    MemoryDisk disk = new MemoryDisk();
    PaxosNode<Long, Long> replica = start(PaxosNode.builder(new Sum(), Codec.longs()), disk);
    try (replica) {
      change(
          cluster.node(1).changeMembers(to -> to.add(3, cluster.addressOf(3)).remove(1).remove(2)));
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> replica.status().members().isVoter(NodeId.of(3)));
      replica.propose(1L).join();
    }

    try (PaxosNode<Long, Long> witness = start(PaxosNode.witness(), disk)) {
      await().atMost(Duration.ofSeconds(30)).until(() -> witness.status().failure().isPresent());
      assertThat(witness.awaitStop().orElseThrow()).contains("was started as a witness");
    }
  }

  private PaxosNode<Long, Long> start(PaxosNode.Builder<Long, Long> builder, MemoryDisk disk)
      throws IOException {
    return builder
        .cluster(cluster.node(1).status().identity().cluster().name())
        .joinsAs(3, cluster.addressOf(3))
        .config(CONFIG)
        .log(MemoryLog.threaded(disk))
        .transport(new WithoutIds(cluster.network().newTransport()))
        .start();
  }
}
