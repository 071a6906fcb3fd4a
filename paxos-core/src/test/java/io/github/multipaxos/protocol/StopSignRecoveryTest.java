package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.BLUE;
import static io.github.multipaxos.protocol.Samples.NOOP;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.stopSign;
import static io.github.multipaxos.protocol.Samples.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Vote;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a leader does with a stop sign that an earlier leader has proposed, and with its own. */
class StopSignRecoveryTest {

  private static final Ballot EARLIER = ballot(1, 3);
  private static final Ballot LATER = ballot(2, 2);
  private static final StopSign SIGN = stopSign(1, 3, 2, 3);

  /** Returns what node 1 proposes when node 2 reports these votes. */
  private static SortedMap<Long, Decree> proposedAfter(Map<Long, Vote> votes) {
    Solo leader = new Solo(1, 3);
    Ballot ballot = leader.campaign(2);
    leader.receive(2, Solo.promise(ballot, 0, new TreeMap<>(votes)));
    leader.sync();
    SortedMap<Long, Decree> proposed = new TreeMap<>();
    leader.saidTo(2, Accept.class).forEach(accept -> proposed.put(accept.slot(), accept.decree()));
    return proposed;
  }

  /** Rule M4: the leader of the later ballot had made sure that the sign was not chosen. */
  @Test
  void aStopSignIsVoidBelowAVoteOfAHigherBallot() {
    assertThat(proposedAfter(Map.of(1L, vote(EARLIER, SIGN), 2L, vote(LATER, BLUE))))
        .isEqualTo(Map.of(1L, NOOP, 2L, BLUE, 3L, NOOP));
  }

  /** Rule M5: the sign may be chosen, and the vote above it cannot be. */
  @Test
  void votesAboveAStopSignThatHoldsAreNotProposedAgain() {
    assertThat(
            proposedAfter(
                Map.of(1L, vote(EARLIER, RED), 2L, vote(LATER, SIGN), 3L, vote(EARLIER, BLUE))))
        .isEqualTo(Map.of(1L, RED, 2L, SIGN));
  }

  /** Only the second sign holds, and the first one is void because of it. */
  @Test
  void aLaterStopSignMakesAnEarlierOneVoid() {
    StopSign other = stopSign(1, 2, 1, 2);

    assertThat(proposedAfter(Map.of(1L, vote(EARLIER, SIGN), 2L, vote(LATER, other))))
        .isEqualTo(Map.of(1L, NOOP, 2L, other));
  }

  /** Rule M7: another leader may choose decrees as soon as the sign is chosen. */
  @Test
  void theLeaseEndsBeforeTheStopSignIsProposed() {
    Solo leader = new Solo(ProtocolLeaseTest.config(1, 3, 1), List.of());
    Ballot ballot = leader.leadThroughBarrier(2);
    leader.request(SIGN.next());
    boolean hasHeldLease = false;
    while (leader.said(Accept.class).isEmpty() && leader.tick < 100) {
      hasHeldLease |= leader.core.leaseEndTick() > leader.tick;
      leader.ticks(1);
      for (int peer = 2; peer <= 3; peer++) {
        for (Heartbeat sent : leader.saidTo(peer, Heartbeat.class)) {
          long guardMillis = ProtocolLeaseTest.TERMS.millis();
          leader.receive(
              peer, new HeartbeatAck(ballot, sent.round(), 1, guardMillis, StateHash.NONE, 0));
        }
      }
    }

    assertThat(hasHeldLease).isTrue();
    assertThat(leader.saidTo(2, Accept.class))
        .extracting(Accept::decree)
        .allMatch(StopSign.class::isInstance)
        .isNotEmpty();
    assertThat(leader.core.leaseEndTick()).isZero();
  }
}
