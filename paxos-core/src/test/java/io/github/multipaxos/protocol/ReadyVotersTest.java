package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.WINDOW_SLOTS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.configuration;
import static io.github.multipaxos.protocol.Samples.stopSign;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Rule M8: a leader ends an epoch only if the next voters can choose decrees at once. */
class ReadyVotersTest {

  private static final Map<Integer, Kind> JOINING =
      Map.of(1, Kind.VOTER, 2, Kind.VOTER, 3, Kind.LEAVING, 4, Kind.JOINING);

  /** Lets a leader choose decrees in all slots up to this one, with the votes of node 2. */
  private static void choose(Solo leader, Ballot ballot, long throughSlot) {
    for (long slot = leader.core.chosenThrough() + 1; slot <= throughSlot; slot++) {
      leader.propose(command(1, slot));
      leader.sync();
      leader.receive(2, new Accepted(ballot, slot));
    }
    leader.forget();
  }

  private static void request(QuietCluster cluster, Map<Integer, Kind> kinds) {
    cluster.node(1).request(configuration(1, kinds));
  }

  /** An earlier leadership of the same node may have refused it. */
  @Test
  void ignoresARequestForAnotherBallot() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    ClusterConfiguration alone = stopSign(1, 1, 1).next();

    leader.receive(
        2, new MembershipRequest(new Ballot(ballot.counter() - 1, ballot.node()), alone));
    leader.ticks(1);
    assertThat(stopSigns(leader)).isEmpty();

