package io.github.multipaxos.protocol.proposer;

import static io.github.multipaxos.protocol.Samples.BLUE;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.Samples;
import io.github.multipaxos.protocol.slots.Acceptor;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests rule A9 with an acceptor that can keep one decree in memory. */
class PromiseFromLogTest {

  private static final Ballot OLD = ballot(1, 2);
  private static final Ballot ASKED = ballot(3, 2);
  private static final Prepare PREPARE = new Prepare(ASKED, 1);

  private final Outbox outbox = new Outbox(NODE_1);
  private final Acceptor acceptor =
      new Acceptor(
          outbox,
          new Clock(),
          new RecoveredState(vote(OLD, RED).bytes()),
          Samples.PAGE_BYTES,
          Samples.TIMING);

  private void accept(Ballot ballot, long slot) {
    acceptor.onAccept(NODE_2, new Accept(ballot, slot, RED, 0), false);
  }

  private Effects.VoteRead ask(long firstSlot) {
    acceptor.onPrepare(NODE_2, new Prepare(ASKED, firstSlot), 0, 1);
    Effects effects = outbox.drain();
    assertThat(effects.vows()).isEmpty();
    assertThat(effects.voteReads()).hasSize(1);
    return effects.voteReads().get(0);
  }

  private void read(long firstSlot, long chosenThrough, Vote... votes) {
    Event.VotesRead read = new Event.VotesRead(NODE_2, PREPARE, firstSlot, List.of(votes));
    acceptor.onVotesRead(read, chosenThrough, 1);
  }

  private Promise page() {
    Effects effects = outbox.drain();
    assertThat(effects.voteReads()).isEmpty();
    assertThat(effects.vows()).hasSize(1);
    return (Promise) effects.vows().get(0).message();
  }

  private void voteInFourSlots() {
    for (long slot = 2; slot <= 5; slot++) {
      accept(OLD, slot);
    }
    outbox.drain();
  }

  private static SortedMap<Long, Vote> votes(long firstSlot, long throughSlot) {
    SortedMap<Long, Vote> votes = new TreeMap<>();
    for (long slot = firstSlot; slot <= throughSlot; slot++) {
      votes.put(slot, vote(OLD, RED));
    }
    return votes;
  }

  @Test
  void endsAPageWhereTheLogIsNeeded() {
    voteInFourSlots();

    acceptor.onPrepare(NODE_2, PREPARE, 0, 1);

    Promise page = page();
    assertThat(page.votes()).isEqualTo(votes(2, 2));
    assertThat(page.throughSlot()).isEqualTo(2);
  }

  @Test
  void reportsVotesReadFromTheLog() {
    voteInFourSlots();
    assertThat(ask(3))
        .isEqualTo(new Effects.VoteRead(NODE_2, new Prepare(ASKED, 3), 3, 5, Samples.PAGE_BYTES));

    read(3, 0, vote(OLD, RED), vote(OLD, RED));
    Promise first = page();
    read(5, 0, vote(OLD, RED));
    Promise last = page();

    assertThat(first.votes()).isEqualTo(votes(3, 4));
    assertThat(first.throughSlot()).isEqualTo(4);
    assertThat(last.votes()).isEqualTo(votes(5, 5));
    assertThat(last.throughSlot()).isEqualTo(Long.MAX_VALUE);
    assertThat(last.faultyThrough()).isZero();
  }

  /**
   * Rule A8: otherwise the candidate would propose another decree in a slot where this one was
   * chosen.
   */
  @Test
  void reportsAVoteAsLostThatCannotBeRead() {
    voteInFourSlots();
    ask(3);

    read(3, 0);

    Promise page = page();
    assertThat(page.votes()).isEmpty();
    assertThat(page.firstSlot()).isEqualTo(3);
    assertThat(page.throughSlot()).isEqualTo(3);
    assertThat(page.faultyThrough()).isEqualTo(3);
    PromisePages pages = new PromisePages(3);
    pages.add(page);
    assertThat(pages.isFaulty(3)).isTrue();
  }

  @Test
  void readsAnUnreadableVoteAgainForTheNextCandidate() {
    voteInFourSlots();
    ask(3);
    read(3, 0);
    page();

    ask(3);
    read(3, 0, vote(OLD, RED), vote(OLD, RED), vote(OLD, RED));

    Promise page = page();
    assertThat(page.votes()).isEqualTo(votes(3, 5));
    assertThat(page.faultyThrough()).isZero();
  }

  /** The log has an older vote of the slot, and the latest one is lost. */
  @Test
  void reportsAVoteAsLostIfTheLogHasOneOfAnotherBallot() {
    voteInFourSlots();
    ask(3);

    read(3, 0, vote(ballot(1, 1), BLUE), vote(OLD, RED));

    Promise page = page();
    assertThat(page.votes()).isEmpty();
    assertThat(page.faultyThrough()).isEqualTo(3);
  }

  @Test
  void sendsNoPromiseWhenAHigherBallotIsPromised() {
    voteInFourSlots();
    ask(3);
    acceptor.onPrepare(NODE_1, new Prepare(ballot(4, 1), 9), 0, 1);
    outbox.drain();

    read(3, 0, vote(OLD, RED));

    assertThat(outbox.drain().vows()).isEmpty();
  }

  @Test
  void omitsSlotsThatHaveBeenChosenMeanwhile() {
    voteInFourSlots();
    ask(3);
    acceptor.removeThrough(5);

    read(3, 5, vote(OLD, RED), vote(OLD, RED), vote(OLD, RED));

    Promise page = page();
    assertThat(page.firstSlot()).isEqualTo(6);
    assertThat(page.chosenThrough()).isEqualTo(5);
    assertThat(page.votes()).isEmpty();
    assertThat(page.faultyThrough()).isZero();
  }

  /**
   * The candidate already leads, so it no longer needs the requested votes. None of them is lost
   * either.
   */
  @Test
  void doesNotReportANewerVoteAsLost() {
    voteInFourSlots();
    ask(3);
    accept(ASKED, 3);
    accept(ASKED, 4);
    outbox.drain();

    read(3, 0, vote(OLD, RED), vote(OLD, RED));

    assertThat(acceptor.votes().ballot(3)).isEqualTo(ASKED);
    Effects effects = outbox.drain();
    assertThat(effects.vows()).isEmpty();
    assertThat(effects.voteReads()).isEmpty(); // otherwise it would read again indefinitely
  }

  @Test
  void answersARepeatedAcceptWhoseDecreeIsOnlyInTheLog() {
    voteInFourSlots();

    accept(OLD, 5);

    Effects effects = outbox.drain();
    assertThat(effects.records()).isEmpty();
    assertThat(effects.vows().get(0).message()).isEqualTo(new Accepted(OLD, 5));
  }
}
