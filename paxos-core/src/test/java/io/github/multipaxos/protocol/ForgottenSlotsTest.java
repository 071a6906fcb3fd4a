package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.BLUE;
import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.HEARTBEAT_TICKS;
import static io.github.multipaxos.protocol.Samples.NOOP;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests rule L12: if a leader does not know of chosen slots, a member has forgotten votes. */
class ForgottenSlotsTest {

  private static final Ballot EARLIER = ballot(3, 2);
  private static final Ballot LATER = ballot(5, 3);

  private final Solo node = new Solo(1, 3);

  /** Votes for five decrees of the earlier leader, which announces that they are chosen. */
  private void followFiveSlots() {
    for (long slot = 1; slot <= 5; slot++) {
      node.receive(2, new Accept(EARLIER, slot, RED, slot - 1));
    }
    node.receive(2, new Chosen(EARLIER, 5));
    node.ticks(ELECTION_TICKS - 1); // and the prefix is recorded
    node.sync();
    assertThat(node.core.chosenThrough()).isEqualTo(5);
  }

  @Test
  void stopsIfTheBarrierOfALeaderIsBelowThem() {
    followFiveSlots();

    assertThatThrownBy(() -> node.receive(3, new Heartbeat(LATER, 1, 5, 5)))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("leader of ballot 5.3")
        .hasMessageContaining("begin at 5")
        .hasMessageContaining("slots up to 5");
  }

  @Test
  void stopsWhicheverMessageSaysThatTheBarrierIsChosen() {
    followFiveSlots();
    node.receive(3, new Heartbeat(LATER, 1, 2, 1));

    assertThatThrownBy(() -> node.receive(3, new Chosen(LATER, 2)))
        .isInstanceOf(SafetyViolation.class);
  }

  @Test
  void remembersAfterARestart() {
    followFiveSlots();
    node.crash();
    assertThat(node.core.chosenThrough()).isEqualTo(5);

    assertThatThrownBy(() -> node.receive(3, new Heartbeat(LATER, 1, 4, 4)))
        .isInstanceOf(SafetyViolation.class);
  }

  @Test
  void stopsADeposedLeaderToo() {
    Ballot own = node.leadThroughBarrier(2);
    Ballot later = ballot(own.counter() + 1, 3);

    assertThatThrownBy(() -> node.receive(3, new Heartbeat(later, 1, 1, 1)))
        .isInstanceOf(SafetyViolation.class);
  }

  /**
   * Until its barrier is chosen, the leader may itself be deposed, and other leaders may use its
   * slots.
   */
  @Test
  void continuesUnderALeaderWhoseBarrierIsNotChosen() {
    followFiveSlots();

    node.receive(3, new Heartbeat(LATER, 1, 5, 4));

    assertThat(node.core.leader()).isEqualTo(LATER);
  }

  @Test
  void continuesUnderALeaderThatKnowsThem() {
    followFiveSlots();

    node.receive(3, new Heartbeat(LATER, 1, 6, 6));
    node.receive(3, new Heartbeat(LATER, 2, 6, 7));

    assertThat(node.core.leader()).isEqualTo(LATER);
  }

  /** A peer's log does not say in which ballot a decree was chosen: it may be the leader's own. */
  @Test
  void continuesWithDecreesLearntFromPeers() {
    node.receive(2, new Accept(EARLIER, 1, RED, 0));
    node.receive(2, new Accept(EARLIER, 2, NOOP, 0)); // never chosen, and equal to the barrier
    node.receive(2, new Decrees(1, List.of(RED, NOOP, BLUE), 3));
    node.ticks(ELECTION_TICKS - 1);
    node.sync();

    node.receive(3, new Heartbeat(LATER, 1, 2, 3));
    node.crash();
    node.receive(3, new Heartbeat(LATER, 2, 2, 3));

    assertThat(node.core.leader()).isEqualTo(LATER);
  }

  /** Rule L1. Its followers would treat a peer's report as the leader's own quorum. */
  @Test
  void areNotAnnouncedByALeaderThatHasCountedNoQuorum() {
    Ballot own = node.leadThroughBarrier(2);
    node.propose(Samples.command(1, 1));
    Accept open = node.saidTo(3, Accept.class).get(0);
    node.forget();

    node.receive(2, new Decrees(open.slot(), List.of(open.decree()), open.slot()));
    node.ticks(HEARTBEAT_TICKS);
    assertThat(node.core.chosenThrough()).isEqualTo(open.slot());
    assertThat(node.said(Chosen.class)).isEmpty();
    assertThat(node.saidTo(3, Heartbeat.class))
        .isNotEmpty()
        .allMatch(it -> it.chosenThrough() == open.slot() - 1);

    node.sync();
    node.receive(2, new Accepted(own, open.slot()));
    assertThat(node.saidTo(3, Chosen.class)).containsExactly(new Chosen(own, open.slot()));
  }
}
