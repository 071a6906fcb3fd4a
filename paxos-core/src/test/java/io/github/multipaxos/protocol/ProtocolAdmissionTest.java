package io.github.multipaxos.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree.Noop;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests rule N4: a replica with a new data directory, before and after its peers have confirmed the
 * directory.
 */
class ProtocolAdmissionTest {

  private static final Ballot LEADER = new Ballot(1, NodeId.of(2));

  private final Solo solo = new Solo(1, 3);

  @BeforeEach
  void beginAsNew() {
    RecoveredState nothing = new RecoveredState();
    nothing.awaitAdmission();
    solo.core = new ProtocolCore(solo.config, nothing);
  }

  private void askForEveryKindOfWord() {
    solo.receive(2, new PreVoteRequest(LEADER, 1));
    solo.receive(2, new Prepare(LEADER, 1));
    solo.receive(2, new Accept(LEADER, 1, Noop.INSTANCE, 0));
    solo.receive(2, new Heartbeat(LEADER, 1, 1, 0));
    solo.sync();
  }

  @Test
  void sendsNoVotesOrPromisesAndRecordsNothing() {
    askForEveryKindOfWord();
    solo.receive(2, new TimeoutNow(LEADER));
    solo.ticks(500);
    solo.sync();

    assertThat(solo.durable).isEmpty();
    assertThat(solo.vowed).isEmpty();
    assertThat(solo.said(PreVoteResponse.class)).isEmpty();
    assertThat(solo.said(HeartbeatAck.class)).isEmpty();
    assertThat(solo.said(Nack.class)).isEmpty();
    assertThat(solo.said(PreVoteRequest.class)).isEmpty();
    assertThat(solo.notices).noneMatch(Notice.Ignores.class::isInstance);
  }

  @Test
  void followsTheLeaderAndLearnsWhatIsChosen() {
    solo.receive(2, new Heartbeat(LEADER, 1, 1, 2));
    solo.ticks(5);
    assertThat(solo.core.leader()).isEqualTo(LEADER);
    assertThat(solo.said(Fetch.class)).isNotEmpty();

    solo.receive(2, new Decrees(1, List.of(Noop.INSTANCE, Noop.INSTANCE), 2));

    assertThat(solo.core.chosenThrough()).isEqualTo(2);
    assertThat(solo.chosen).hasSize(2);
  }

  @Test
  void learnsOnlyTheLeaderFromAnAccept() {
    solo.receive(2, new Accept(LEADER, 7, Noop.INSTANCE, 0));

    assertThat(solo.core.leader()).isEqualTo(LEADER);
    assertThat(solo.core.votes().inMemory()).isEmpty();
    assertThat(solo.core.promised()).isEqualTo(Ballot.NONE);
  }

  @Test
  void forwardsTheCommandsOfItsClients() {
    solo.receive(2, new Heartbeat(LEADER, 1, 1, 0));

    solo.propose(Samples.command(1, 1));

    assertThat(solo.saidTo(2, Forward.class)).hasSize(1);
  }

  @Test
  void votesWhenItIsAdmitted() {
    solo.step(new Event.Admitted());

    askForEveryKindOfWord();

    assertThat(solo.said(PreVoteResponse.class)).hasSize(1);
    assertThat(solo.said(HeartbeatAck.class)).hasSize(1);
    assertThat(solo.vowed).anyMatch(vow -> vow.message() instanceof Promise);
    assertThat(solo.vowed).anyMatch(vow -> vow.message() instanceof Accepted);
  }

  /** Rule E10. */
  @Test
  void needsEveryVoterForItsFirstEarlyPreVote() {
    solo.step(new Event.Admitted());
    solo.ticks(5);
    PreVoteRequest asked = solo.saidTo(2, PreVoteRequest.class).get(0);
    PreVoteResponse grant = new PreVoteResponse(asked.ballot(), asked.attempt(), true, Ballot.NONE);

    solo.receive(2, grant);
    assertThat(solo.core.promised()).isEqualTo(Ballot.NONE);
    solo.receive(3, grant);

    assertThat(solo.core.promised()).isEqualTo(asked.ballot());
  }

  @Test
  void startsNoEarlyPreVoteIfItKnowsALeader() {
    solo.receive(2, new Heartbeat(LEADER, 1, 1, 0));

    solo.step(new Event.Admitted());
    solo.ticks(5);

    assertThat(solo.said(PreVoteRequest.class)).isEmpty();
  }

  @Test
  void startsPreVotesWhenItIsAdmitted() {
    solo.ticks(500);
    solo.step(new Event.Admitted());

    solo.ticks(500);

    assertThat(solo.said(PreVoteRequest.class)).isNotEmpty();
  }
}
