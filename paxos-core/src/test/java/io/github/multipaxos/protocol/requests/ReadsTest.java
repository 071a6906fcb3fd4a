package io.github.multipaxos.protocol.requests;

import static io.github.multipaxos.protocol.Samples.BOOT;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadsTest {

  private static final Ballot LEADER = ballot(3, 2);

  private final Outbox outbox = new Outbox(NODE_1);
  private final Reads reads = new Reads(outbox, config(1, 3), false);

  private List<Envelope<Message>> ask(Ballot leader, long tick) {
    reads.requestReadIndex(leader, tick);
    return outbox.drain().messages();
  }

  private List<Long> release(long chosenThrough) {
    reads.release(chosenThrough);
    return outbox.drain().reads();
  }

  private static Envelope<Message> asked(NodeId leader, long ask) {
    return new Envelope<>(leader, new ReadIndexRequest(BOOT, ask));
  }

  @Test
  void sendsOneRequestForAllWaitingReads() {
    reads.onReadRequested(1, 100);
    reads.onReadRequested(2, 100);

    assertThat(ask(LEADER, 0)).containsExactly(asked(NODE_2, 1));
    assertThat(ask(LEADER, 0)).isEmpty();
  }

  @Test
  void sendsNoRequestWithoutALeader() {
    reads.onReadRequested(1, 100);

    assertThat(ask(Ballot.NONE, 0)).isEmpty();
    assertThat(ask(LEADER, 0)).containsExactly(asked(NODE_2, 1));
  }

  /** Rule R3. */
  @Test
  void runsReadsWhenTheirIndexIsReached() {
    reads.onReadRequested(1, 100);
    ask(LEADER, 0);

    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 1, 5));

    assertThat(release(4)).isEmpty();
    assertThat(release(5)).containsExactly(1L);
    assertThat(release(6)).isEmpty();
  }

  @Test
  void usesAnIndexForAllReadsBeforeItsRequest() {
    reads.onReadRequested(1, 100);
    ask(LEADER, 0);
    reads.onReadRequested(2, 100);
    ask(LEADER, 0);
    reads.onReadRequested(3, 100);
    ask(LEADER, 0);

    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 2, 5));

    assertThat(release(5)).containsExactly(1L, 2L);
    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 3, 5));
    assertThat(release(5)).containsExactly(3L);
  }

  /** Rule R2: an answer to an earlier request was confirmed before this read arrived. */
  @Test
  void ignoresAnswersToEarlierRequestsAndBoots() {
    reads.onReadRequested(1, 100);
    ask(LEADER, 0);
    reads.onReadRequested(2, 100);
    ask(LEADER, 0);

    reads.onReadIndexResponse(new ReadIndexResponse(BOOT - 1, 2, 0));
    assertThat(release(9)).isEmpty();
    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 1, 0));

    assertThat(release(9)).containsExactly(1L);
  }

  @Test
  void doesNotUseAnIndexForALaterRead() {
    reads.onReadRequested(1, 100);
    ask(LEADER, 0);
    reads.onReadRequested(2, 100);

    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 9, 0));

    assertThat(release(9)).containsExactly(1L);
  }

  @Test
  void repeatsItsRequestAndTakesTheAnswerToEither() {
    reads.onReadRequested(1, 100);
    ask(LEADER, 0);
    assertThat(ask(LEADER, RETRANSMIT_TICKS - 1)).isEmpty();
    assertThat(ask(LEADER, RETRANSMIT_TICKS)).containsExactly(asked(NODE_2, 2));

    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 1, 5));

    assertThat(release(5)).containsExactly(1L);
    assertThat(ask(LEADER, 10L * RETRANSMIT_TICKS)).isEmpty();
  }

  @Test
  void asksTheNextLeaderAtOnce() {
    reads.onReadRequested(1, 100);
    ask(LEADER, 0);

    assertThat(ask(ballot(4, 3), 1)).containsExactly(asked(NODE_3, 2));
  }

  /** Rule C5, in every state of the read. */
  @Test
  void failsReadsWhoseDeadlineHasPassed() {
    reads.onReadRequested(1, 10);
    reads.onReadRequested(2, 12);
    ask(LEADER, 0);
    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 1, 5));
    reads.onReadRequested(3, 11);
    ask(LEADER, 0);
    reads.onReadRequested(4, 10);

    reads.expire(9);
    assertThat(outbox.drain().failedReads()).isEmpty();
    reads.expire(10);
    assertThat(outbox.drain().failedReads()).containsExactlyInAnyOrder(1L, 4L);
    reads.expire(11);
    assertThat(outbox.drain().failedReads()).containsExactly(3L);

    assertThat(release(5)).containsExactly(2L);
    reads.expire(1000);
    assertThat(outbox.drain().failedReads()).isEmpty();
  }

  @Test
  void failsEverythingOnClosing() {
    reads.onReadRequested(1, 10);
    ask(LEADER, 0);
    reads.onReadIndexResponse(new ReadIndexResponse(BOOT, 1, 5));
    reads.onReadRequested(2, Long.MAX_VALUE);
    ask(LEADER, 0);
    reads.onReadRequested(3, Long.MAX_VALUE);

    reads.close();

    assertThat(outbox.drain().failedReads()).containsExactlyInAnyOrder(1L, 2L, 3L);
    assertThat(release(9)).isEmpty();
  }
}
