package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules N4 and N5 in a cluster that began with one member, and has upgraded itself since. */
class FirstMembersTest {

  private static final Members THREE = SteppedCluster.members(3);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private SteppedCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new SteppedCluster(1);
    cluster.pass(Duration.ofMinutes(6));
    assertThat(cluster.node(1).status().members().versions()).isNotEqualTo(Versions.FIRST);
  }

  private boolean acknowledges(int node) {
    CompletableFuture<Long> answer = cluster.propose(node, node, TIMEOUT);
    cluster.pass(TIMEOUT);
    return answer.isDone() && !answer.isCompletedExceptionally();
  }

  /** Starts nodes 2 and 3 as first members by mistake. They meet node 1, and then lose it. */
  private void startWithoutJoining() throws IOException {
    cluster.start(2, THREE, false);
    cluster.start(3, THREE, false);
    cluster.pass(Duration.ofMillis(100));
    cluster.network().isolate(NodeId.of(1), List.of(NodeId.of(2), NodeId.of(3)));
  }

  @Test
  void nodesWithOtherMembersDoNotBeginASecondHistory() throws IOException {
    startWithoutJoining();

    assertThat(acknowledges(1)).isTrue();
    assertThat(acknowledges(2)).isFalse();
  }

  @Test
  void comparesTheMembersInItsLogAfterARestartWithOthers() throws IOException {
    cluster.kill(1);
    cluster.start(1, THREE, false);

    startWithoutJoining();

    assertThat(acknowledges(2)).isFalse();
  }

  @Test
  void theFirstMemberVotesAfterARestartWithTheAddressesOfLaterOnes() throws IOException {
    cluster.start(2, THREE, true);
    cluster.start(3, THREE, true);
    var change =
        cluster
            .node(1)
            .changeMembers(
                now -> new MembershipEdit(now).add(2, "memory:2").add(3, "memory:3").wanted());
    cluster.pass(TIMEOUT);
    assertThat(change).isCompleted();

    cluster.kill(3);
    cluster.kill(1);
    cluster.start(1, THREE, false);
    cluster.pass(TIMEOUT);

    assertThat(acknowledges(2)).isTrue();
  }

  @Test
  void comparesTheFirstMembersAfterARequestedChangeToo() throws IOException {
    var change = cluster.node(1).changeMembers(now -> new MembershipEdit(now).upgrade().wanted());
    cluster.pass(TIMEOUT);
    assertThat(change).isCompleted();

    startWithoutJoining();

    assertThat(acknowledges(1)).isTrue();
    assertThat(acknowledges(2)).isFalse();
  }

  @Test
  void theOnlyMemberVotesWithTheAddressesOfNodesThatAreNotAddedYet() throws IOException {
    cluster.kill(1);
    cluster.start(1, THREE, false);

    assertThat(acknowledges(1)).isTrue();
  }

  /** Node 2 knows the directory of another cluster's node 1 (rule N9). */
  @Test
  void aVoterDoesNotStopForAJoiningNodeThatRejectsIt() throws IOException {
    cluster.disk(2).peers().put(new KnownPeer(NodeId.of(1), 99, 1, 1, LogPosition.NONE), () -> {});
    cluster.start(2, THREE, true);

    assertThat(acknowledges(1)).isTrue();
    assertThat(cluster.node(1).failure()).isEmpty();
  }
}
