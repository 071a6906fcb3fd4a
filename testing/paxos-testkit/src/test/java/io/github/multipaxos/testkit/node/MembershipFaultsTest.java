package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Routing;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Membership changes during which members fail or return. Node 1 leads. */
class MembershipFaultsTest {

  private static final PaxosConfig DEFAULTS = PaxosConfig.builder().build();

  private DrivenCluster<Long, Long> cluster;

  private void start(int size, PaxosConfig config) {
    cluster = Echo.cluster(size, config, Sum::new);
    pass(5000);
    cluster.driver().elect(1);
    pass(2000);
    assertThat(cluster.leader()).isEqualTo(1);
  }

  private void pass(long millis) {
    cluster.advance(Duration.ofMillis(millis));
  }

  private CompletableFuture<ClusterConfiguration> change(int node, Consumer<MembershipEdit> edits) {
    return cluster.node(node).changeMembers(edits);
  }

  private void startWitness(int id) {
    cluster.start(id, PaxosNode.<Long, Long>witness().joins());
  }

  /** Proposes a command in each of a number of ticks. */
  private void load(int ticks) {
    for (int i = 0; i < ticks; i++) {
      cluster.node(1).propose(1L, Duration.ofSeconds(5));
      pass(DEFAULTS.tick().toMillis());
    }
  }

  /** Lets a node stay connected without answering, as if its disk were full. */
  private void stall(int node) {
    cluster.network().loseIf(it -> it.from().value() == node && !(it.message() instanceof Routing));
  }

  private static Throwable failureOf(CompletableFuture<?> future) {
    return future.handle((result, failure) -> failure).getNow(null);
  }

  /** With this interval, a repetition of the request crosses the leader's refusal. */
  @Test
  void aRejectedChangeHasNoEffectWhenTheMissingVoterReturns() {
    start(3, PaxosConfig.builder().retransmit(Duration.ofMillis(200)).build());
    cluster.kill(3);
    pass(2000);
    var change = change(2, to -> to.remove(1));
    pass(1400);
    assertThat(failureOf(change)).isInstanceOf(RejectedException.class);

    cluster.start(3);
    pass(5000);

    assertThat(cluster.node(2).details().members().members()).hasSize(3);
    var repeated = change(2, to -> to.remove(1));
    pass(5000);
    assertThat(repeated).isCompleted();
  }

  /** Under load the voter votes before it answers a heartbeat, which would show its lag. */
  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aChangeDoesNotRelyOnAVoterThatReturnsFarBehind(int ticksAfterHeartbeat) {
    start(3, DEFAULTS);
    cluster.kill(3);
    load(1500 + ticksAfterHeartbeat);
    cluster.network().loseIf(it -> it.message() instanceof Decrees); // it takes long to catch up
    var change = change(1, to -> to.remove(2));
    load(10);

    cluster.start(3);
    load(100);

    assertThat(failureOf(change))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("missing are [3]");
  }

  @Test
  void aWitnessThatReturnsIsNotTakenForAReplicaBeforeItsReportArrives() {
    start(2, DEFAULTS);
    startWitness(3);
    change(1, to -> to.addWitness(3, "memory:3"));
    pass(5000);
    cluster
        .network()
        .loseIf(
            it ->
                it.from().value() == 3
                    && (it.message() instanceof HeartbeatAck
                        || it.message() instanceof SupportedVersions));
    pass(3000);
    var change = change(1, to -> to.add(3, "memory:3").remove(2));

    cluster.network().loseIf(it -> it.message() instanceof SupportedVersions);
    pass(300);
    cluster.network().loseIf(it -> false);
    pass(5000);

    assertThat(failureOf(change))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("without a state machine");
    assertThat(cluster.node(3).details().failure()).isEmpty();
  }

  /**
   * With three of seven votes in the end, node 1 would have three of five until the others vote.
   */
  @Test
  void theWeightOfAVoterDoesNotChangeWhileMembersJoin() {
    start(3, DEFAULTS);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> change(1, to -> to.add(4, "memory:4").add(5, "memory:5").votes(1, 3)))
        .withMessageContaining("the votes of node 1 cannot change while other members join");

