package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rule E16 in virtual time: no choice of a leader falls on a member that replays its log. */
class UnfitLeaderTest {

  private final UnequalMembers members = new UnequalMembers(3);
  private final DrivenCluster<Long, Long> cluster = members.cluster;

  @BeforeEach
  void writeALog() {
    members.start(1000, 1000, 1000);
    OpenLoad load = members.write(1, 100);
    members.pass(3);
    load.finish();
  }

  /** Restarts a member, which then has the whole log, and needs 30 s to apply it. */
  private void replay(int id) {
    members.restart(id, 10);
    members.pass(3);
  }

  @Test
  void aPreferredMemberTakesOverOnlyWhenItHasReplayedItsLog() {
    cluster.driver().await(cluster.node(1).changeMembers(it -> it.priority(1, 1)));
    replay(1);
    members.pass(22);

    assertThat(members.isReady(1)).isFalse();
    assertThat(cluster.leader()).isIn(2, 3);
    members.await("the preferred leader", ofSeconds(15), () -> cluster.leader() == 1);
    assertThat(members.isReady(1)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theFitMemberWinsAnElectionWithoutDelay(int unfit) {
    replay(unfit);

    cluster.kill(1);
    cluster.advance(ofMillis(500));

    assertThat(members.leaders).containsExactly(5 - unfit);
  }

  /** Rule E6. The leader cannot store what it learns of the member that returns. */
  @Test
  void aLeaderWhoseDiskHangsGivesWayToAMajorityThatReturns() {
    cluster.kill(3);
    cluster.disk(1).stallSyncs();
    var _ = cluster.node(2).propose(1L);
    members.pass(6);

    members.restart(3, 1000);
    members.pass(6);

    assertThat(cluster.node(3).details().leader().orElseThrow().value()).isIn(2, 3);
    var answer = cluster.node(2).propose(2L);
    members.pass(1);
    assertThat(answer).isCompleted();
  }

  @Test
  void aShortPauseOfTheLeadersDiskCausesNoElection() {
    cluster.kill(3);
    var ballot = cluster.node(2).details().ballot();
    cluster.disk(1).stallSyncs();
    var answer = cluster.node(2).propose(1L);
    members.pass(2);
    cluster.disk(1).resumeSyncs();
    members.pass(5);

    assertThat(answer).isCompleted();
    assertThat(cluster.node(2).details().ballot()).isEqualTo(ballot);
  }

  @Test
  void anElectionDoesNotWaitIfNoMemberIsFit() {
    replay(2);
    replay(3);

    cluster.kill(1);
    cluster.advance(ofMillis(500));

    assertThat(cluster.leader()).isIn(2, 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aLeaderThatClosesHandsOverToTheFitMember(int unfit) {
    replay(unfit);

    cluster.node(1).close();
    members.pass(1);

    assertThat(members.leaders).containsExactly(5 - unfit);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aLeaderThatIsRemovedNamesTheFitMember(int unfit) {
    replay(unfit);

    cluster.driver().await(cluster.node(1).changeMembers(it -> it.remove(1)));
    members.pass(1);

    assertThat(members.leaders).containsExactly(5 - unfit);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aLeaderWithASlowDiskHandsOverToTheFitMember(int unfit) {
    replay(unfit);

    cluster.delays().sync(1, ofMillis(100));
    members.write(1, 10);
    members.pass(5);

    assertThat(members.leaders).containsExactly(5 - unfit);
  }

  @Test
  void aTransferIsRefusedWithoutAPauseAndSucceedsAsSoonAsTheTargetIsReady() {
    replay(2);
    OpenLoad load = members.write(1, 4);

    CompletableFuture<Void> transfer = cluster.node(1).transferLeadership(NodeId.of(2));
    members.pass(3);

    assertThat(transfer.handle((done, thrown) -> thrown.getCause()).getNow(null))
        .isInstanceOfSatisfying(
            RejectedException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.TARGET_BEHIND))
        .hasMessageContaining("node 2 has not applied its log");
    assertThat(load.finish().longestGap()).isLessThan(ofMillis(300));

    cluster.driver().await("node 2 to be ready", () -> members.isReady(2));
    cluster.driver().await(cluster.node(1).transferLeadership(NodeId.of(2)));
    assertThat(members.leaders).containsExactly(2);
  }

  @Test
  void aLeaderWhoseStateMachineFallsBehindWarnsAndHandsOver() {
    members.setSpeed(1, 10);
    members.write(2, 100);
    members.pass(10);

    assertThat(members.details(1).warnings())
        .filteredOn(it -> it.code().equals(NodeWarning.SLOW_LEADER))
        .singleElement()
        .satisfies(it -> assertThat(it.message()).contains("state machine is behind its log"));
    members.pass(20);
    assertThat(members.leaders).singleElement().isIn(2, 3);
  }
}
