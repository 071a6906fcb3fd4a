package io.github.multipaxos.protocol.proposer;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules R1 and R2. */
class ReadRoundsTest {

  private static final long BARRIER = 3;

  private final Outbox outbox = new Outbox(NODE_1);
  private final PeerProgress peers = new PeerProgress(members(3), NODE_1, 0);
  private final ReadRounds rounds = new ReadRounds(outbox);

  private void ask(NodeId from, long ask, long chosenThrough) {
    rounds.onReadIndexRequest(from, new ReadIndexRequest(1, ask), chosenThrough, BARRIER);
  }

  private List<Envelope<Message>> answers() {
    rounds.answerConfirmed(peers);
    return outbox.drain().messages();
  }

  private static Envelope<Message> answer(NodeId to, long ask, long slot) {
    return new Envelope<>(to, new ReadIndexResponse(1, ask, slot));
  }

  @Test
  void returnsThePrefixAtTheRequestWhenALaterRoundIsConfirmed() {
    ask(NODE_2, 1, 5);
    assertThat(rounds.needsRound(0)).isTrue();
    long round = rounds.beginRound();
    assertThat(answers()).isEmpty();

    peers.onConfirmed(NODE_3, round, 7, 7);

    assertThat(answers()).containsExactly(answer(NODE_2, 1, 5));
    assertThat(answers()).isEmpty();
    assertThat(rounds.needsRound(0)).isFalse();
  }

  @Test
  void isNotConfirmedByAnswersToARoundSentBeforeTheRead() {
    long earlier = rounds.beginRound();
    ask(NODE_2, 1, 5);
    long later = rounds.beginRound();

    peers.onConfirmed(NODE_3, earlier, 5, 5);
    assertThat(answers()).isEmpty();

    peers.onConfirmed(NODE_3, later, 5, 5);
    assertThat(answers()).containsExactly(answer(NODE_2, 1, 5));
  }

  @Test
  void delaysAReadThatArrivesDuringARoundToTheNext() {
    ask(NODE_2, 1, 5);
    long first = rounds.beginRound();
    ask(NODE_3, 2, 6);
    assertThat(rounds.needsRound(0)).isFalse();

    peers.onConfirmed(NODE_2, first, 5, 5);
    assertThat(answers()).containsExactly(answer(NODE_2, 1, 5));
    assertThat(answers()).isEmpty();

    assertThat(rounds.needsRound(0)).isTrue();
    long second = rounds.beginRound();
    assertThat(answers()).isEmpty();
    peers.onConfirmed(NODE_2, second, 5, 5);
    assertThat(answers()).containsExactly(answer(NODE_3, 2, 6));
  }

  @Test
  void doesNotConfirmAReadByARoundThatBeganBefore() {
    ask(NODE_2, 1, 5);
    rounds.beginRound();
    long heartbeat = rounds.beginRound();
    ask(NODE_3, 2, 6);

    peers.onConfirmed(NODE_2, heartbeat, 5, 5);

    assertThat(answers()).containsExactly(answer(NODE_2, 1, 5));
    assertThat(answers()).isEmpty();
  }

  /** A heartbeat is due while a round is in progress: waiting reads join the later of the two. */
  @Test
  void addsNoReadToARoundThatBeganBefore() {
    ask(NODE_2, 1, 5);
    long first = rounds.beginRound();
    ask(NODE_3, 2, 6);
    long heartbeat = rounds.beginRound();

    peers.onConfirmed(NODE_2, first, 5, 5);
    assertThat(answers()).containsExactly(answer(NODE_2, 1, 5));
    assertThat(answers()).isEmpty();

    peers.onConfirmed(NODE_2, heartbeat, 5, 5);
    assertThat(answers()).containsExactly(answer(NODE_3, 2, 6));
  }

  @Test
  void beginsAnotherRoundInTheNextMillisecond() {
    ask(NODE_2, 1, 5);
    assertThat(rounds.needsRound(7)).isTrue();
    rounds.beginRound();
    ask(NODE_3, 2, 6);

    assertThat(rounds.needsRound(7)).isFalse();
    assertThat(rounds.needsRound(8)).isTrue();
  }

  @Test
  void sharesARoundAmongAllWaitingReads() {
    ask(NODE_2, 1, 5);
    ask(NODE_3, 1, 6);
    ask(NODE_2, 2, 7);

    peers.onConfirmed(NODE_3, rounds.beginRound(), 5, 5);

    assertThat(answers())
        .containsExactly(answer(NODE_2, 1, 5), answer(NODE_3, 1, 6), answer(NODE_2, 2, 7));
  }

  /** Rule R1: a read that arrives before the barrier is chosen gets a prefix that includes it. */
  @Test
  void holdsReadsBackUntilTheBarrierIsChosen() {
    ask(NODE_2, 1, BARRIER - 1);
    long round = rounds.beginRound();
    assertThat(rounds.needsRound(0)).isFalse();
    peers.onConfirmed(NODE_3, round, 0, 0);
    assertThat(answers()).isEmpty();

    rounds.onBarrierChosen(BARRIER + 1);

    assertThat(rounds.needsRound(0)).isTrue();
    assertThat(answers()).isEmpty();
    peers.onConfirmed(NODE_3, rounds.beginRound(), 0, 0);
    assertThat(answers()).containsExactly(answer(NODE_2, 1, BARRIER + 1));
  }

  @Test
  void doesNotHoldReadsBackAfterTheBarrierIsChosen() {
    ask(NODE_2, 1, BARRIER);

    assertThat(rounds.needsRound(0)).isTrue();
  }

  @Test
  void numbersRoundsUpwards() {
    assertThat(rounds.beginRound()).isEqualTo(1);
    assertThat(rounds.beginRound()).isEqualTo(2);
    assertThat(rounds.round()).isEqualTo(2);
  }
}
