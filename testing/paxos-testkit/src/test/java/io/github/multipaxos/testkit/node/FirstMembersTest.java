package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules N4 and N5 in a cluster that began with one member, and has upgraded itself since. */
class FirstMembersTest {

  private static final Members THREE = DrivenCluster.members(3);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private DrivenCluster<Long, Long> cluster;

  @BeforeEach
  void start() {
    cluster = Echo.cluster(1);
    cluster.advance(TIMEOUT);
    assertThat(cluster.node(1).details().members().versions()).isNotEqualTo(Versions.FIRST);
  }

  private boolean acknowledges(int node) {
    CompletableFuture<Long> answer = cluster.node(node).propose((long) node, TIMEOUT);
    cluster.advance(TIMEOUT);
    return answer.isDone() && !answer.isCompletedExceptionally();
  }

  /** Starts nodes 2 and 3 as first members by mistake. They meet node 1, and then lose it. */
  private void startWithoutJoining() {
    cluster.startAsFirstOf(2, THREE);
    cluster.startAsFirstOf(3, THREE);
    cluster.advance(Duration.ofMillis(100));
    cluster.network().isolate(NodeId.of(1), List.of(NodeId.of(2), NodeId.of(3)));
  }

  @Test
  void nodesWithOtherMembersDoNotBeginASecondHistory() {
    startWithoutJoining();

    assertThat(acknowledges(1)).isTrue();
    assertThat(acknowledges(2)).isFalse();
  }

  @Test
  void comparesTheMembersInItsLogAfterARestartWithOthers() {
    cluster.kill(1);
    cluster.startAsFirstOf(1, THREE);

    startWithoutJoining();

    assertThat(acknowledges(2)).isFalse();
  }

  @Test
  void theFirstMemberVotesAfterARestartWithTheAddressesOfLaterOnes() {
    cluster.start(2, it -> it.members(THREE));
    cluster.start(3, it -> it.members(THREE));
    var change = cluster.node(1).changeMembers(to -> to.add(2, "memory:2").add(3, "memory:3"));
    cluster.advance(TIMEOUT);
    assertThat(change).isCompleted();

    cluster.kill(3);
    cluster.kill(1);
    cluster.startAsFirstOf(1, THREE);
    cluster.advance(TIMEOUT);

    assertThat(acknowledges(2)).isTrue();
  }

  @Test
  void comparesTheFirstMembersAfterARequestedChangeToo() {
    var change = cluster.node(1).changeMembers(to -> to.upgrade());
    cluster.advance(TIMEOUT);
    assertThat(change).isCompleted();

    startWithoutJoining();

    assertThat(acknowledges(1)).isTrue();
    assertThat(acknowledges(2)).isFalse();
  }

  @Test
  void theOnlyMemberVotesWithTheAddressesOfNodesThatAreNotAddedYet() {
    cluster.kill(1);
    cluster.startAsFirstOf(1, THREE);

    assertThat(acknowledges(1)).isTrue();
  }

  /** Node 2 knows the directory of another cluster's node 1 (rule N9). */
  @Test
  void aVoterDoesNotStopForAJoiningNodeThatRejectsIt() {
    cluster.disk(2).peers().put(new KnownPeer(NodeId.of(1), 99, 1, 1, LogPosition.NONE), () -> {});
    cluster.start(2, it -> it.members(THREE));

    assertThat(acknowledges(1)).isTrue();
    assertThat(cluster.node(1).details().failure()).isEmpty();
  }
}
