package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NOBODY_ABSENT;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Rule E5. */
class ProtocolTransferTest {

  private static void transferLeadership(Solo node, NodeId target) {
    node.step(new Event.TransferLeadership(target, NOBODY_ABSENT));
  }

  /** Lets a member answer the last heartbeat. */
  private static void answer(Solo leader, int from) {
    List<Heartbeat> sent = leader.saidTo(from, Heartbeat.class);
    Heartbeat last = sent.get(sent.size() - 1);
    leader.receive(from, new HeartbeatAck(last.ballot(), last.round(), last.chosenThrough()));
  }

  @Test
  void goesOnProposingUntilTheTargetAnswersANewHeartbeat() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    transferLeadership(leader, NODE_2);
    leader.receive(2, new HeartbeatAck(ballot, 1, 1));
    answer(leader, 3);
    leader.propose(command(1, 1));
    assertThat(leader.said(TimeoutNow.class)).isEmpty();
    assertThat(leader.saidTo(2, Accept.class)).hasSize(1);

    answer(leader, 2);
    leader.propose(command(1, 2));

    assertThat(leader.saidTo(2, Accept.class)).hasSize(1);
  }

  @Test
  void transfersLeadershipWithoutAPreVote() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.elect(1);
    cluster.stabilize();
    long preVotes = cluster.count(PreVoteRequest.class);

    transferLeadership(cluster.node(1), NODE_3);
    cluster.stabilize();

    assertThat(cluster.leaders()).containsExactly(3);
    assertThat(cluster.node(1).core.leader()).isEqualTo(cluster.node(3).core.leader());
    assertThat(cluster.node(2).core.leader()).isEqualTo(cluster.node(3).core.leader());
    assertThat(cluster.count(PreVoteRequest.class)).isEqualTo(preVotes);
  }

  @Test
  void losesNoCommandDuringATransfer() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.elect(1);
    cluster.stabilize();

    cluster.node(1).propose(command(1, 1));
    transferLeadership(cluster.node(1), NODE_3);
    cluster.node(1).propose(command(1, 2));
    cluster.stabilize();
    cluster.ticks(ELECTION_TICKS);

    assertThat(cluster.leaders()).containsExactly(3);
    assertThat(cluster.node(1).outcomes).isEmpty();
    for (int i = 1; i <= 3; i++) {
      assertThat(cluster.node(i).chosen)
          .flatExtracting(chosen -> Samples.commands(chosen.decree()))
          .containsExactly(command(1, 1), command(1, 2));
    }
  }

  @Test
  void waitsUntilEveryProposalIsChosenAndAnnounced() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.propose(command(1, 1));
    transferLeadership(leader, NODE_2);
    answer(leader, 2);
    leader.propose(command(1, 2));
    leader.sync();
    assertThat(leader.saidTo(2, TimeoutNow.class)).isEmpty();
    assertThat(leader.saidTo(2, Accept.class)).hasSize(1);

    leader.receive(3, new Accepted(ballot, 2));

    assertThat(leader.saidTo(2, TimeoutNow.class)).containsExactly(new TimeoutNow(ballot));
    assertThat(leader.saidTo(2, Chosen.class)).containsExactly(new Chosen(ballot, 2));
    assertThat(leader.saidTo(2, Accept.class)).hasSize(1);
  }

  @Test
  void continuesToLeadAndProposeWhenTheTargetDoesNotTakeOver() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    transferLeadership(leader, NODE_2);
    answer(leader, 2);
    leader.propose(command(1, 1));
    for (int i = 0; i < 2 * ELECTION_TICKS - 1; i++) {
      leader.ticks(1);
      leader.receive(3, new HeartbeatAck(ballot, i, 1));
    }
    assertThat(leader.said(Accept.class)).isEmpty();

    leader.ticks(1);

    assertThat(leader.saidTo(2, Accept.class)).hasSize(1);
    assertThat(leader.noticed(Notice.KeepsLeading.class))
        .containsExactly(new Notice.KeepsLeading(ballot, NODE_2));
  }

  @Test
  void selectsTheFurthestReachablePeerIfNoneIsNamed() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.receive(2, new HeartbeatAck(ballot, 1, 0));
    leader.receive(3, new HeartbeatAck(ballot, 1, 1));

    transferLeadership(leader, NodeId.NOBODY);
    answer(leader, 3);

    assertThat(leader.saidTo(3, TimeoutNow.class)).containsExactly(new TimeoutNow(ballot));
    assertThat(leader.saidTo(2, TimeoutNow.class)).isEmpty();
  }

  /**
   * A node that lacks many decrees would have to learn them first, and the cluster would have no
   * leader meanwhile.
   */
  @Test
  void refusesATargetThatIsFarBehind() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    long slots = 4L * Samples.WINDOW_SLOTS + 1;
    for (long slot = 2; slot <= slots + 1; slot++) {
      leader.propose(command(1, slot));
      leader.receive(2, new Accepted(ballot, slot));
      leader.sync();
    }
    leader.receive(2, new HeartbeatAck(ballot, 1, slots + 1));
    leader.receive(3, new HeartbeatAck(ballot, 1, 0));

    transferLeadership(leader, NODE_3);

    assertThat(leader.noticed(Notice.RefusesTransfer.class))
        .containsExactly(new Notice.RefusesTransfer(ballot, NODE_3, slots + 1));
    assertThat(leader.saidTo(3, TimeoutNow.class)).isEmpty();
    transferLeadership(leader, NODE_2);
    answer(leader, 2);
    assertThat(leader.saidTo(2, TimeoutNow.class)).containsExactly(new TimeoutNow(ballot));
  }

  @Test
  void asksTheTargetAgainUntilItTakesOver() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    transferLeadership(leader, NODE_2);
    answer(leader, 2);
    assertThat(leader.saidTo(2, TimeoutNow.class)).hasSize(1);

    leader.ticks(RETRANSMIT_TICKS - 1);
    assertThat(leader.saidTo(2, TimeoutNow.class)).hasSize(1);
    leader.ticks(1);
    assertThat(leader.saidTo(2, TimeoutNow.class)).hasSize(2);
    leader.receive(2, new Prepare(ballot(9, 2), 1));
    leader.ticks(2L * RETRANSMIT_TICKS);

    assertThat(leader.saidTo(2, TimeoutNow.class)).hasSize(2).containsOnly(new TimeoutNow(ballot));
    assertThat(leader.core.role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void doesNotWaitForAnUnreachableTarget() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.ticks(ELECTION_TICKS - 1);
    leader.receive(3, new HeartbeatAck(ballot, 1, 1));
    leader.ticks(1);
    leader.forget();

    transferLeadership(leader, NODE_2);
    transferLeadership(leader, NodeId.of(9));
    leader.propose(command(1, 1));

    assertThat(leader.noticed(Notice.KeepsLeading.class))
        .containsExactly(
            new Notice.KeepsLeading(ballot, NODE_2), new Notice.KeepsLeading(ballot, NodeId.of(9)));
    assertThat(leader.said(TimeoutNow.class)).isEmpty();
    assertThat(leader.saidTo(3, Accept.class)).hasSize(1);
  }

  @Test
  void doesNotSelectANodeThatIsKnownToBeAbsent() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.receive(3, new HeartbeatAck(ballot, 1, 1));

    leader.step(new Event.TransferLeadership(NodeId.NOBODY, new TreeSet<>(List.of(NODE_3))));
    answer(leader, 2);

    assertThat(leader.saidTo(2, TimeoutNow.class)).containsExactly(new TimeoutNow(ballot));
    assertThat(leader.saidTo(3, TimeoutNow.class)).isEmpty();
  }

  /**
   * Four of five votes are needed to replace a leader, and two to have a command chosen. With three
   * voters left, the cluster serves as long as it keeps its leader.
   */
  @Test
  void keepsALeadershipThatNoOtherMemberCouldGet() {
    QuietCluster cluster = new QuietCluster(Samples.members(5, 4, 2));
    cluster.elect(1);
    cluster.stop(4);
    cluster.stop(5);
    cluster.ticks(2 * ELECTION_TICKS);

    transferLeadership(cluster.node(1), NODE_2);
    cluster.ticks(5 * ELECTION_TICKS);

    assertThat(cluster.leaders()).containsExactly(1);
    assertThat(cluster.node(1).noticed(Notice.CannotBeReplaced.class))
        .extracting(Notice.CannotBeReplaced::target)
        .containsExactly(NODE_2);
  }

  @Test
  void isIgnoredByANodeThatDoesNotLead() {
    Solo node = new Solo(1, 3);

    Effects effects = node.step(new Event.TransferLeadership(NODE_2, NOBODY_ABSENT));

    assertThat(effects.messages()).isEmpty();
    assertThat(effects.notices()).isEmpty();
  }

  @Test
  void isIgnoredInAClusterOfOne() {
    QuietCluster cluster = new QuietCluster(1);
    cluster.elect(1);

    transferLeadership(cluster.node(1), NodeId.NOBODY);
    cluster.node(1).propose(command(1, 1));
    cluster.stabilize();

    assertThat(cluster.leaders()).containsExactly(1);
    assertThat(cluster.node(1).core.chosenThrough()).isEqualTo(2);
  }

  private static ProtocolConfig configWithWitness(int self) {
    return Samples.config(
        self,
        new Membership(
            Samples.config(self, 3).membership().voters(),
            Quorums.majority(3),
            Collections.emptySortedSet(),
            new TreeMap<>(Map.of(NODE_3, VoterSettings.WITNESS))));
  }

  /** The target may have been a replica when the transfer was requested. */
  @Test
  void keepsLeadershipIfTheTargetIsAWitness() {
    Solo leader = new Solo(configWithWitness(1), List.of());
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.receive(3, new HeartbeatAck(ballot, 1, 1));

    transferLeadership(leader, NODE_3);

    assertThat(leader.noticed(Notice.KeepsLeading.class))
        .containsExactly(new Notice.KeepsLeading(ballot, NODE_3));
    assertThat(leader.noticed(Notice.TransfersLeadership.class)).isEmpty();
  }

  @Test
  void doesNotCampaignAsAWitness() {
    Solo witness = new Solo(configWithWitness(3), List.of());
    witness.receive(1, new Chosen(ballot(1, 1), 0));

    witness.receive(1, new TimeoutNow(ballot(1, 1)));

    assertThat(witness.noticed(Notice.Campaigns.class)).isEmpty();
    assertThat(witness.said(Prepare.class)).isEmpty();
  }
}