    change(1, to -> to.add(4, "memory:4").add(5, "memory:5").votes(4, 3));
    pass(1000);
    assertThat(cluster.node(1).details().members().membership().quorums().votes()).isEqualTo(3);
    assertThatIllegalArgumentException().isThrownBy(() -> change(1, to -> to.votes(1, 3)));
  }

  /** As if nodes 3 to 5 ran a release that cannot read the stop sign of the upgrade. */
  @Test
  void nodesAreNotReadyWhileAStopSignLacksAQuorum() {
    start(5, PaxosConfig.builder().upgradeDelay(Duration.ZERO).build());
    load(1000);
    pass(20_000);
    assertThat(NodeHandle.of(cluster.node(1)).status().stalled()).isZero();
    cluster.network().loseIf(it -> it.to().value() > 2 && it.message() instanceof Accept);

    var change = change(1, MembershipEdit::upgrade);
    pass(12_000);

    for (int node = 1; node <= 2; node++) {
      assertThat(cluster.node(node).details().health().isLive()).isTrue();
      assertThat(cluster.node(node).details().health().isReady()).isFalse();
      assertThat(cluster.node(node).details().health().reasons())
          .anyMatch(it -> it.startsWith("nothing has been chosen for 11 s"));
    }
    cluster.network().loseIf(it -> false);
    pass(2000);
    assertThat(change).isCompleted();
    assertThat(cluster.node(1).details().health().isReady()).isTrue();
  }

  @Test
  void aChangeWithoutAQuorumIsRejectedAndDoesNotWaitForTheMissingVoters() {
    start(3, DEFAULTS);
    cluster.kill(2);
    cluster.kill(3);
    pass(3000);

    var preview = MembershipPreview.of(cluster.node(1).details(), to -> to.remove(2).remove(3));
    var change = change(1, to -> to.remove(2).remove(3));
    pass(3500);
    cluster.start(2);
    cluster.start(3);
    pass(10_000);

    assertThat(preview.spareFailures()).isEqualTo(-1);
    assertThat(preview.unreachable()).containsExactly(NodeId.of(2), NodeId.of(3));
    assertThat(failureOf(change))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("[2, 3] are unreachable");
    assertThat(cluster.node(1).details().members().members()).hasSize(3);
  }

  @Test
  void theLeaderDoesNotCountAVoterThatIsConnectedButSilent() {
    start(3, DEFAULTS);

    stall(3);
    pass(4000);

    NodeStatus status = NodeHandle.of(cluster.node(1)).status();
    assertThat(Details.of(status).spareVoters()).isZero();
    assertThat(Details.of(status).health().reasons())
        .anyMatch(it -> it.startsWith("node 3 is unreachable"));
    assertThat(status.peers().get(NodeId.of(3)).describeProblem(NodeId.of(3)).orElseThrow())
        .contains("full or blocked disk");
    assertThat(MembershipPreview.of(Details.of(status), to -> to.remove(2)).spareFailures())
        .isEqualTo(-1);
    cluster.network().loseIf(it -> false);
    pass(3000);
    assertThat(cluster.node(1).details().spareVoters()).isEqualTo(1);
  }

  @Test
  void aNodeThatFindsNoLeaderNamesTheVoterThatIsDown() {
    start(3, DEFAULTS);
    stall(3);

    cluster.kill(1);
    pass(10_000);

    assertThat(cluster.node(2).details().health().reasons())
        .anyMatch(it -> it.startsWith("no leader yet") && it.contains("start node 1"));
  }

  @Test
  void anInitialMemberThatHasBecomeAWitnessVotesAfterItsRestartAsOne() {
    start(3, DEFAULTS);
    change(1, to -> to.addWitness(3, "memory:3"));
    pass(3000);

    cluster.kill(3);
    startWitness(3);
    cluster.kill(2);
    var command = cluster.node(1).propose(7L, Duration.ofSeconds(10));
    pass(10_000);

    assertThat(command).isCompletedWithValue(7L);
  }

  /** On a slow link, heartbeats wait for seconds behind the accepts. */
  @Test
  void theLeaderCountsAVoterWhoseVotesArriveWithoutAcknowledgements() {
    start(3, DEFAULTS);

    cluster.network().loseIf(it -> it.message() instanceof HeartbeatAck);
    load(300);

    assertThat(cluster.node(1).details().health().isReady()).isTrue();
    assertThat(cluster.node(1).details().spareVoters()).isEqualTo(1);
  }

  @Test
  void aVoterDoesNotBecomeAWitnessWhileMembersJoin() {
    start(3, DEFAULTS);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> change(1, to -> to.addWitness(2, "memory:2").add(4, "memory:4")))
        .withMessageContaining("node 2 cannot become a witness while other members join");
  }

  @Test
  void aChangeDoesNotWaitForVotersThatAreConnectedButSilent() {
    start(3, DEFAULTS);
    cluster.network().loseIf(it -> it.from().value() > 1 && !(it.message() instanceof Routing));
    pass(3000);

    var change = change(1, to -> to.remove(2).remove(3));
    pass(11_000);

    assertThat(failureOf(change))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("found no leader");
  }

  @Test
  void theDryRunOfALeaderThatHasJustLostItsQuorumFails() {
    start(3, DEFAULTS);
    cluster.kill(2);
    cluster.kill(3);
    pass(300);

    var preview = MembershipPreview.of(cluster.node(1).details(), to -> to.remove(2).remove(3));

    assertThat(preview.spareFailures()).isEqualTo(-1);
  }
}
