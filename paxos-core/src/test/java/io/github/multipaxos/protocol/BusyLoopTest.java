package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.ProtocolFailoverTest.ELECTION_TICKS;
import static io.github.multipaxos.protocol.ProtocolFailoverTest.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.ProtocolFailoverTest.config;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LeaseTerms;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules E11 and P11: answers that are late are neither silence nor loss. */
class BusyLoopTest {

  private static final Ballot LEADER = ballot(1, 2);
  private static final int STALL_TICKS = ELECTION_TICKS - 1;

  private final Solo node = new Solo(config(1, 3, LeaseTerms.OFF, Samples.BOOT), List.of());

  @Test
  void leadsOnWhileItsOwnStepsAreLate() {
    node.leadThroughBarrier(2);

    node.jump(STALL_TICKS);
    node.jump(STALL_TICKS);

    assertThat(node.core.role()).isEqualTo(Role.LEADER);
  }

  @Test
  void leadsOnWhileOtherGroupsHaveItsThreadButNotAfterAPause() {
    node.leadThroughBarrier(2);

    node.jumpWhileBusy(2 * ELECTION_TICKS);
    assertThat(node.core.role()).isEqualTo(Role.LEADER);

    node.jump(ELECTION_TICKS);
    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void noticesDeadPeersAlthoughOtherGroupsAlwaysHaveItsThread() {
    node.leadThroughBarrier(2);

    for (int i = 0; i < 10; i++) {
      node.jumpWhileBusy(2 * ELECTION_TICKS);
    }

    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void followsOnWhileItsOwnStepsAreLate() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    for (int i = 0; i < 3; i++) {
      node.jump(STALL_TICKS);
    }

    assertThat(node.core.leader()).isEqualTo(LEADER);
    assertThat(node.said(PreVoteRequest.class)).isEmpty();
  }

  @Test
  void noticesDeadPeersAlthoughEveryStepIsLate() {
    node.leadThroughBarrier(2);

    for (int i = 0; i < 10; i++) {
      node.jump(STALL_TICKS);
    }

    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void countsTheDelayAgainstItsLease() {
    LeaseTerms terms = LeaseTerms.of(600, 0.1, 20_000_000);
    Solo leader = new Solo(config(1, 3, terms, 1), List.of());
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.receive(2, new HeartbeatAck(ballot, 1, 1, terms.millis(), StateHash.NONE, 0));
    assertThat(leader.step(new Event.LeasedReadRequested(1, 1000)).leasedReads()).hasSize(1);
    long end = leader.core.leaseEndTick();

    while (leader.tick < end) {
      leader.jump(6); // late, but no gap (rule R6)
    }

    assertThat(leader.core.role()).isEqualTo(Role.LEADER);
    assertThat(leader.step(new Event.LeasedReadRequested(2, 1000)).leasedReads()).isEmpty();
  }

  @Test
  void repeatsNoAcceptWhoseVoteMayWaitBehindALateTick() {
    node.leadThroughBarrier(2);
    node.propose(command(1, 1));

    node.jump(2L * RETRANSMIT_TICKS);
    assertThat(node.saidTo(2, Accept.class)).hasSize(1);
    node.ticks(RETRANSMIT_TICKS);

    assertThat(node.saidTo(2, Accept.class)).hasSize(2);
  }

  @Test
  void repeatsNoAcceptWhileVotesComeInOrder() {
    Ballot ballot = node.leadThroughBarrier(2);
    for (int i = 1; i <= 5; i++) {
      node.propose(command(1, i));
    }

    for (long slot = 2; slot <= 5; slot++) {
      node.ticks(RETRANSMIT_TICKS / 2 - 1);
      node.receive(2, new Accepted(ballot, slot));
      node.sync();
    }
    assertThat(node.said(Accept.class)).hasSize(10);
    node.ticks(RETRANSMIT_TICKS / 2);

    assertThat(node.saidTo(2, Accept.class))
        .hasSize(6)
        .last()
        .extracting(Accept::slot)
        .isEqualTo(6L);
  }

  @Test
  void waitsForAVoteTwiceAsLongAsAHeartbeatTook() {
    Ballot ballot = node.leadThroughBarrier(2);
    node.ticks(20);
    node.receive(2, new HeartbeatAck(ballot, 1, 1));
    node.propose(command(1, 1));

    node.ticks(39);
    assertThat(node.saidTo(2, Accept.class)).hasSize(1);
    node.ticks(1);

    assertThat(node.saidTo(2, Accept.class)).hasSize(2);
  }

  @Test
  void repeatsAnAcceptIfTheCopiesInTransitMakeNoQuorum() {
    Solo leader = new Solo(config(1, 5, LeaseTerms.OFF, Samples.BOOT), List.of());
    Ballot ballot = leader.leadThroughBarrier(2, 3);
    leader.ticks(20);
    leader.receive(2, new HeartbeatAck(ballot, 1, 1));
    leader.propose(command(1, 1));

    leader.ticks(RETRANSMIT_TICKS);

    assertThat(leader.saidTo(2, Accept.class)).hasSize(1);
    assertThat(leader.saidTo(3, Accept.class)).hasSize(2);
  }

  @Test
  void repeatsAForwardThatLaterCommandsHaveOvertaken() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    node.propose(command(1, 1));
    node.propose(command(1, 2));
    node.ticks(RETRANSMIT_TICKS - 1);
    node.receive(2, new Accept(LEADER, 1, Samples.batch(command(1, 2)), 0));
    node.receive(2, new Heartbeat(LEADER, 2, 0, 1));
    assertThat(node.said(Forward.class)).hasSize(2);

    node.ticks(1);

    assertThat(node.said(Forward.class)).hasSize(3);
  }

  @Test
  void repeatsNoForwardWhileItsCommandsAreChosenInOrder() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    for (int i = 1; i <= 5; i++) {
      node.propose(command(1, i));
    }

    for (int slot = 1; slot <= 4; slot++) {
      node.ticks(RETRANSMIT_TICKS - 1);
      node.receive(2, new Accept(LEADER, slot, Samples.batch(command(1, slot)), slot - 1));
      node.receive(2, new Heartbeat(LEADER, 1 + slot, 0, slot));
    }
    assertThat(node.said(Forward.class)).hasSize(5);
    node.ticks(RETRANSMIT_TICKS);

    assertThat(node.said(Forward.class)).hasSize(6);
  }
}
