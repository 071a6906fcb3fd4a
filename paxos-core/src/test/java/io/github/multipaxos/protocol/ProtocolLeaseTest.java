package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.HEARTBEAT_TICKS;
import static io.github.multipaxos.protocol.Samples.LIMITS;
import static io.github.multipaxos.protocol.Samples.NOBODY_ABSENT;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.message.Message.Nack;
import io.github.multipaxos.message.Message.TimeoutNow;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LeaseTerms;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import java.util.List;
import org.junit.jupiter.api.Test;

public class ProtocolLeaseTest {

  /** Held for 8 ticks, guarded for 11. */
  public static final LeaseTerms TERMS = LeaseTerms.of(200, 0.1, 20_000_000);

  private static final int HOLD = TERMS.holdTicks();
  private static final Ballot LEADER = ballot(3, 2);

  private final Solo node = new Solo(config(1, 3, 1), List.of());

  public static ProtocolConfig config(int self, int size, long boot) {
    return config(self, size, boot, self);
  }

  static ProtocolConfig config(int self, int size, long boot, long seed) {
    ProtocolTiming timing =
        new ProtocolTiming(HEARTBEAT_TICKS, ELECTION_TICKS, RETRANSMIT_TICKS, TERMS);
    return new ProtocolConfig(NodeId.of(self), boot, members(size), timing, LIMITS, seed);
  }

  private long lastRound() {
    List<Heartbeat> sent = node.saidTo(2, Heartbeat.class);
    return sent.get(sent.size() - 1).round();
  }

  private static Message ack(Ballot ballot, long round) {
    return new HeartbeatAck(ballot, round, 1, TERMS.millis(), StateHash.NONE, 0);
  }

  private void readLeased(long read) {
    node.step(new Event.LeasedReadRequested(read, Long.MAX_VALUE));
  }

  private List<Long> leasedReads(Effects effects) {
    return effects.leasedReads().stream().map(Effects.LeasedRead::read).toList();
  }

  /** Makes the node lead and send a round, in tick {@code node.tick}. */
  private Ballot leadAndSendARound() {
    Ballot ballot = node.leadThroughBarrier(2);
    node.ticks(Samples.HEARTBEAT_TICKS);
    assertThat(node.saidTo(2, Heartbeat.class)).hasSize(1);
    return ballot;
  }

  @Test
  void readsWithoutARoundWhileItHoldsALease() {
    Ballot ballot = leadAndSendARound();
    long sent = node.tick;
    node.receive(2, ack(ballot, lastRound()));
    node.forget();

    Effects effects = node.step(new Event.LeasedReadRequested(1, Long.MAX_VALUE));

    assertThat(effects.messages()).isEmpty();
    assertThat(effects.leasedReads()).containsExactly(new Effects.LeasedRead(1, sent + HOLD));
    assertThat(effects.reads()).isEmpty();
  }

  /**
   * Rule R4. The follower's guard may have begun when the round was sent, so the time of its answer
   * does not matter.
   */
  @Test
  void countsFromTheSendingOfTheRoundNotFromTheAnswer() {
    Ballot ballot = leadAndSendARound();
    long sent = node.tick;
    long round = lastRound();
    node.ticks(HOLD - 1);
    node.receive(2, ack(ballot, round));
    assertThat(node.core.leaseEndTick()).isEqualTo(sent + HOLD);

    Effects last = node.step(new Event.LeasedReadRequested(1, Long.MAX_VALUE));
    Effects over =
        node.step(
            new Event.Tick(sent + HOLD, sent + HOLD, 0),
            new Event.LeasedReadRequested(2, Long.MAX_VALUE));

    assertThat(leasedReads(last)).containsExactly(1L);
    assertThat(leasedReads(over)).isEmpty();
    assertThat(over.messages()).anyMatch(it -> it.message() instanceof Heartbeat);
  }

