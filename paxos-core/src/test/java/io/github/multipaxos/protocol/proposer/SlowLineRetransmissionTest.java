package io.github.multipaxos.protocol.proposer;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.batch;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.protocol.Samples;
import io.github.multipaxos.protocol.Solo;
import io.github.multipaxos.protocol.requests.Proposals;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule P11: a large message is not repeated while a slow line may still carry it. */
class SlowLineRetransmissionTest {

  private static final Decree LARGE = batch(command(3, 1, 512 << 10));

  private final AcceptsInTransit inTransit = new AcceptsInTransit(Samples.TIMING);
  private final OpenSlots open = new OpenSlots(Samples.members(2), 8 << 20, inTransit);

  private void propose(int slots) {
    for (long slot = 1; slot <= slots; slot++) {
      open.open(slot, LARGE, 0);
      open.onVote(NODE_1, slot);
    }
  }

  private void vote(long slot, long tick) {
    inTransit.onVote(NODE_2, slot, tick);
    open.onVote(NODE_2, slot);
  }

  @Test
  void repeatsNoAcceptWhileTheVoterAnswersEarlierOnes() {
    propose(8);

    for (long tick = 1; tick <= 8 * ELECTION_TICKS; tick++) {
      if (tick % ELECTION_TICKS == 0) {
        vote(tick / ELECTION_TICKS, tick);
      }
      assertThat(open.due(NODE_1, tick, RETRANSMIT_TICKS)).isEmpty();
    }
  }

  @Test
  void repeatsAnAcceptThatALaterOneHasOvertaken() {
    propose(3);
    vote(2, 1);

    assertThat(open.due(NODE_1, RETRANSMIT_TICKS, RETRANSMIT_TICKS))
        .containsExactly(new OpenSlots.Resend(NODE_2, 1, LARGE));
  }

  @Test
  void repeatsAcceptsToASilentVoter() {
    propose(8);

    assertThat(open.due(NODE_1, 2L * ELECTION_TICKS, RETRANSMIT_TICKS)).isNotEmpty();
  }

  @Test
  void repeatsALargePageOfAPromiseOnlyAfterItsTimeOnASlowLine() {
    Solo voter = new Solo(2, 3);
    voter.receive(3, new Accept(ballot(1, 3), 1, LARGE, 0));

    for (int tick = 0; tick <= ELECTION_TICKS; tick++) {
      voter.receive(1, new Prepare(ballot(2, 1), 1));
      voter.sync();
      assertThat(voter.vowedTo(1, Promise.class)).hasSize(tick < ELECTION_TICKS ? 1 : 2);
      voter.ticks(1);
    }
  }

  @Test
  void forwardsALargeCommandAgainOnlyRarely() {
    Proposals proposals = new Proposals(new Outbox(NODE_1), Samples.config(1, 3));
    Ballot leader = ballot(1, 2);
    proposals.onProposed(CommandList.copyOf(List.of(command(1, 1, 256 << 10))), 1000);
    proposals.submit(1, leader, 0);
    int repeats = 0;

    for (long tick = 1; tick <= 8 * ELECTION_TICKS; tick++) {
      repeats += proposals.overdue(leader, tick, 256 << 10).size();
    }

    assertThat(repeats).isEqualTo(2);
  }
}
