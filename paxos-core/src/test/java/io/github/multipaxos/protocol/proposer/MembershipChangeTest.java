package io.github.multipaxos.protocol.proposer;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.QuietCluster;
import io.github.multipaxos.protocol.Samples;
import io.github.multipaxos.protocol.Solo;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rules M1 to M8: members come and go, and nothing that was chosen is lost. */
class MembershipChangeTest {

  private final QuietCluster cluster = new QuietCluster(3);
  private long requests;

  private static SortedMap<NodeId, ConfiguredMember> members(Map<Integer, Kind> kinds) {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    kinds.forEach((id, kind) -> members.put(NodeId.of(id), new ConfiguredMember(kind, "", 0)));
    return members;
  }

  private ClusterConfiguration request(int node, Map<Integer, Kind> kinds) {
    ClusterConfiguration now = cluster.node(node).core.configuration();
    CommandId id = new CommandId(NodeId.of(node), 1, ++requests);
    return new ClusterConfiguration(now.epoch() + 1, 9, members(kinds), id);
  }

  private void change(int node, Map<Integer, Kind> kinds) {
    cluster.node(node).request(request(node, kinds));
    cluster.stabilize();
    cluster.ticks(Samples.HEARTBEAT_TICKS + 1);
  }

  private void propose(int node, long sequence) {
    cluster.node(node).propose(command(node, sequence));
    cluster.stabilize();
  }

  private List<Long> applied(int node) {
    return cluster.node(node).chosen.stream()
        .flatMap(chosen -> Samples.commands(chosen.decree()).stream())
        .map(command -> command.id().sequence())
        .toList();
  }