  @Test
  void ignoresAnswersThatGuardForTooShortATime() {
    Ballot ballot = leadAndSendARound();
    node.receive(
        2, new HeartbeatAck(ballot, lastRound(), 1, TERMS.millis() - 1, StateHash.NONE, 0));
    node.receive(3, new HeartbeatAck(ballot, lastRound(), 1));

    assertThat(node.core.leaseEndTick()).isZero();
  }

  @Test
  void ignoresAnswersFromAnotherBallot() {
    Ballot ballot = leadAndSendARound();
    node.receive(2, ack(ballot(ballot.counter() - 1, 1), lastRound()));

    assertThat(node.core.leaseEndTick()).isZero();
  }

  @Test
  void needsAnAcceptQuorumOfGuards() {
    Solo five = new Solo(config(1, 5, 1), List.of());
    Ballot ballot = five.leadThroughBarrier(2, 3);
    five.ticks(Samples.HEARTBEAT_TICKS);
    long round = five.saidTo(2, Heartbeat.class).get(0).round();

    five.receive(2, ack(ballot, round));
    assertThat(five.core.leaseEndTick()).isZero();
    five.receive(3, ack(ballot, round));

    assertThat(five.core.leaseEndTick()).isEqualTo(five.tick + HOLD);
  }

  /** Rule R1. Its prefix may lack decrees that clients of an earlier leader have seen. */
  @Test
  void readsNothingUnderALeaseBeforeItsBarrierIsChosen() {
    Ballot ballot = node.lead(2);
    node.receive(2, ack(ballot, lastRound()));
    assertThat(node.core.leaseEndTick()).isPositive();

    Effects early = node.step(new Event.LeasedReadRequested(1, Long.MAX_VALUE));
    assertThat(leasedReads(early)).isEmpty();
    node.receive(2, new Accepted(ballot, 1));
    node.receive(2, ack(ballot, lastRound()));

    assertThat(node.reads).containsExactly(1L);
  }

  @Test
  void answersTheRequestOfAnotherNodeAtOnceUnderALease() {
    Ballot ballot = leadAndSendARound();
    node.receive(2, ack(ballot, lastRound()));
    node.forget();

    node.receive(3, new ReadIndexRequest(9, 4, true));
    assertThat(node.saidTo(3, ReadIndexResponse.class))
        .containsExactly(new ReadIndexResponse(9, 4, 1, true));
    node.receive(3, new ReadIndexRequest(9, 5));

    assertThat(node.saidTo(3, ReadIndexResponse.class)).hasSize(1);
  }

  /** A read that does not use leases must not use an index that was confirmed by a lease. */
  @Test
  void separatesReadsWithAndWithoutALease() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    node.read(1);
    readLeased(2);
    assertThat(node.saidTo(2, ReadIndexRequest.class))
        .containsExactly(new ReadIndexRequest(1, 1), new ReadIndexRequest(1, 1, true));

    node.receive(2, new ReadIndexResponse(1, 1, 0, true));
    assertThat(node.reads).containsExactly(2L);
    node.receive(2, new ReadIndexResponse(1, 1, 0));