    leader.receive(2, new MembershipRequest(ballot, alone));
    leader.ticks(1);
    assertThat(stopSigns(leader)).isNotEmpty();
  }

  private static List<StopSign> stopSigns(Solo leader) {
    return leader.saidTo(2, Accept.class).stream()
        .map(Accept::decree)
        .filter(StopSign.class::isInstance)
        .map(StopSign.class::cast)
        .toList();
  }

  /**
   * Two of the four voters at the end are down. A new leader has heard no voter yet, and must not
   * take that for proof that they are up.
   */
  @Test
  void aNewLeaderDoesNotCountVotersThatItHasNeverHeard() {
    QuietCluster cluster = new QuietCluster(5);
    cluster.addStranger();
    cluster.elect(1);
    cluster.stop(2);
    cluster.stop(3);
    Map<Integer, Kind> joining =
        Map.of(
            1,
            Kind.VOTER,
            2,
            Kind.VOTER,
            3,
            Kind.VOTER,
            4,
            Kind.LEAVING,
            5,
            Kind.LEAVING,
            6,
            Kind.JOINING);
    request(cluster, joining);
    cluster.ticks(2 * ELECTION_TICKS);
    assertThat(cluster.node(6).core.configuration().epoch()).isEqualTo(1);

    cluster.node(1).step(new Event.TransferLeadership(NodeId.of(4)));
    cluster.ticks(5 * ELECTION_TICKS);

    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
    assertThat(cluster.leaders()).hasSize(1);
  }

  /** Two of five members are dead, and are replaced one after the other. */
  @Test
  void aDeadVoterThatStaysDoesNotHoldUpTheOthers() {
    QuietCluster cluster = new QuietCluster(5);
    cluster.addStranger();
    cluster.elect(1);
    cluster.stop(4);
    cluster.stop(5);
    Map<Integer, Kind> joining =
        Map.of(
            1,
            Kind.VOTER,
            2,
            Kind.VOTER,
            3,
            Kind.VOTER,
            4,
            Kind.VOTER,
            5,
            Kind.LEAVING,
            6,
            Kind.JOINING);

    request(cluster, joining);
    cluster.ticks(5 * ELECTION_TICKS);

    assertThat(cluster.node(1).core.configuration().isVoter(NodeId.of(6))).isTrue();
    assertThat(cluster.leaders()).hasSize(1);
  }

  /** All four voters are needed to elect a leader at the end, and node 3 is down. */
  @Test
  void saysOnceWhichVotersAChangeWaitsFor() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.addStranger();
    cluster.elect(1);
    cluster.stop(3);
    ClusterConfiguration majority =
        configuration(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER, 3, Kind.VOTER, 4, Kind.JOINING));
    ClusterConfiguration next =
        new ClusterConfiguration(
            1, 4, majority.members(), new Quorums(4, 4, 1), majority.request());

    cluster.node(1).request(next);
    cluster.ticks(9 * ELECTION_TICKS);

    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
    assertThat(cluster.node(1).noticed(Notice.AwaitsVoters.class))
        .containsExactly(new Notice.AwaitsVoters(new TreeSet<>(List.of(NODE_3))));
  }

  /** Under full load, the answers of a healthy member are a few windows old. */
  @Test
  void aJoiningMemberMayBeAFewWindowsBehind() {
    StopSign begin = new StopSign(configuration(1, JOINING), NodeId.of(2));
    Solo leader =
        new Solo(
            config(1, 3), List.of(voted(1, ballot(1, 1), begin), new LogRecord.ChosenThrough(1)));
    Ballot ballot = leader.leadThroughBarrier(2);
    choose(leader, ballot, 5L * WINDOW_SLOTS);

    for (int round = 1; round <= ELECTION_TICKS; round++) {
      leader.receive(2, new HeartbeatAck(ballot, round, 5L * WINDOW_SLOTS));
      leader.receive(4, new HeartbeatAck(ballot, round, 2L * WINDOW_SLOTS));
      leader.ticks(1);
    }

    assertThat(stopSigns(leader))
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it.next().isVoter(NodeId.of(4))).isTrue());
  }

  /** The cluster would have no leader until the only voter had caught up. */
  @Test
  void aVoterThatIsFarBehindDoesNotCount() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    choose(leader, ballot, 9L * WINDOW_SLOTS);
    MembershipRequest request = new MembershipRequest(ballot, stopSign(1, 3, 3).next());

    leader.receive(2, request);
    for (int round = 1; round <= ELECTION_TICKS + 1; round++) {
      leader.receive(2, new HeartbeatAck(ballot, round, 9L * WINDOW_SLOTS));
      leader.receive(3, new HeartbeatAck(ballot, round, 1));
      leader.ticks(1);
    }

    assertThat(stopSigns(leader)).isEmpty();
    assertThat(leader.saidTo(2, MembershipRefused.class))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).contains("missing are [3]"));
  }

  /**
   * A voter that is behind votes for new decrees, but not in the next epoch before it has caught
   * up. If another one failed in that time, the upgrade would have stopped the cluster.
   */
  @Test
  void anUpgradeWaitsForAVoterThatIsFarBehind() {
    UpgradeTerms terms = new UpgradeTerms(new Versions(2, 1), 1);
    Solo leader = new Solo(QuietCluster.withUpgrades(config(1, 3), terms), List.of());
    Ballot ballot = leader.leadThroughBarrier(2);
    choose(leader, ballot, 9L * WINDOW_SLOTS);

    for (int round = 1; round <= 2 * ELECTION_TICKS; round++) {
      long known = round <= ELECTION_TICKS ? 1 : 9L * WINDOW_SLOTS;
      for (int voter = 2; voter <= 3; voter++) {
        leader.receive(
            voter, new HeartbeatAck(ballot, round, voter == 3 ? known : 9L * WINDOW_SLOTS));
        leader.receive(voter, new SupportedVersions(ballot, round, terms.supported()));
      }
      leader.ticks(1);
      assertThat(stopSigns(leader).isEmpty()).isEqualTo(round <= ELECTION_TICKS);
    }
  }

  /** The node that asked is behind, and learns itself what has become of its request. */
  @Test
  void saysNothingAboutARequestOfAnEarlierEpoch() {
    StopSign end = stopSign(2, 2, 1, 2, 3);
    Solo leader =
        new Solo(
            config(1, 3), List.of(voted(1, ballot(1, 1), end), new LogRecord.ChosenThrough(1)));
    leader.leadThroughBarrier(2);

    leader.receive(2, new MembershipRequest(leader.core.leader(), stopSign(1, 2, 2).next()));
    leader.ticks(ELECTION_TICKS / 2);

    assertThat(leader.said(MembershipRefused.class)).isEmpty();
    assertThat(stopSigns(leader)).isEmpty();
  }
}