  @Test
  void removesAFollower() {
    cluster.elect(1);
    propose(1, 1);

    change(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER));
    propose(2, 2);

    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
    assertThat(cluster.leaders()).containsExactly(1);
    assertThat(applied(1)).containsExactly(1L, 2L);
    assertThat(applied(2)).containsExactly(1L, 2L);
    cluster.isolate(2);
    propose(1, 3);
    assertThat(applied(1)).as("the removed node is not counted").containsExactly(1L, 2L);
  }

  @Test
  void removesTheLeaderWhichNamesASuccessor() {
    cluster.elect(1);
    propose(1, 1);

    change(2, Map.of(2, Kind.VOTER, 3, Kind.VOTER));

    assertThat(cluster.leaders()).as("without waiting for an election timeout").hasSize(1);
    assertThat(cluster.leaders()).doesNotContain(1);
    propose(2, 2);
    assertThat(applied(3)).containsExactly(1L, 2L);
    cluster.ticks(5 * ELECTION_TICKS);
    assertThat(cluster.leaders()).as("the removed node disturbs no member").hasSize(1);
  }

  @Test
  void letsANewMemberVoteWhenItHasCaughtUp() {
    cluster.elect(1);
    for (int i = 1; i <= 20; i++) {
      propose(1, i);
    }
    cluster.addStranger();

    change(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER, 3, Kind.LEAVING, 4, Kind.JOINING));
    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
    cluster.ticks(2 * ELECTION_TICKS);

    ClusterConfiguration now = cluster.node(1).core.configuration();
    assertThat(now.epoch()).isEqualTo(2);
    assertThat(now.membership().voters()).containsExactly(NodeId.of(1), NodeId.of(2), NodeId.of(4));
    cluster.isolate(2);
    propose(1, 21);
    assertThat(applied(1)).hasSize(21);
    cluster.ticks(ELECTION_TICKS);
    assertThat(applied(4)).hasSize(21);
  }

  @Test
  void replacesAllMembersAtOnce() {
    cluster.elect(1);
    propose(1, 1);
    for (int i = 0; i < 3; i++) {
      cluster.addStranger();
    }

    change(
        1,
        Map.of(
            1,
            Kind.LEAVING,
            2,
            Kind.LEAVING,
            3,
            Kind.LEAVING,
            4,
            Kind.JOINING,
            5,
            Kind.JOINING,
            6,
            Kind.JOINING));
    cluster.ticks(3 * ELECTION_TICKS);
    for (int old = 1; old <= 3; old++) {
      cluster.stop(old);
    }
    propose(5, 2);
    cluster.ticks(ELECTION_TICKS);

    assertThat(cluster.leaders()).hasSize(1);
    assertThat(applied(4)).containsExactly(1L, 2L);
    assertThat(applied(6)).containsExactly(1L, 2L);
  }

  @Test
  void refusesAChangeThatLeavesNoReachableMajority() {
    cluster.elect(1);
    cluster.stop(3);
    cluster.ticks(ELECTION_TICKS + 1);

    change(2, Map.of(2, Kind.VOTER, 3, Kind.VOTER));
    cluster.ticks(ELECTION_TICKS);

    assertThat(cluster.node(2).noticed(Notice.ChangeRefused.class))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).contains("missing are [3]"));
    assertThat(cluster.node(1).core.configuration().epoch()).isZero();
  }

  @Test
  void refusesTheSecondOfTwoChanges() {
    cluster.elect(1);
    ClusterConfiguration late = request(2, Map.of(1, Kind.VOTER, 3, Kind.VOTER));
    change(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER));

    cluster.node(2).request(late);
    cluster.stabilize();

    assertThat(cluster.node(2).noticed(Notice.ChangeRefused.class))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).contains("this is epoch 1"));
  }

  /** A node that was away while it was removed learns that from any member. */
  @Test
  void tellsARemovedNodeWhenItReturns() {
    cluster.elect(1);
    cluster.stop(3);
    change(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER));
    propose(1, 1);

    cluster.heal();
    cluster.ticks(6 * ELECTION_TICKS);

    assertThat(cluster.node(3).core.configuration().epoch()).isEqualTo(1);
    assertThat(cluster.node(3).core.configuration().members()).doesNotContainKey(NodeId.of(3));
    assertThat(cluster.leaders()).containsExactly(1);
  }

  @Test
  void knowsItsEpochAfterARestart() {
    cluster.elect(1);
    change(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER));
    propose(1, 1);

    cluster.node(1).crash();

    assertThat(cluster.node(1).core.configuration().epoch()).isEqualTo(1);
    assertThat(cluster.node(1).core.promised().epoch()).isEqualTo(1);
  }

  /**
   * Its own promise would come second, and might be refused to protect the lease of the candidate;
   * but its prepare would leave.
   */
  @Test
  void doesNotCampaignAsSuccessorIfItPromisesAnotherCandidateFirst() {
    Solo successor = new Solo(2, 3);
    Decree sign =
        new Decree.StopSign(request(1, Map.of(2, Kind.VOTER, 3, Kind.VOTER)), NodeId.of(2));
    Ballot other = Ballot.lowestOf(1).next(NodeId.of(3));
    successor.receive(1, new Accept(ballot(1, 1), 1, sign, 0));
    successor.receive(3, new Prepare(other, 2));

    successor.receive(1, new Chosen(ballot(1, 1), 1));
    successor.sync();

    assertThat(successor.vowedTo(3, Promise.class)).extracting(Promise::ballot).contains(other);
    assertThat(successor.vowedTo(3, Prepare.class)).isEmpty();
  }

  /** Rule M3. */
  @Test
  void proposesNothingAfterAStopSign() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.request(request(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER)));
    leader.ticks(1);
    leader.receive(2, new HeartbeatAck(ballot, 1, 1));
    leader.ticks(1);

    leader.propose(command(1, 1));

    assertThat(leader.saidTo(2, Accept.class))
        .extracting(Accept::decree)
        .singleElement()
        .isInstanceOf(Decree.StopSign.class);
  }

  @Test
  void doesNotPromoteAMemberThatStopsAfterItsFirstAnswer() {
    cluster.elect(1);
    cluster.addStranger();
    change(1, Map.of(1, Kind.VOTER, 2, Kind.VOTER, 3, Kind.LEAVING, 4, Kind.JOINING));
    ProtocolCore leader = cluster.node(1).core;
    for (int i = 0;
        i < ELECTION_TICKS && !leader.progress().behind().containsKey(NodeId.of(4));
        i++) {
      cluster.ticks(1);
    }
    assertThat(leader.progress().behind()).containsKey(NodeId.of(4));

    cluster.isolate(4);
    cluster.ticks(2 * ELECTION_TICKS);

    assertThat(leader.configuration().isChanging()).isTrue();
  }

  @Test
  void doesNotPromoteAMemberWhoseOnlyAnswerPrecedesTheBarrier() {
    var kinds = Map.of(1, Kind.VOTER, 2, Kind.VOTER, 3, Kind.LEAVING, 4, Kind.JOINING);
    Decree sign = new Decree.StopSign(request(1, kinds), NodeId.of(1));
    Solo leader =
        new Solo(
            Samples.config(1, 3),
            List.of(new LogRecord.Learnt(1, sign), new LogRecord.ChosenThrough(1)));
    leader.step(new Event.PeerIdentified(NodeId.of(4), 44));
    Ballot ballot = leader.lead(2);
    leader.ticks(1);
    leader.receive(4, new HeartbeatAck(ballot, 1, 1));
    leader.receive(2, new Accepted(ballot, 2));

    for (int i = 0; i < 2 * ELECTION_TICKS; i++) {
      leader.ticks(1);
      leader.sync();
      leader.receive(2, new HeartbeatAck(ballot, 1, 2));
      leader.receive(3, new HeartbeatAck(ballot, 1, 2));
    }

    assertThat(leader.core.leader()).isEqualTo(ballot);
    assertThat(leader.saidTo(2, Accept.class))
        .noneMatch(it -> it.decree() instanceof Decree.StopSign);
  }
}
