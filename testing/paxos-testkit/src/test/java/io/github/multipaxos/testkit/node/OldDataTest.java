package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule M12: what callers see of a cluster whose level is no longer served. */
class OldDataTest {
  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final long MISTAKEN = 7;
  private static final Versions RAISED = new Versions(LevelRules.SERVED, 1);

  private final PaxosConfig config = PaxosConfig.builder().upgradeDelay(Duration.ZERO).build();
  private final DrivenCluster<Long, Long> cluster =
      new DrivenCluster<>(
          3,
          id ->
              PaxosNode.builder(new SecondRelease(id == this.wrongMember), Codec.longs())
                  .config(config));
  private final Driver driver = cluster.driver();
  private int wrongMember;

  private record SecondRelease(boolean isWrong) implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return isWrong && command == MISTAKEN ? 0 : command;
    }

    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  private void writeAt(Levels levels) {
    driver.serveAt(levels);
    cluster.startAll();
    driver.await(cluster.node(1).propose(1L, SETTLED));
    driver.advance(SETTLED);
  }

  private void restart(int id, Levels levels) {
    cluster.kill(id);
    driver.serveAt(levels);
    cluster.start(id);
  }

  private ClusterConfiguration members(int id) {
    return cluster.node(id).details().members();
  }

  private NodeHealth health(int id) {
    return cluster.node(id).details().health();
  }

  /** Returns a member of this release that follows a leader which serves at the first level. */
  private int upgradeAFollower() {
    writeAt(Levels.ALL);
    int follower = cluster.leader() % 3 + 1;
    restart(follower, Levels.OWN);
    driver.advance(SETTLED);
    return follower;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 6, 13})
  void aQuorumRaisesTheLevelWithOneStopSignAndAShortLogFollows(int level) {
    writeAt(Levels.upTo(level));
    cluster.kill(3);
    driver.advance(SETTLED);
    driver.await(cluster.node(1).propose(2L, SETTLED));
    ClusterConfiguration before = members(1);
    cluster.kill(2);

    restart(1, Levels.OWN);
    restart(3, Levels.OWN);

    assertThat(driver.await(cluster.node(3).propose(3L, SETTLED))).isEqualTo(3);
    assertThat(members(3).versions()).isEqualTo(RAISED);
    assertThat(members(3).epoch()).isEqualTo(before.epoch() + 1);
    assertThat(members(3).members()).isEqualTo(before.members());
    restart(2, Levels.OWN);
    driver.await(cluster.node(2).whenReady());
    assertThat(members(2)).isEqualTo(members(3));
  }

  @Test
  void aMemberThatIsUpgradedAloneLeavesTheMajorityOfAnOlderReleaseAlone() {
    writeAt(Levels.upTo(13));
    restart(3, Levels.OWN);

    driver.advance(SETTLED);

    assertThat(driver.await(cluster.node(1).propose(2L))).isEqualTo(2);
    assertThat(health(3).isReady()).isFalse();
    assertThat(health(3).reasons().toString()).contains("ends with level 13", "stop all members");
  }

  @Test
  void onlyTheRaiseToTheLowestLevelGoesOnWhileAMemberReplaysItsLog() {
    writeAt(Levels.upTo(13));
    IntStream.rangeClosed(1, 3).forEach(cluster::kill);
    driver.serveAt(Levels.OWN);
    cluster.startAll();
    cluster.process(3).holdStateMachine(true);
    driver.advance(SETTLED);
    assertThat(members(1).versions()).isEqualTo(RAISED);

    var _ = cluster.node(1).changeMembers(MembershipEdit::upgrade);
    driver.advance(SETTLED);

    assertThat(members(1).versions()).isEqualTo(RAISED);
    cluster.process(3).holdStateMachine(false);
    driver.advance(SETTLED);
    driver.await(cluster.node(1).changeMembers(MembershipEdit::upgrade));
    assertThat(members(1).versions()).isEqualTo(new Versions(Versions.NEWEST_LEVEL, 2));
  }

  /** A new level hashes results in another way, and begins that hash anew. */
  @Test
  void theRaiseSettlesNoDisputeAboutResults() {
    wrongMember = 2;
    writeAt(Levels.upTo(11));
    driver.await(cluster.node(1).changeMembers(to -> to.addWitness(3, "memory:3")));
    var _ = cluster.node(1).propose(MISTAKEN, SETTLED);
    driver.advance(SETTLED);
    assertThat(cluster.node(1).details().warnings())
        .map(NodeWarning::code)
        .contains(NodeWarning.STATE_DISPUTED);

    restartAll();

    assertThat(members(1).versions()).isEqualTo(RAISED);
    assertThat(cluster.node(1).details().warnings())
        .map(NodeWarning::code)
        .contains(NodeWarning.STATE_DISPUTED);
    wrongMember = 0;
    restartAll();
    assertThat(driver.await(cluster.node(2).propose(2L))).isEqualTo(2);
  }

  private void restartAll() {
    IntStream.rangeClosed(1, 3).forEach(cluster::kill);
    driver.serveAt(Levels.OWN);
    cluster.startAll();
    driver.advance(SETTLED.multipliedBy(4));
  }

  @Test
  void aSnapshotWaitsUntilTheLevelIsRaised() {
    writeAt(Levels.upTo(9));
    cluster.kill(2);
    cluster.kill(3);
    restart(1, Levels.OWN);

    CompletableFuture<Long> snapshot = cluster.node(1).snapshot();
    driver.advance(Duration.ofSeconds(3));
    assertThat(snapshot).isNotDone();
    long lastOldSlot = cluster.node(1).details().chosenSlot();
    restart(2, Levels.OWN);

    assertThat(driver.await(snapshot)).isGreaterThan(lastOldSlot);
  }

  @Test
  void aMemberUnderAnEarlierLeaderVotesAndNamesTheCommandThatMakesItReady() {
    int upgraded = upgradeAFollower();
    int leader = upgraded == 1 ? 3 : upgraded - 1;
    cluster.kill(upgraded % 3 + 1);

    assertThat(driver.await(cluster.node(leader).propose(2L))).isEqualTo(2);
    assertThat(health(upgraded).isLive()).isTrue();
    assertThat(health(upgraded).isReady()).isFalse();
    assertThat(health(upgraded).reasons())
        .singleElement()
        .asString()
        .contains("node " + leader + " leads with an earlier release", "'paxos members upgrade'");
    assertThatThrownBy(() -> driver.await(cluster.node(upgraded).propose(3L)))
        .hasCauseInstanceOf(RejectedException.class);
  }

  @Test
  void thatMemberPassesTheRequestForTheUpgradeOnAndCanBeRolledBack() {
    int upgraded = upgradeAFollower();

    driver.await(cluster.node(upgraded).changeMembers(MembershipEdit::upgrade));

    driver.await(cluster.node(upgraded).whenReady());
    assertThat(members(upgraded).versions()).isEqualTo(RAISED);
    assertThat(health(upgraded).reasons()).isEmpty();
    restart(upgraded, Levels.ALL);
    assertThat(driver.await(cluster.node(upgraded).propose(2L, SETTLED))).isEqualTo(2);
  }

  /** The earlier leader waits for that comparison before it delivers the rows of an outbox. */
  @Test
  void thatMemberHashesAStateThatRests() {
    writeAt(Levels.upTo(13));
    IntStream.rangeClosed(1, 3).forEach(id -> restart(id, Levels.ALL));
    driver.advance(SETTLED);
    int leader = cluster.leader();
    int upgraded = leader % 3 + 1;
    AtomicLong hashedSlot = new AtomicLong();
    restart(upgraded, Levels.OWN);
    cluster.process(upgraded).observe((core, events, effects) -> hashedSlot.set(core.hashedSlot()));
    driver.advance(SETTLED);

    for (long command = 2; command < 40; command++) { // the first slots of a run are all hashed
      driver.await(cluster.node(leader).propose(command));
    }
    driver.advance(SETTLED);

    assertThat(members(upgraded).versions().level()).isEqualTo(13);
    assertThat(hashedSlot).hasValue(cluster.node(leader).details().chosenSlot());
  }

  @Test
  void thatMemberRaisesTheLevelWhenItLeads() {
    int upgraded = upgradeAFollower();
    int leader = upgraded == 1 ? 3 : upgraded - 1;

    CompletableFuture<Void> transfer = cluster.node(leader).transferLeadership(NodeId.of(upgraded));

    driver.await(transfer);
    driver.await(cluster.node(upgraded).whenReady());
    assertThat(members(leader).versions()).isEqualTo(RAISED);
  }
}
