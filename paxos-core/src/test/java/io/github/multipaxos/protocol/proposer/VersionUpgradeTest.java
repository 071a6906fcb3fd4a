package io.github.multipaxos.protocol.proposer;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.protocol.QuietCluster;
import io.github.multipaxos.protocol.step.AwaitsUpgrade;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Rule M11: the cluster uses what all members have supported for some time, and never goes back.
 */
class VersionUpgradeTest {

  private static final int DELAY_TICKS = 10 * ELECTION_TICKS;
  private static final Versions NEW = new Versions(2, 3);
  private static final UpgradeTerms OLD_RELEASE = UpgradeTerms.NONE;
  private static final UpgradeTerms NEW_RELEASE = new UpgradeTerms(NEW, DELAY_TICKS);
  private static final UpgradeTerms WITNESS =
      new UpgradeTerms(new Versions(2, Versions.ANY_COMMANDS), DELAY_TICKS);
  private static final UpgradeTerms BY_HAND = new UpgradeTerms(NEW, 0);

  private final QuietCluster cluster = new QuietCluster(3);
  private long requests;

  private void start(UpgradeTerms... releases) {
    for (int id = 1; id <= releases.length; id++) {
      cluster.restart(id, releases[id - 1]);
    }
    cluster.elect(1);
  }

  private Versions used(int id) {
    return cluster.node(id).core.configuration().versions();
  }

  private void requestUpgrade(int id, int... removed) {
    ClusterConfiguration now = cluster.node(id).core.configuration();
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>(now.members());
    for (int each : removed) {
      members.remove(NodeId.of(each));
    }
    ClusterConfiguration next =
        now.towards(new WantedMembers(members), new CommandId(NodeId.of(id), 1, 1));
    cluster.node(id).request(next.withVersions(NEW));
  }

  @Test
  void upgradesTheClusterAfterTheDelay() {
    start(NEW_RELEASE, NEW_RELEASE, NEW_RELEASE);

    cluster.ticks(DELAY_TICKS - 1);
    assertThat(used(1)).isEqualTo(Versions.FIRST);

    cluster.ticks(2 * ELECTION_TICKS);
    assertThat(used(1)).isEqualTo(NEW);
    assertThat(used(2)).isEqualTo(NEW);
    assertThat(used(3)).isEqualTo(NEW);
    assertThat(cluster.leaders()).containsExactly(1);
  }

  @Test
  void usesTheNewestCommandsThatAllMembersSupport() {
    start(NEW_RELEASE, new UpgradeTerms(new Versions(2, 2), DELAY_TICKS), NEW_RELEASE);

    cluster.ticks(2 * DELAY_TICKS);

    assertThat(used(1)).isEqualTo(new Versions(2, 2));
  }

  @Test
  void aWitnessSupportsAllCommands() {
    start(NEW_RELEASE, NEW_RELEASE, WITNESS);

    cluster.ticks(2 * DELAY_TICKS);

    assertThat(used(1)).isEqualTo(NEW);
  }

  @Test
  void waitsForAMemberWithAnOlderRelease() {
    start(NEW_RELEASE, NEW_RELEASE, OLD_RELEASE);

    cluster.ticks(3 * DELAY_TICKS);

    assertThat(used(1)).isEqualTo(Versions.FIRST);
    assertThat(cluster.node(1).core.progress().supported())
        .isEqualTo(Map.of(NodeId.of(1), NEW, NodeId.of(2), NEW, NodeId.of(3), Versions.FIRST));
    assertThat(cluster.node(1).noticed(AwaitsUpgrade.class))
        .containsExactly(new AwaitsUpgrade(new TreeSet<>(List.of(NodeId.of(3)))));
  }

  @Test
  void waitsForAMemberThatIsDown() {
    start(NEW_RELEASE, NEW_RELEASE, NEW_RELEASE);
    cluster.ticks(DELAY_TICKS / 2);

    cluster.stop(3);
    cluster.ticks(3 * DELAY_TICKS);

    assertThat(used(1)).isEqualTo(Versions.FIRST);
  }

  @Test
  void waitsAgainAfterAMemberHasGoneBackToAnOlderRelease() {
    start(NEW_RELEASE, NEW_RELEASE, NEW_RELEASE);
    cluster.ticks(DELAY_TICKS / 2);

    cluster.restart(3, OLD_RELEASE);
    cluster.ticks(DELAY_TICKS);
    assertThat(used(1)).isEqualTo(Versions.FIRST);

    cluster.restart(3, NEW_RELEASE);
    cluster.ticks(DELAY_TICKS - ELECTION_TICKS);
    assertThat(used(1)).isEqualTo(Versions.FIRST);

    cluster.ticks(3 * ELECTION_TICKS);
    assertThat(used(1)).isEqualTo(NEW);
  }

