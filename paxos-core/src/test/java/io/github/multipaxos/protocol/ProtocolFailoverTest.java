package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules E9 and E10, with the default timing: a tick stands for 20 ms. */
class ProtocolFailoverTest {

  static final int ELECTION_TICKS = 50;
  static final int RETRANSMIT_TICKS = 15;
  private static final LeaseTerms LEASE = LeaseTerms.of(600, 0.1, 20_000_000);
  private static final Event GONE = new Event.PeerGone(NODE_1);

  private QuietCluster cluster;
  private int size;
  private Ballot first;

  static ProtocolConfig config(int self, int size, LeaseTerms lease, long boot) {
    ProtocolTiming timing = new ProtocolTiming(5, ELECTION_TICKS, RETRANSMIT_TICKS, lease);
    return new ProtocolConfig(
        NodeId.of(self), boot, Samples.members(size), timing, Samples.LIMITS, self);
  }

  private void start(int voters, LeaseTerms lease) {
    size = voters;
    cluster =
        new QuietCluster(
            IntStream.rangeClosed(1, size)
                .mapToObj(id -> config(id, size, lease, Samples.BOOT))
                .toList());
    cluster.ticks(lease.guardTicks());
    cluster.elect(1);
    cluster.ticks(10);
    first = cluster.node(1).core.leader();
    forget();
  }

  private void forget() {
    IntStream.rangeClosed(1, size).forEach(id -> cluster.node(id).forget());
  }

  private void hintAtAllFollowers() {
    IntStream.rangeClosed(2, size).forEach(id -> cluster.node(id).step(GONE));
  }

  private long campaigns() {
    return IntStream.rangeClosed(1, size)
        .mapToLong(id -> cluster.node(id).noticed(Notice.Campaigns.class).size())
        .sum();
  }

