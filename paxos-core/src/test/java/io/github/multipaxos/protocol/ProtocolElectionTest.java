package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.HEARTBEAT_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.NODE_4;
import static io.github.multipaxos.protocol.Samples.NODE_5;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Notice;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolElectionTest {

  private static final Ballot LEADER = ballot(3, 2);

  private final Solo node = new Solo(1, 3);

  private boolean grants(int candidate, Ballot ballot) {
    node.forget();
    node.receive(candidate, new PreVoteRequest(ballot, 1));
    return node.saidTo(candidate, PreVoteResponse.class).get(0).granted();
  }

  /** Rule E2. */
  @Test
  void deniesPreVotesWhileItHearsALeader() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    node.ticks(ELECTION_TICKS - 1);
    assertThat(grants(3, ballot(9, 3))).isFalse();
    node.ticks(1);
    assertThat(grants(3, ballot(9, 3))).isTrue();
  }

  @Test
  void grantsAPreVoteToItsOwnLeader() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    assertThat(grants(2, ballot(9, 2))).isTrue();
  }

  /**
   * Rule E1: the node can send but receives nothing, and disturbs no leader however long that
   * lasts.
   */
  @Test
  void usesUpNoBallotWhileItReceivesNothing() {
    node.ticks(100L * ELECTION_TICKS);
    node.sync();

    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
    assertThat(node.vowed).isEmpty();
    assertThat(node.durable).isEmpty();
    assertThat(node.core.promised()).isEqualTo(Ballot.NONE);
    assertThat(node.said(PreVoteRequest.class)).allMatch(it -> it.ballot().equals(ballot(1, 1)));
  }

  @Test
  void usesUpNoBallotWhenPreVotesAreDenied() {
    for (int i = 0; i < 20; i++) {
      PreVoteRequest preVote = node.untilPreVote();
      PreVoteResponse no =
          new PreVoteResponse(preVote.ballot(), preVote.attempt(), false, Ballot.NONE);
      node.receive(2, no);
      node.receive(3, no);
      node.ticks(ELECTION_TICKS);
      node.forget();
    }
    node.sync();

    assertThat(node.durable).isEmpty();
  }

  /** Rule E4. */
  @Test
  void stopsLeadingWhenItHearsNoQuorumForAnElectionTimeout() {
    node.leadThroughBarrier(2);

    node.ticks(ELECTION_TICKS - 1);
    assertThat(node.core.role()).isEqualTo(Role.LEADER);
    node.ticks(1);

    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
    assertThat(node.core.leader()).isEqualTo(Ballot.NONE);
    assertThat(node.noticed(Notice.StepsDown.class)).hasSize(1);
  }

  @Test
  void continuesToLeadWhileItHearsAQuorum() {
    Ballot ballot = node.leadThroughBarrier(2);

    for (int i = 0; i < 10; i++) {
      node.ticks(ELECTION_TICKS - 1);
      node.receive(3, new HeartbeatAck(ballot, 1, 1));
    }

    assertThat(node.core.role()).isEqualTo(Role.LEADER);
    assertThat(node.saidTo(3, Heartbeat.class))
        .hasSize(10 * (ELECTION_TICKS - 1) / HEARTBEAT_TICKS);
  }

  /**
   * The others may have elected another leader meanwhile, so it must not send anything more in its
   * ballot.
   */
  @Test
  void sendsNothingAsLeaderAfterALongPause() {
    Ballot ballot = node.leadThroughBarrier(2);
    node.receive(2, new HeartbeatAck(ballot, 1, 1));
    node.tick += ELECTION_TICKS;

    Effects effects =
        node.step(
            new Event.Tick(node.tick, node.tick, 0),
            new Event.Proposed(command(1, 1), 1000),
            new Event.Received(NODE_2, new HeartbeatAck(ballot, 2, 1)));

    assertThat(effects.messages()).isEmpty();
    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
    assertThat(node.noticed(MachineNotice.Paused.class))
        .containsExactly(new MachineNotice.Paused(ELECTION_TICKS));
  }

  /** No election succeeds without the promise of an accept quorum's only member. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void keepsItsTermAfterALongPauseIfItIsAnAcceptQuorum(int size) {
    QuietCluster cluster = new QuietCluster(Samples.members(size, size, 1));
    cluster.elect(1);
    Solo leader = cluster.node(1);
    Ballot ballot = leader.core.leader();

    leader.jump(100L * ELECTION_TICKS);
    leader.read(7);

    assertThat(leader.core.leader()).isEqualTo(ballot);
    assertThat(leader.reads).containsExactly(7L);
  }

  @Test
  void doesNotCampaignRightAfterALongPause() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    node.jump(100L * ELECTION_TICKS);

    assertThat(node.said(PreVoteRequest.class)).isEmpty();
    assertThat(node.core.leader()).isEqualTo(Ballot.NONE);
    node.ticks(2L * ELECTION_TICKS);
    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
  }

  @Test
  void startsAPreVoteOnlyAfterAnElectionTimeoutOfSilence() {
    for (int i = 0; i < 10; i++) {
      node.receive(2, new Heartbeat(LEADER, i + 1, 0, 0));
      node.ticks(ELECTION_TICKS - 1);
    }
    assertThat(node.said(PreVoteRequest.class)).isEmpty();

    node.ticks(ELECTION_TICKS + 1);

    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
    assertThat(node.noticed(Notice.LosesLeader.class))
        .containsExactly(new Notice.LosesLeader(LEADER));
  }

  @Test
  void campaignsAboveTheBallotThatARefusalNamed() {
    Ballot mine = node.campaign(2);
    node.receive(3, new Nack(mine, ballot(20, 3)));
    node.forget();

    Ballot next = node.campaign(2);

    assertThat(next).isEqualTo(ballot(21, 1));
    assertThat(node.vowedTo(3, Prepare.class)).contains(new Prepare(next, 1));
  }

  @Test
  void givesUpAnUnansweredPrepareAndTriesAgainLater() {
    Ballot first = node.campaign(2);
    node.ticks(2L * ELECTION_TICKS);
    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
    node.forget();

    Ballot second = node.campaign(2);

    assertThat(second).isGreaterThan(first);
  }

  /** Rule P10: if it steps down in a step, accepts of that step were sent before, or not at all. */
  @Test
  void proposesNothingAfterItHasSteppedDown() {
    node.leadThroughBarrier(2);

    Effects effects =
        node.step(
            new Event.Received(NODE_2, new Prepare(ballot(9, 2), 1)),
            new Event.Proposed(command(1, 1), 1000));

    assertThat(effects.messages()).noneMatch(it -> it.message() instanceof Accept);
    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 7})
  void electsOneLeaderThatStays(int size) {
    QuietCluster cluster = new QuietCluster(size);

    cluster.ticks(20L * ELECTION_TICKS);

    List<Integer> leaders = cluster.leaders();
    assertThat(leaders).hasSize(1);
    Ballot ballot = cluster.node(leaders.get(0)).core.leader();
    cluster.ticks(20L * ELECTION_TICKS);
    for (int i = 1; i <= size; i++) {
      assertThat(cluster.node(i).core.leader()).isEqualTo(ballot);
    }
  }

  @Test
  void isNotDisturbedByANodeThatReturns() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.elect(1);
    Ballot ballot = cluster.node(1).core.leader();
    cluster.isolate(3);
    cluster.ticks(10L * ELECTION_TICKS);
    assertThat(cluster.node(3).core.role()).isNotEqualTo(Role.LEADER);

    cluster.heal();
    cluster.ticks(5L * ELECTION_TICKS);

    assertThat(cluster.leaders()).containsExactly(1);
    assertThat(cluster.node(1).core.leader()).isEqualTo(ballot);
    assertThat(cluster.node(3).core.leader()).isEqualTo(ballot);
    assertThat(cluster.node(3).core.promised()).isEqualTo(ballot);
  }

  /**
   * The node sends but receives nothing. Its peers have a healthy leader and deny its pre-votes.
   */
  @Test
  void isNotDisturbedByANodeThatReceivesNothing() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.elect(1);
    Ballot ballot = cluster.node(1).core.leader();
    cluster.cut(1, 3);
    cluster.cut(2, 3);

    cluster.ticks(30L * ELECTION_TICKS);

    assertThat(cluster.leaders()).containsExactly(1);
    assertThat(cluster.node(2).core.promised()).isEqualTo(ballot);
    assertThat(cluster.count(PreVoteRequest.class)).isPositive();
  }

  @Test
  void replacesALeaderThatIsGone() {
    QuietCluster cluster = new QuietCluster(3);
    cluster.elect(1);
    Ballot ballot = cluster.node(1).core.leader();

    cluster.stop(1);
    cluster.ticks(10L * ELECTION_TICKS);

    assertThat(cluster.leaders()).hasSize(1);
    assertThat(cluster.node(2).core.leader()).isGreaterThan(ballot);
    assertThat(cluster.node(3).core.leader()).isEqualTo(cluster.node(2).core.leader());
  }

  /** Rule E2: a candidate that was just promised a ballot gets time to lead. */
  @Test
  void deniesPreVotesToOthersAfterItHasPromised() {
    node.receive(3, new Prepare(ballot(4, 3), 1));

    node.ticks(ELECTION_TICKS - 1);
    assertThat(grants(2, ballot(9, 2))).isFalse();
    assertThat(grants(3, ballot(9, 3))).isTrue();
    node.ticks(1);
    assertThat(grants(2, ballot(9, 2))).isTrue();
  }

  @Test
  void startsNoPreVoteRightAfterItHasPromised() {
    for (int counter = 1; counter <= 5; counter++) {
      node.receive(3, new Prepare(ballot(counter, 3), 1));
      node.ticks(ELECTION_TICKS - 1);
    }
    assertThat(node.said(PreVoteRequest.class)).isEmpty();

    node.receive(3, new Prepare(ballot(5, 3), 1)); // the candidate still waits for the promise
    node.ticks(ELECTION_TICKS - 1);
    assertThat(node.said(PreVoteRequest.class)).isEmpty();
    node.ticks(ELECTION_TICKS + 1);

    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
  }

  /**
   * Rule E3: no other node campaigns when a leader is refused, but one does when a candidate is
   * refused.
   */
  @Test
  void campaignsSoonerAfterLeadingThanAfterPreparing() {
    Ballot led = node.leadThroughBarrier(2);
    node.receive(3, new Nack(led, ballot(9, 3)));
    node.ticks(ELECTION_TICKS / 2);
    assertThat(node.said(PreVoteRequest.class)).isNotEmpty();
    node.forget();

    Ballot prepared = node.campaign(2);
    node.forget();
    node.receive(3, new Nack(prepared, ballot(19, 3)));
    node.ticks(ELECTION_TICKS - 1);

    assertThat(node.said(PreVoteRequest.class)).isEmpty();
  }

  /** Heartbeats may be late: the node has promised neither ballot, and follows the higher one. */
  @Test
  void doesNotReturnToAnEarlierLeader() {
    node.receive(3, new Heartbeat(ballot(5, 3), 1, 0, 0));
    node.receive(2, new Heartbeat(LEADER, 7, 0, 0));
    node.receive(2, new Chosen(LEADER, 0));

    assertThat(node.core.leader()).isEqualTo(ballot(5, 3));
    assertThat(node.saidTo(2, HeartbeatAck.class)).containsExactly(new HeartbeatAck(LEADER, 7, 0));
  }

  /** Rule L5: no node tells it how far the chosen prefix reaches. */
  @Test
  void fetchesFromItsPeersInTurnWithoutALeader() {
    node.ticks(20L * ELECTION_TICKS);

    assertThat(node.saidTo(2, Fetch.class)).hasSizeBetween(2, 6).containsOnly(new Fetch(1, 1));
    assertThat(node.saidTo(3, Fetch.class)).hasSizeBetween(2, 6).containsOnly(new Fetch(1, 1));
  }

  @Test
  void repeatsPreVoteRequestsOnlyToNodesThatHaveNotGrantedOne() {
    Solo ofFive = new Solo(1, 5);
    PreVoteRequest preVote = ofFive.untilPreVote();
    ofFive.receive(2, new PreVoteResponse(preVote.ballot(), preVote.attempt(), true, Ballot.NONE));
    ofFive.forget();

    ofFive.ticks(RETRANSMIT_TICKS);

    assertThat(ofFive.sent)
        .extracting(Envelope::to, Envelope::message)
        .containsExactly(tuple(NODE_3, preVote), tuple(NODE_4, preVote), tuple(NODE_5, preVote));
  }

  /** Rule P1. A heartbeat does not raise the promise, but its ballot is already in use. */
  @Test
  void startsAPreVoteAboveTheBallotOfHeartbeats() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    assertThat(node.untilPreVote().ballot()).isEqualTo(ballot(4, 1));
  }
}