  @Test
  void waitsForALearnerWithAnOlderRelease() {
    start(NEW_RELEASE, NEW_RELEASE, NEW_RELEASE);
    cluster.addStranger();
    ClusterConfiguration now = cluster.node(1).core.configuration();
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>(now.members());
    members.put(NodeId.of(4), new ConfiguredMember(Kind.LEARNER, "", 0));
    ClusterConfiguration next =
        now.towards(new WantedMembers(members), new CommandId(NodeId.of(1), 1, 1));
    cluster.node(1).request(next);

    cluster.ticks(3 * DELAY_TICKS);

    assertThat(cluster.node(4).core.configuration().epoch()).isEqualTo(1);
    assertThat(used(1)).isEqualTo(Versions.FIRST);
  }

  /** A cluster has one stop sign per epoch: the upgrade follows when the new voter votes. */
  @Test
  void completesAChangeOfTheMembersBeforeAnUpgrade() {
    start(NEW_RELEASE, NEW_RELEASE, NEW_RELEASE);
    cluster.ticks(DELAY_TICKS - ELECTION_TICKS);
    cluster.addStranger();
    cluster.isolate(4);
    ClusterConfiguration now = cluster.node(1).core.configuration();
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>(now.members());
    members.put(NodeId.of(4), new ConfiguredMember(Kind.VOTER, "", 0));
    ClusterConfiguration next =
        now.towards(new WantedMembers(members), new CommandId(NodeId.of(1), 1, 1));
    cluster.node(1).request(next);

    cluster.ticks(3 * DELAY_TICKS);
    assertThat(cluster.node(1).core.configuration().isChanging()).isTrue();
    assertThat(used(1)).isEqualTo(Versions.FIRST);

    cluster.heal();
    cluster.restart(4, NEW_RELEASE);
    cluster.ticks(2 * DELAY_TICKS);
    assertThat(cluster.node(1).core.configuration().isVoter(NodeId.of(4))).isTrue();
    assertThat(used(1)).isEqualTo(NEW);
    assertThat(used(4)).isEqualTo(NEW);
  }

  @Test
  void anOperatorNeedNotWait() {
    start(BY_HAND, BY_HAND, BY_HAND);
    cluster.ticks(3 * DELAY_TICKS);
    assertThat(used(1)).isEqualTo(Versions.FIRST);

    requestUpgrade(2);
    cluster.ticks(ELECTION_TICKS);

    assertThat(used(1)).isEqualTo(NEW);
  }