    assertThat(node.reads).containsExactly(2L, 1L);
  }

  @Test
  void sendsOneRequestForAllLeasedReads() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));

    node.step(
        new Event.LeasedReadRequested(1, Long.MAX_VALUE),
        new Event.LeasedReadRequested(2, Long.MAX_VALUE));
    node.receive(2, new ReadIndexResponse(1, 1, 0, true));

    assertThat(node.saidTo(2, ReadIndexRequest.class)).hasSize(1);
    assertThat(node.reads).containsExactly(1L, 2L);
  }

  @Test
  void readsWithARoundIfLeasesAreOff() {
    Solo off = new Solo(1, 3);
    Ballot ballot = off.leadThroughBarrier(2);
    off.ticks(Samples.HEARTBEAT_TICKS);
    off.receive(2, ack(ballot, off.saidTo(2, Heartbeat.class).get(0).round()));
    off.forget();

    Effects effects = off.step(new Event.LeasedReadRequested(1, Long.MAX_VALUE));

    assertThat(effects.leasedReads()).isEmpty();
    assertThat(off.saidTo(2, Heartbeat.class)).hasSize(1);
    off.receive(2, new HeartbeatAck(ballot, off.saidTo(2, Heartbeat.class).get(0).round(), 1));
    assertThat(off.reads).containsExactly(1L);
  }

  /** Rule R6. */
  @Test
  void losesItsLeaseInAGapBetweenTicksAndRegainsItWithAnotherRound() {
    Ballot ballot = leadAndSendARound();
    long before = lastRound();
    node.receive(2, ack(ballot, before));
    assertThat(node.core.leaseEndTick()).isPositive();

    node.jump(4);
    assertThat(node.core.leaseEndTick()).isZero();
    node.receive(3, ack(ballot, before));
    assertThat(node.core.leaseEndTick()).isZero();
    node.receive(3, ack(ballot, lastRound()));

    assertThat(node.core.leaseEndTick()).isEqualTo(node.tick + HOLD);
  }

  @Test
  void losesItsLeaseWhenItStepsDown() {
    Ballot ballot = leadAndSendARound();
    node.receive(2, ack(ballot, lastRound()));

    node.receive(3, new Nack(ballot, ballot(9, 3)));

    assertThat(node.core.leaseEndTick()).isZero();
  }

  /** Rule R7. */
  @Test
  void givesUpItsLeasePermanentlyBeforeALeadershipTransfer() {
    Ballot ballot = leadAndSendARound();
    node.receive(2, ack(ballot, lastRound()));
    assertThat(node.core.leaseEndTick()).isPositive();

    node.step(new Event.TransferLeadership(NODE_2, NOBODY_ABSENT));
    node.receive(2, ack(ballot, lastRound()));
    assertThat(node.saidTo(2, TimeoutNow.class)).containsExactly(new TimeoutNow(ballot));
    assertThat(node.core.leaseEndTick()).isZero();
    for (int i = 0; i < 3 * ELECTION_TICKS; i++) {
      node.ticks(1);
      node.receive(3, ack(ballot, lastRound()));
    }

    assertThat(node.noticed(Notice.KeepsLeading.class)).hasSize(1);
    assertThat(node.core.leaseEndTick()).isZero();
  }

  // Stale reads

  /** Rule R9. */
  @Test
  void runsAStaleReadWithoutARequestWhileAnEarlierAnswerIsFresh() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    node.read(1);
    node.ticks(2);
    node.receive(2, new ReadIndexResponse(1, 1, 0));
    node.forget();

    node.step(new Event.StaleReadRequested(2, Long.MAX_VALUE, 3));
    assertThat(node.reads).containsExactly(2L);
    assertThat(node.said(ReadIndexRequest.class)).isEmpty();
    node.step(new Event.StaleReadRequested(3, Long.MAX_VALUE, 2));

    assertThat(node.reads).containsExactly(2L);
    assertThat(node.said(ReadIndexRequest.class)).containsExactly(new ReadIndexRequest(1, 2));
  }

  /** An answer does not help before the node has applied the slots up to its index. */
  @Test
  void runsAStaleReadOnlyWhenThePrefixReachesTheIndex() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    node.read(1);
    node.receive(2, new ReadIndexResponse(1, 1, 4));

    node.step(new Event.StaleReadRequested(2, Long.MAX_VALUE, 100));

    assertThat(node.reads).isEmpty();
  }

  /**
   * An index under a lease depends on the clocks of other nodes. Stale reads depend only on the own
   * clock.
   */
  @Test
  void doesNotUseAnAnswerUnderALeaseForStaleReads() {
    node.receive(2, new Heartbeat(LEADER, 1, 0, 0));
    readLeased(1);
    node.receive(2, new ReadIndexResponse(1, 1, 0, true));

    node.step(new Event.StaleReadRequested(2, Long.MAX_VALUE, 100));

    assertThat(node.reads).containsExactly(1L);
  }
}