  private void restart(int id) {
    cluster.node(id).crash();
    cluster.node(id).step(new Event.Restarted());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void electsOneCandidateInTheTickAfterTheHints(int voters) {
    start(voters, LeaseTerms.OFF);
    cluster.stop(1);

    hintAtAllFollowers();
    cluster.ticks(1);

    assertThat(cluster.leaders()).hasSize(1);
    cluster.ticks(3L * ELECTION_TICKS);
    assertThat(campaigns()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void electsAsSoonAsALateHintHasCome(int late) {
    start(3, LeaseTerms.OFF);
    cluster.stop(1);
    cluster.node(5 - late).step(GONE);
    cluster.ticks(3);
    assertThat(cluster.leaders()).isEmpty();

    cluster.node(late).step(GONE);
    cluster.ticks(1);

    assertThat(cluster.leaders()).hasSize(1);
    assertThat(campaigns()).isOne();
  }

  @Test
  void resumesCommandsAndReadsThatTheDeadLeaderWasGiven() {
    start(3, LeaseTerms.OFF);
    cluster.stop(1);
    for (int id = 2; id <= 3; id++) {
      cluster.node(id).propose(command(id, 1));
      cluster.node(id).read(7);
    }
    cluster.stabilize();

    hintAtAllFollowers();
    cluster.ticks(2);

    for (int id = 2; id <= 3; id++) {
      assertThat(cluster.node(id).reads).containsExactly(7L);
      assertThat(
              cluster.node(id).chosen.stream()
                  .flatMap(it -> Samples.commands(it.decree()).stream()))
          .containsExactlyInAnyOrder(command(2, 1), command(3, 1));
    }
  }

  @Test
  void doesNotWaitForDecreesFromTheDeadLeader() {
    Solo node = new Solo(config(2, 3, LeaseTerms.OFF, 1), List.of());
    node.receive(1, new Heartbeat(ballot(1, 1), 1, 1, 3));
    node.ticks(3);
    assertThat(node.saidTo(1, Fetch.class)).hasSize(1);

    node.step(GONE);

    assertThat(node.saidTo(3, Fetch.class)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void changesNoBallotForFalseHintsAtOneFollower(int follower) {
    start(3, LeaseTerms.OFF);

    for (int i = 0; i < 40; i++) {
      cluster.node(follower).step(GONE);
      cluster.ticks(1 + i % 7);
    }
    cluster.ticks(5);

    assertThat(cluster.node(follower).noticed(Notice.AsksForPreVotes.class)).isNotEmpty();
    assertThat(campaigns()).isZero();
    assertThat(cluster.node(follower).core.leader()).isEqualTo(first);
  }

  @Test
  void defendsTheLeaderAgainAfterAnyMessageFromIt() {
    Solo node = new Solo(config(2, 3, LeaseTerms.OFF, 1), List.of());
    node.receive(1, new Heartbeat(ballot(1, 1), 1, 0, 0));
    node.step(GONE);
    node.ticks(3);
    assertThat(node.core.role()).isEqualTo(Role.CANDIDATE);

    node.receive(1, new ReadIndexResponse(1, 1, 0, false));
    node.receive(3, new PreVoteRequest(ballot(2, 3), 1));
    node.ticks(10);

    assertThat(node.core.leader()).isEqualTo(ballot(1, 1));
    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
    assertThat(node.saidTo(3, PreVoteResponse.class).get(0).granted()).isFalse();
  }

  @Test
  void doesNotDefendADeadLeaderThatItHasJustPromised() {
    Solo node = new Solo(config(2, 3, LeaseTerms.OFF, 1), List.of());
    node.receive(1, new Prepare(ballot(1, 1), 1));
    node.receive(1, new Heartbeat(ballot(1, 1), 1, 0, 0));

    node.step(GONE, new Event.Received(NodeId.of(3), new PreVoteRequest(ballot(2, 3), 1)));

    assertThat(node.saidTo(3, PreVoteResponse.class).get(0).granted()).isTrue();
  }

  @Test
  void ignoresAHintAboutAFollower() {
    start(3, LeaseTerms.OFF);

    cluster.node(1).step(new Event.PeerGone(NodeId.of(3)));
    cluster.node(2).step(new Event.PeerGone(NodeId.of(3)));

    assertThat(cluster.node(1).core.leader()).isEqualTo(first);
    assertThat(cluster.node(2).core.leader()).isEqualTo(first);
  }

  @Test
  void keepsItsElectionTimeoutWhenTheEarlyPreVoteFails() {
    Solo plain = new Solo(config(2, 3, LeaseTerms.OFF, 1), List.of());
    Solo hinted = new Solo(config(2, 3, LeaseTerms.OFF, 1), List.of());
    plain.receive(1, new Heartbeat(ballot(1, 1), 1, 0, 0));
    hinted.receive(1, new Heartbeat(ballot(1, 1), 1, 0, 0));
    plain.untilPreVote();

    hinted.step(GONE);
    hinted.ticks(plain.tick - 1);
    assertThat(hinted.noticed(Notice.AsksForPreVotes.class)).hasSize(1);
    hinted.ticks(1);

    assertThat(hinted.noticed(Notice.AsksForPreVotes.class)).hasSize(2);
  }

  /** Rule R5: the leader is alive, and serves reads until its lease ends. */
  @Test
  void electsOnlyAfterTheLeaseButThenAtOnce() {
    start(3, LEASE);
    cluster.isolate(1);
    Solo old = cluster.node(1);
    assertThat(old.core.leaseEndTick()).isGreaterThan(old.tick + 10);

    hintAtAllFollowers();
    while (old.tick <= old.core.leaseEndTick()) {
      assertThat(campaigns()).isZero();
      cluster.ticks(1);
    }
    cluster.ticks(LEASE.guardTicks() - LEASE.holdTicks());

    assertThat(cluster.leaders()).hasSize(2);
    assertThat(campaigns()).isOne();
    assertThat(List.of(cluster.node(2), cluster.node(3)))
        .as("the second candidate's turn counts from the end of its guard")
        .flatMap(node -> node.noticed(Notice.AsksForPreVotes.class))
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void electsAfterARestartOfAllAsSoonAsTheLastIsConnected(int last) {
    start(3, LeaseTerms.OFF);
    cluster.stop(last);
    IntStream.rangeClosed(1, 3).forEach(this::restart);
    cluster.ticks(20);
    assertThat(campaigns()).isZero();

    cluster.heal();
    cluster.ticks(3);

    assertThat(cluster.leaders()).hasSize(1);
    assertThat(campaigns()).isOne();
  }

  @Test
  void electsAfterARestartOfAllAlthoughTheirPromisesDiffer() {
    start(3, LeaseTerms.OFF);
    for (int id = 1; id <= 3; id++) {
      cluster.node(id).receive(3, new Prepare(ballot(10L * id, 3), 2));
      cluster.node(id).sync();
      restart(id);
    }

    cluster.ticks(6);

    assertThat(cluster.leaders()).hasSize(1);
  }

  @Test
  void keepsTheLeaderWhenBothFollowersRestartAndMeetFirst() {
    start(3, LeaseTerms.OFF);
    cluster.isolate(1);
    restart(2);
    restart(3);

    cluster.ticks(ELECTION_TICKS / 2);
    assertThat(cluster.node(2).core.role()).isEqualTo(Role.FOLLOWER);
    assertThat(cluster.node(3).core.role()).isEqualTo(Role.FOLLOWER);
    cluster.heal();
    cluster.ticks(3L * ELECTION_TICKS);

    assertThat(campaigns()).isZero();
    assertThat(cluster.node(2).core.leader()).isEqualTo(first);
  }

  @Test
  void electsAfterARestartOnlyWhenTheGuardsHaveEnded() {
    start(3, LEASE);
    IntStream.rangeClosed(1, 3).forEach(this::restart);

    cluster.ticks(LEASE.guardTicks() - 1);
    assertThat(campaigns()).isZero();
    cluster.ticks(1);

    assertThat(cluster.leaders()).hasSize(1);
  }
}