  @Test
  void refusesTheUpgradeOfAnOperatorWhileAMemberIsOlder() {
    start(BY_HAND, BY_HAND, OLD_RELEASE);

    requestUpgrade(2);
    cluster.ticks(3 * ELECTION_TICKS);

    assertThat(used(1)).isEqualTo(Versions.FIRST);
    assertThat(cluster.node(2).noticed(Notice.ChangeRefused.class))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).contains("the members [3] do not answer or run"));
  }

  /** The stop sign of the old leader reaches node 2 only. The next leader must find it there. */
  @Test
  void theNextLeaderCompletesAnUpgrade() {
    start(NEW_RELEASE, NEW_RELEASE, NEW_RELEASE);
    cluster.ticks(DELAY_TICKS - ELECTION_TICKS);
    cluster.cut(1, 3);
    cluster.cut(2, 1);
    cluster.cut(3, 1);

    requestUpgrade(1);
    cluster.ticks(ELECTION_TICKS / 2);
    cluster.stop(1);
    cluster.ticks(9 * ELECTION_TICKS);

    assertThat(cluster.leaders()).doesNotContain(1).hasSize(1);
    cluster.heal();
    cluster.ticks(2 * DELAY_TICKS);
    assertThat(used(1)).isEqualTo(NEW);
    assertThat(used(3)).isEqualTo(NEW);
  }

  /** Every message costs something, and a cluster runs for months between two upgrades. */
  @Test
  void saysNothingWhenTheClusterUsesEverything() {
    start(NEW_RELEASE, NEW_RELEASE, NEW_RELEASE);
    cluster.ticks(2 * DELAY_TICKS);
    cluster.delivered.clear();

    cluster.ticks(DELAY_TICKS);

    assertThat(cluster.delivered)
        .isNotEmpty()
        .noneMatch(packet -> packet.message() instanceof SupportedVersions);
  }

  /** The stop sign needs their votes, but their connections cannot carry it. */
  @Test
  void refusesAnUpgradeThatAlsoRemovesTheOlderVoters() {
    start(BY_HAND, OLD_RELEASE, OLD_RELEASE);

    requestUpgrade(1, 2, 3);
    cluster.ticks(3 * ELECTION_TICKS);

    assertThat(used(1)).isEqualTo(Versions.FIRST);
    assertThat(cluster.node(1).noticed(Notice.ChangeRefused.class))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).contains("the members [2, 3] do not answer"));
  }

  /** A node with an older state machine runs until it applies the stop sign of the upgrade. */
  @Test
  void refusesARequestForOlderVersions() {
    UpgradeTerms newer = new UpgradeTerms(new Versions(2, 4), DELAY_TICKS);
    start(newer, newer, newer);
    cluster.ticks(2 * DELAY_TICKS);

    requestUpgrade(2);
    cluster.ticks(ELECTION_TICKS);

    assertThat(used(1)).isEqualTo(newer.supported());
    assertThat(cluster.node(2).noticed(Notice.ChangeRefused.class)).hasSize(1);
  }

  /** Rule M9. The configuration has node 3 as a voter that may lead. */
  @Test
  void aNodeWithoutAStateMachineNeverCampaigns() {
    start(BY_HAND, BY_HAND, WITNESS);
    cluster.isolate(1);
    cluster.ticks(20 * ELECTION_TICKS);

    assertThat(cluster.leaders()).containsExactly(2);
    cluster.freeze(2);
    cluster.ticks(20 * ELECTION_TICKS);
    assertThat(cluster.delivered)
        .noneMatch(
            it -> it.from().equals(NodeId.of(3)) && it.message() instanceof Message.PreVoteRequest);
  }

  /** The leader still has the report of the earlier process, and the new one sends none. */
  @Test
  void makesAWitnessAReplicaRightAfterItsRestartWithAStateMachine() {
    start(OLD_RELEASE, OLD_RELEASE, WITNESS);
    change(to -> to.addWitness(3, "c:1"));
    change(to -> to.add(3, "c:1"));
    assertThat(cluster.node(1).core.configuration().membership().leaders()).hasSize(2);

    cluster.restart(3, OLD_RELEASE);
    change(to -> to.add(3, "c:1"));

    assertThat(cluster.node(1).core.configuration().membership().leaders()).hasSize(3);
  }

  /** Rule M8. The report expires because the node is dead, not because it was restarted. */
  @Test
  void doesNotRelyOnAWitnessThatDiesWhileTheChangeWaits() {
    start(OLD_RELEASE, OLD_RELEASE, WITNESS);
    change(to -> to.addWitness(3, "c:1"));
    for (int phase = 0; phase < ELECTION_TICKS; phase++) { // at each distance from the last report
      request(to -> to.add(3, "c:1").remove(2));
      cluster.ticks(ELECTION_TICKS / 4);
      cluster.isolate(3);
      cluster.ticks(5 * ELECTION_TICKS);

      assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
      cluster.heal();
      cluster.ticks(2 * ELECTION_TICKS + phase);
    }
  }

  /** Rule M9. Its report has expired, as that of a node with a state machine would have. */
  @Test
  void doesNotGiveAStateMachineToAWitnessThatIsDown() {
    start(OLD_RELEASE, OLD_RELEASE, WITNESS);
    change(to -> to.addWitness(3, "c:1"));
    cluster.isolate(3);
    cluster.ticks(5 * ELECTION_TICKS);

    change(to -> to.add(3, "d:1"));
    change(to -> to.addLearner(3, "d:1"));

    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
    assertThat(cluster.node(1).noticed(Notice.ChangeRefused.class))
        .hasSize(2)
        .allSatisfy(it -> assertThat(it.reason()).contains("witnesses [3]", "or do not answer"));

    change(to -> to.addWitness(3, "d:1"));
    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(2);
  }

  @Test
  void doesNotGiveAStateMachineToAWitnessThatDiesAtAboutTheTimeOfTheRequest() {
    start(OLD_RELEASE, OLD_RELEASE, WITNESS);
    change(to -> to.addWitness(3, "c:1"));
    for (int silent = 0; silent <= 2 * ELECTION_TICKS; silent++) {
      cluster.isolate(3);
      cluster.ticks(silent);
      change(to -> to.add(3, "c:1"));

      assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
      cluster.heal();
      cluster.ticks(2 * ELECTION_TICKS);
    }
  }

  @Test
  void aNewLeaderWaitsForTheReportOfAWitness() {
    start(OLD_RELEASE, OLD_RELEASE, WITNESS);
    cluster.isolate(3);
    request(to -> to.addWitness(3, "c:1"));
    while (cluster.node(1).core.configuration().epoch() == 0) {
      cluster.ticks(1);
    }

    request(to -> to.add(3, "c:1"));
    cluster.ticks(ELECTION_TICKS / 3);
    cluster.heal();
    cluster.ticks(5 * ELECTION_TICKS);

    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
  }

  private void change(UnaryOperator<MembershipEdit> edit) {
    request(edit);
    cluster.ticks(5 * ELECTION_TICKS);
  }

  private void request(UnaryOperator<MembershipEdit> edit) {
    ClusterConfiguration now = cluster.node(1).core.configuration();
    CommandId id = new CommandId(NodeId.of(1), 1, ++requests);
    ClusterConfiguration next = now.towards(edit.apply(new MembershipEdit(now)).wanted(), id);
    cluster.node(1).request(next);
  }
}
