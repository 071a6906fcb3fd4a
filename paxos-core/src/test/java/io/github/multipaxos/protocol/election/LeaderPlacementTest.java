package io.github.multipaxos.protocol.election;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.WINDOW_SLOTS;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.QuietCluster;
import io.github.multipaxos.protocol.Solo;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Rules E7 and E13, and their effects on rules E3, E5 and E6. */
class LeaderPlacementTest {

  private static void isolate(Solo node, NodeId... isolated) {
    node.step(new Event.LinksChanged(new TreeSet<>(List.of(isolated))));
  }

  /** Lets time pass on a leader whose peers acknowledge heartbeats and nothing else. */
  private static void ticks(Solo leader, Ballot ballot, long count) {
    for (long i = 0; i < count; i++) {
      leader.ticks(1);
      for (int peer = 2; peer <= 3; peer++) {
        leader.receive(peer, new HeartbeatAck(ballot, 1, 1, 0, StateHash.NONE, 0));
      }
    }
  }

  @Test
  void transfersLeadershipToAMemberThatHasLinksWithAQuorum() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.elect(1);
    isolate(cluster.node(1), NODE_1, NODE_2);

    cluster.ticks(2 * ELECTION_TICKS - 1);
    assertThat(cluster.leaders()).containsExactly(1);
    cluster.ticks(1);

    assertThat(cluster.leaders()).containsExactly(3);
  }

  @Test
  void keepsLeadingWhileItsOwnLinksWork() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.elect(1);
    isolate(cluster.node(1), NODE_2, NODE_3);

    cluster.ticks(10 * ELECTION_TICKS);

    assertThat(cluster.leaders()).containsExactly(1);
  }

  /** A transfer waits until everything proposed is chosen, which may never happen over a relay. */
  @Test
  void stepsDownIfTheTransferDoesNotEnd() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.propose(command(1, 1));
    isolate(leader, NODE_1);

    ticks(leader, ballot, 6 * ELECTION_TICKS - 1);
    assertThat(leader.core.role()).isEqualTo(Role.LEADER);
    ticks(leader, ballot, 1);

    assertThat(leader.core.role()).isEqualTo(Role.FOLLOWER);
    assertThat(leader.noticed(Notice.StepsDown.class))
        .extracting(Notice.StepsDown::cause, Notice.StepsDown::reason)
        .containsExactly(tuple(Notice.StepsDown.Cause.NO_QUORUM, "no links with a quorum"));
  }

  /**
   * The only member with links that work lacks more than it could learn quickly. Leadership would
   * go to and fro between the others, or be missing until that member has caught up.
   */
  @Test
  void keepsLeadingWithoutLinksWhileNoOtherMemberCanLeadAtOnce() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    for (long slot = 2; slot <= 5L * WINDOW_SLOTS; slot++) {
      leader.propose(command(1, slot));
      leader.receive(2, new Accepted(ballot, slot));
      leader.sync();
    }
    isolate(leader, NODE_1, NODE_2);

    ticks(leader, ballot, 10 * ELECTION_TICKS);

    assertThat(leader.core.role()).isEqualTo(Role.LEADER);
    assertThat(leader.noticed(Notice.TransfersLeadership.class)).isEmpty();
  }

  @Test
  void campaignsAfterTheOthersWithoutLinksWithAQuorum() {
    Solo node = new Solo(1, 3);
    isolate(node, NODE_1);

    node.ticks(2 * ELECTION_TICKS);

    assertThat(node.said(PreVoteRequest.class)).isEmpty();
    node.ticks(3 * ELECTION_TICKS);
    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
  }

  /** Otherwise that member would transfer leadership back. */
  @Test
  void givesWayForASlowDiskOnlyToAMemberWithLinksWithAQuorum() {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.leadThroughBarrier(2);
    isolate(leader, NODE_2);
    leader.propose(command(1, 1));
    long slot = leader.said(Accept.class).get(0).slot();
    leader.receive(2, new Accepted(ballot, slot));
    leader.receive(3, new Accepted(ballot, slot));

    ticks(leader, ballot, ELECTION_TICKS);

    assertThat(leader.noticed(Notice.TransfersLeadership.class))
        .extracting(Notice.TransfersLeadership::target)
        .containsExactly(NODE_3);
  }

  /** Rules E3 and E13. */
  @Test
  void campaignsAfterTheOthersIfOneOfThemIsMuchQuicker() {
    Solo node = new Solo(1, 3);
    node.step(new Event.SlowMembers(Set.of(NODE_1), Set.of(NODE_1)));

    node.ticks(2 * ELECTION_TICKS);

    assertThat(node.said(PreVoteRequest.class)).isEmpty();
    node.ticks(3 * ELECTION_TICKS);
    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
  }

  /** Rules E3 and E13. */
  @Test
  void campaignsInTimeIfOnlyTheLostLeaderWasMuchQuicker() {
    Solo node = new Solo(1, 3);
    node.step(new Event.SlowMembers(Set.of(NODE_1), Set.of()));

    node.ticks(2 * ELECTION_TICKS);

    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
  }

  /** Rules E5 and E13. */
  @Test
  void picksASlowSuccessorOnlyIfThereIsNoOther() {
    assertThat(successor(Set.of(NODE_2))).containsExactly(3);
    assertThat(successor(Set.of(NODE_3))).containsExactly(2);
    assertThat(successor(Set.of(NODE_2, NODE_3))).containsExactly(2);
  }

  private static List<Integer> successor(Set<NodeId> slow) {
    QuietCluster cluster = new QuietCluster(3);
    cluster.node(1).step(new Event.SlowMembers(slow, slow));
    cluster.elect(1);
    cluster.node(1).step(new Event.TransferLeadership(NodeId.NOBODY));
    cluster.ticks(1);
    return List.copyOf(cluster.leaders());
  }
}
