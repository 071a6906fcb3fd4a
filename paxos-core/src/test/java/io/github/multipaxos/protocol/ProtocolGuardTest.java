package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.ProtocolLeaseTest.TERMS;
import static io.github.multipaxos.protocol.ProtocolLeaseTest.config;
import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.step.Notice;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a node that guards a leader against all others (rules R5 and R7). */
class ProtocolGuardTest {

  private static final Ballot LEADER = ballot(3, 2);

  private final Solo node = new Solo(config(1, 3, 1), List.of());

  @Test
  void guardsALeaderWhoseRoundItAcknowledges() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    assertThat(node.saidTo(2, HeartbeatAck.class))
        .containsExactly(new HeartbeatAck(LEADER, 1, 0, TERMS.millis(), StateHash.NONE, 0));
  }

  @Test
  void promisesNothingToOtherNodesWhileItGuards() {
    Ballot higher = ballot(5, 3);
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    node.ticks(TERMS.guardTicks() - 1);

    node.receive(3, new Prepare(higher, 1));
    node.receive(3, new PreVoteRequest(higher, 1));
    node.sync();

    assertThat(node.vowedTo(3, Promise.class)).isEmpty();
    assertThat(node.said(Nack.class)).isEmpty();
    assertThat(node.saidTo(3, PreVoteResponse.class)).noneMatch(PreVoteResponse::granted);
    assertThat(node.noticed(Notice.Guards.class))
        .containsExactly(new Notice.Guards(Samples.NODE_3, higher, LEADER));
  }

  /** A candidate that repeats its prepare is not delayed indefinitely. */
  @Test
  void promisesWhenTheGuardHasEnded() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    node.ticks(TERMS.guardTicks());

    node.receive(3, new Prepare(ballot(5, 3), 1));
    node.sync();

    assertThat(node.vowedTo(3, Promise.class)).hasSize(1);
  }

  @Test
  void promisesToTheLeaderItGuards() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    node.receive(2, new Prepare(ballot(5, 2), 1));
    node.sync();

    assertThat(node.vowedTo(2, Promise.class)).hasSize(1);
  }

  /** A repeated prepare for the promised ballot is answered, whichever leader the node guards. */
  @Test
  void answersAPrepareThatItHasAlreadyPromised() {
    node.receive(3, new Prepare(LEADER, 1));
    node.receive(2, new Prepare(LEADER, 1));
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    node.receive(2, new Prepare(LEADER, 1));
    node.sync();

    assertThat(node.vowedTo(2, Promise.class)).hasSize(2);
  }

  @Test
  void promisesToTheTargetOfALeadershipTransfer() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    node.receive(3, new Prepare(ballot(5, 3), 1, LEADER));
    node.sync();

    assertThat(node.vowedTo(3, Promise.class)).hasSize(1);
  }

  @Test
  void namesTheTransferringLeaderInEveryPrepare() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    node.receive(2, new TimeoutNow(LEADER));
    node.sync();
    node.ticks(Samples.RETRANSMIT_TICKS);
    node.sync();

    assertThat(node.vowedTo(3, Prepare.class))
        .hasSize(2)
        .allMatch(prepare -> prepare.released().equals(LEADER));
  }

  /** Rule R5. Its own promise would support another node than the leader that it guards. */
  @Test
  void refusesALeadershipTransferWhileItGuardsALaterLeader() {
    node.receive(3, new Heartbeat(ballot(4, 3), 1, 0, 0));

    node.receive(2, new TimeoutNow(LEADER));
    node.sync();

    assertThat(node.vowedTo(2, Prepare.class)).isEmpty();
    assertThat(node.noticed(Notice.Campaigns.class)).isEmpty();
  }

  /** Rule R7. The leader that it acknowledged before the restart may have a higher ballot. */
  @Test
  void refusesALeadershipTransferRightAfterARestart() {
    Solo again = new Solo(config(1, 3, 2), List.of());
    again.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    again.receive(2, new TimeoutNow(LEADER));
    assertThat(again.noticed(Notice.Campaigns.class)).isEmpty();

    again.ticks(TERMS.guardTicks() - 1);
    again.receive(2, new Heartbeat(LEADER, 2, 0, 0));
    again.ticks(1);
    again.receive(2, new TimeoutNow(LEADER));

    assertThat(again.noticed(Notice.Campaigns.class)).hasSize(1);
  }

  @Test
  void promisesNothingForAWhileAfterARestart() {
    Solo again = new Solo(config(1, 3, 2), List.of());
    again.receive(3, new Prepare(ballot(5, 3), 1));
    again.receive(3, new PreVoteRequest(ballot(5, 3), 1));
    again.ticks(TERMS.guardTicks() - 1);
    again.receive(3, new Prepare(ballot(5, 3), 1));
    again.sync();
    assertThat(again.vowedTo(3, Promise.class)).isEmpty();
    assertThat(again.saidTo(3, PreVoteResponse.class)).noneMatch(PreVoteResponse::granted);
    assertThat(again.said(PreVoteRequest.class)).isEmpty();

    again.ticks(1);
    again.receive(3, new Prepare(ballot(5, 3), 1));
    again.sync();

    assertThat(again.vowedTo(3, Promise.class)).hasSize(1);
  }

  @Test
  void campaignsOnlyWhenItsGuardHasEnded() {
    long earliest = Long.MAX_VALUE;
    for (int seed = 0; seed < 50; seed++) {
      Solo follower = new Solo(config(1, 3, 1, seed), List.of());
      follower.receive(2, new Heartbeat(LEADER, 1, 0, 0));
      follower.untilPreVote();
      earliest = Math.min(earliest, follower.tick);
    }

    assertThat(TERMS.guardTicks()).isGreaterThan(ELECTION_TICKS);
    assertThat(earliest).isEqualTo(TERMS.guardTicks());
  }

  /** The other candidate that it has promised a ballot meanwhile is treated like a leader. */
  @Test
  void ignoresPreVotesThatAreGrantedWhileItGuards() {
    PreVoteRequest preVote = node.untilPreVote();
    node.receive(3, new Prepare(ballot(7, 3), 1));
    node.receive(2, new PreVoteResponse(preVote.ballot(), preVote.attempt(), true, Ballot.NONE));
    node.sync();

    assertThat(node.noticed(Notice.Campaigns.class)).isEmpty();
  }
}
