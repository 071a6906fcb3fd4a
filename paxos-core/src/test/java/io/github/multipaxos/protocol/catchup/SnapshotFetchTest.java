package io.github.multipaxos.protocol.catchup;

import static io.github.multipaxos.protocol.Samples.BACKLOG_BYTES;
import static io.github.multipaxos.protocol.Samples.BATCH_BYTES;
import static io.github.multipaxos.protocol.Samples.BOOT;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.TIMING;
import static io.github.multipaxos.protocol.Samples.WINDOW_SLOTS;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.Samples;
import io.github.multipaxos.protocol.step.AbandonsTransfer;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolLimits;
import io.github.multipaxos.protocol.step.StorageTask;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule L9. */
class SnapshotFetchTest {

  private static final long RATE = 100;
  private static final int PART = 80;
  private static final int PAUSE = 8;
  private static final long NOW = 10;
  private static final SnapshotId FIVE = new SnapshotId(5, 250, 17);
  private static final SnapshotId NINE = new SnapshotId(9, 250, 18);

  private final Outbox outbox = new Outbox(NODE_1);
  private final SnapshotFetch fetch = new SnapshotFetch(outbox, slow(), PartialSnapshot.NONE);

  private static ProtocolConfig slow() {
    ProtocolLimits limits =
        new ProtocolLimits(WINDOW_SLOTS, 1 << 16, BATCH_BYTES, BACKLOG_BYTES, RATE);
    return new ProtocolConfig(NODE_1, BOOT, members(3), TIMING, limits, 1);
  }

  private static SnapshotPart part(SnapshotId snapshot, long offset) {
    return new SnapshotPart(snapshot, offset, Bytes.wrap(new byte[PART]));
  }

  private static StorageTask kept(SnapshotPart part) {
    return new StorageTask.StorePart(part.snapshot(), part.offset(), part.part());
  }

  private static Envelope<Message> ask(NodeId from, long slot, long offset) {
    return new Envelope<>(from, new SnapshotRequest(slot, offset));
  }

  private Effects onPart(NodeId from, SnapshotPart part, long tick) {
    fetch.onPart(from, part, 0, tick);
    return outbox.drain();
  }

  private List<Envelope<Message>> pursue(long tick) {
    fetch.requestNextPart(tick);
    return outbox.drain().messages();
  }

  @Test
  void requestsTheNewestSnapshotFirst() {
    fetch.begin(NODE_2, NOW);

    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_2, 0, 0));
    assertThat(fetch.isInProgress()).isTrue();
    assertThat(fetch.snapshot()).isEqualTo(SnapshotId.NONE);
  }

  @Test
  void requestsTheNextPartWhenThePreviousOneIsStored() {
    fetch.begin(NODE_2, NOW);
    outbox.drain();

    Effects came = onPart(NODE_2, part(FIVE, 0), NOW);
    assertThat(came.storageTasks()).containsExactly(kept(part(FIVE, 0)));
    assertThat(came.notices()).containsExactly(new Notice.FetchesSnapshot(NODE_2, FIVE));
    assertThat(came.messages()).isEmpty();
    assertThat(fetch.onStored(FIVE, PART, false, NOW)).isFalse();

    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_2, 5, PART));
    assertThat(fetch.snapshot()).isEqualTo(FIVE);
    assertThat(fetch.bytes()).isEqualTo(PART);
  }

  @Test
  void endsWhenEveryByteIsStored() {
    State.KEEPING.reach(this);

    assertThat(fetch.onStored(FIVE, FIVE.bytes(), false, NOW)).isTrue();

    assertThat(fetch.isInProgress()).isFalse();
    assertThat(fetch.snapshot()).isEqualTo(SnapshotId.NONE);
    assertThat(pursue(NOW + 100)).isEmpty();
  }

  /** Parts that an earlier transfer or an earlier process has stored are not fetched again. */
  @Test
  void continuesWhereAnEarlierTransferEnded() {
    State.KEEPING.reach(this);

    fetch.onStored(FIVE, 200, false, NOW);

    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_2, 5, 200));
  }

  @Test
  void turnsToAnotherSnapshotOfTheSameSlot() {
    SnapshotId twin = new SnapshotId(5, 250, 99);
    SnapshotFetch resumed = new SnapshotFetch(outbox, slow(), new PartialSnapshot(FIVE, PART));
    resumed.begin(NODE_2, NOW);
    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_2, 5, PART));

    resumed.onPart(NODE_2, part(twin, PART), 0, NOW);
    resumed.requestNextPart(NOW);
    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_2, 5, 0));
    resumed.onPart(NODE_2, part(twin, 0), 0, NOW);

    assertThat(outbox.drain().storageTasks()).containsExactly(kept(part(twin, 0)));
  }

  /** A peer answers a request for the end of a snapshot with its first part. */
  @Test
  void finishesASnapshotWhoseLastPartWasStoredBeforeARestart() {
    SnapshotFetch resumed =
        new SnapshotFetch(outbox, slow(), new PartialSnapshot(FIVE, FIVE.bytes()));
    resumed.begin(NODE_2, NOW);
    outbox.drain();

    resumed.onPart(NODE_2, part(FIVE, 0), 0, NOW);

    assertThat(outbox.drain().storageTasks()).containsExactly(kept(part(FIVE, 0)));
  }

  /** The states of a transfer. */
  private enum State {
    IDLE,
    ASKED,
    KEEPING,
    ASKED_ON;

    void reach(SnapshotFetchTest test) {
      if (this != IDLE) {
        test.fetch.begin(NODE_2, NOW);
      }
      if (this == KEEPING || this == ASKED_ON) {
        test.onPart(NODE_2, part(FIVE, 0), NOW);
      }
      if (this == ASKED_ON) {
        test.fetch.onStored(FIVE, PART, false, NOW);
      }
      test.outbox.drain();
    }

    /** Returns whether the part is the requested one, or begins another snapshot. */
    boolean takes(NodeId from, SnapshotPart part) {
      boolean isWanted =
          switch (this) {
            case IDLE, KEEPING -> false;
            case ASKED -> part.offset() == 0;
            case ASKED_ON -> part.offset() == (part.snapshot().equals(FIVE) ? PART : 0);
          };
      return from.equals(NODE_2) && isWanted;
    }
  }

  /** Late parts, duplicates, parts of other snapshots and parts from other peers are ignored. */
  @ParameterizedTest
  @EnumSource
  void takesExactlyThePartThatComesNext(State state) {
    for (NodeId from : List.of(NODE_2, NODE_3)) {
      for (SnapshotId snapshot : List.of(FIVE, NINE)) {
        for (long offset : List.of(0L, (long) PART, 2L * PART)) {
          SnapshotFetchTest test = new SnapshotFetchTest();
          state.reach(test);
          SnapshotPart part = part(snapshot, offset);

          List<StorageTask> tasks = test.onPart(from, part, NOW).storageTasks();

          assertThat(tasks)
              .as("from %s: %s", from, part)
              .isEqualTo(state.takes(from, part) ? List.of(kept(part)) : List.of());
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void endsWithASnapshotThatContainsNothingNew(State state) {
    for (SnapshotId old : List.of(FIVE, SnapshotId.NONE)) {
      SnapshotFetchTest test = new SnapshotFetchTest();
      state.reach(test);

      test.fetch.onPart(NODE_2, new SnapshotPart(old, 0, Bytes.EMPTY), 5, NOW);

      assertThat(test.outbox.drain().storageTasks()).isEmpty();
      assertThat(test.fetch.isInProgress()).isEqualTo(state == State.KEEPING);
    }
  }

  @ParameterizedTest
  @EnumSource
  void ignoresStoredPartsOfOtherSnapshots(State state) {
    for (SnapshotId snapshot : List.of(FIVE, NINE)) {
      SnapshotFetchTest test = new SnapshotFetchTest();
      state.reach(test);

      boolean isWhole = test.fetch.onStored(snapshot, snapshot.bytes(), false, NOW);

      assertThat(isWhole).isEqualTo(state == State.KEEPING && snapshot.equals(FIVE));
      assertThat(test.outbox.drain().messages()).isEmpty();
    }
  }

  @Test
  void repeatsNoRequestWhileAPartIsBeingStored() {
    State.KEEPING.reach(this);

    assertThat(pursue(NOW + 100L * RETRANSMIT_TICKS)).isEmpty();
    assertThat(fetch.isInProgress()).isTrue();
  }

  @Test
  void switchesToANewerSnapshotOfItsSource() {
    State.ASKED_ON.reach(this);

    Effects came = onPart(NODE_2, part(NINE, 0), NOW);
    assertThat(came.notices()).containsExactly(new Notice.FetchesSnapshot(NODE_2, NINE));
    assertThat(fetch.onStored(FIVE, 2 * PART, false, NOW)).isFalse();
    assertThat(outbox.drain().messages()).isEmpty();
    fetch.onStored(NINE, PART, false, NOW + 2);

    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_2, 9, PART));
    assertThat(fetch.snapshot()).isEqualTo(NINE);
  }

  @Test
  void continuesWithASnapshotThatAnEarlierProcessHasBegun() {
    SnapshotFetch restarted = new SnapshotFetch(outbox, slow(), new PartialSnapshot(FIVE, 160));

    restarted.begin(NODE_3, NOW);
    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_3, 5, 160));
    restarted.onPart(NODE_3, part(FIVE, 160), 0, NOW);

    Effects effects = outbox.drain();
    assertThat(effects.storageTasks()).containsExactly(kept(part(FIVE, 160)));
    assertThat(effects.notices()).containsExactly(new Notice.FetchesSnapshot(NODE_3, FIVE));
  }

  @Test
  void asksTheNextPeerForTheRestWhenItsSourceDoesNotAnswer() {
    State.ASKED_ON.reach(this);
    long tick = NOW;
    while (fetch.isInProgress()) {
      fetch.requestNextPart(++tick);
    }
    assertThat(outbox.drain().notices()).containsExactly(new AbandonsTransfer(NODE_2, FIVE, PART));

    fetch.begin(NODE_3, tick);

    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_3, 5, PART));
  }

  private static final SnapshotId LARGE = new SnapshotId(5, 100_000, 17);

  @Test
  void fetchesAnotherSnapshotOnceEveryPeerLacksTheRest() {
    SnapshotFetch restarted = new SnapshotFetch(outbox, slow(), new PartialSnapshot(LARGE, 50_000));
    restarted.begin(NODE_2, NOW);
    restarted.onPart(NODE_2, part(NINE, 0), 0, NOW);
    assertThat(outbox.drain().storageTasks()).isEmpty();
    assertThat(restarted.isInProgress()).isFalse();

    restarted.begin(NODE_3, NOW);
    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_3, 5, 50_000));
    restarted.onPart(NODE_3, part(NINE, 0), 0, NOW);

    assertThat(outbox.drain().storageTasks()).containsExactly(kept(part(NINE, 0)));
  }

  /** Node 3 was removed, and is not expected to answer. */
  @Test
  void waitsForNoRemovedMemberToHaveTheRest() {
    SnapshotFetch restarted = new SnapshotFetch(outbox, slow(), new PartialSnapshot(LARGE, 50_000));
    restarted.begin(Samples.members(2));

    restarted.begin(NODE_2, NOW);
    restarted.onPart(NODE_2, part(NINE, 0), 0, NOW);

    assertThat(outbox.drain().storageTasks()).containsExactly(kept(part(NINE, 0)));
  }

  /** Node 3 does not answer. Fetching the stored bytes again would take 500 ticks. */
  @Test
  void waitsForTheRestNoLongerThanFetchingItsBeginningAgainWouldTake() {
    SnapshotFetch restarted = new SnapshotFetch(outbox, slow(), new PartialSnapshot(LARGE, 50_000));

    restarted.begin(NODE_2, 499);
    restarted.onPart(NODE_2, part(NINE, 0), 0, 499);
    assertThat(outbox.drain().storageTasks()).isEmpty();
    restarted.begin(NODE_2, 500);
    restarted.onPart(NODE_2, part(NINE, 0), 0, 500);

    assertThat(outbox.drain().storageTasks()).containsExactly(kept(part(NINE, 0)));
  }

  @Test
  void forgetsASnapshotThatItNeedsNoLonger() {
    SnapshotFetch restarted = new SnapshotFetch(outbox, slow(), new PartialSnapshot(LARGE, 50_000));
    restarted.begin(NODE_2, NOW);

    restarted.onPart(NODE_2, part(NINE, 0), 5, NOW);

    assertThat(outbox.drain().storageTasks()).containsExactly(kept(part(NINE, 0)));
  }

  @Test
  void startsNoSecondTransfer() {
    State.ASKED_ON.reach(this);

    fetch.begin(NODE_3, NOW);

    assertThat(outbox.drain().messages()).isEmpty();
    assertThat(pursue(NOW + RETRANSMIT_TICKS)).containsExactly(ask(NODE_2, 5, PART));
  }

  @Test
  void waitsForTheNextTickOnceItsBudgetIsSpent() {
    State.ASKED_ON.reach(this); // 20 bytes are left of this tick's hundred

    onPart(NODE_2, part(FIVE, PART), NOW);
    fetch.onStored(FIVE, 2 * PART, false, NOW);
    assertThat(outbox.drain().messages()).isEmpty();
    assertThat(pursue(NOW)).isEmpty();

    assertThat(pursue(NOW + 1)).containsExactly(ask(NODE_2, 5, 2 * PART));
  }

  @Test
  void fetchesNoFasterThanItMay() {
    SnapshotId large = new SnapshotId(9, 1 << 20, 1);
    fetch.begin(NODE_2, NOW);
    long bytes = 0;
    int ticks = 50;
    int asked = 0;

    for (long tick = NOW; tick < NOW + ticks; tick++) {
      for (asked += pursue(tick).size(); asked > 0; asked += pursue(tick).size() - 1) {
        onPart(NODE_2, part(large, bytes), tick);
        bytes += PART;
        fetch.onStored(large, bytes, false, tick);
      }
    }

    assertThat(bytes).isBetween((ticks - 1) * RATE, ticks * RATE + PART);
  }

  @Test
  void doesNotAccumulateBudget() {
    fetch.begin(NODE_2, 1_000_000);
    outbox.drain();
    SnapshotId large = new SnapshotId(9, 1 << 20, 1);

    onPart(NODE_2, part(large, 0), 1_000_000);
    fetch.onStored(large, PART, false, 1_000_000);
    assertThat(outbox.drain().messages()).hasSize(1);
    onPart(NODE_2, part(large, PART), 1_000_000);
    fetch.onStored(large, 2 * PART, false, 1_000_000);

    assertThat(outbox.drain().messages()).isEmpty();
  }

  @Test
  void repeatsAnUnansweredRequestLessAndLessOftenAndGivesUpInTheEnd() {
    State.ASKED_ON.reach(this);
    List<Long> repeats = new ArrayList<>();
    long tick = NOW;

    while (fetch.isInProgress()) {
      if (pursue(++tick).contains(ask(NODE_2, 5, PART))) {
        repeats.add((tick - NOW) / RETRANSMIT_TICKS);
      }
    }

    assertThat(repeats).containsExactly(1L, 3L, 7L);
    assertThat(tick).isEqualTo(NOW + 11L * RETRANSMIT_TICKS);
  }

  @Test
  void leavesASilentSourceSoonButAllowsTheNextForASlowLine() {
    assertThat(timeoutsUntilItLeaves(NODE_2)).isEqualTo(1);
    assertThat(timeoutsUntilItLeaves(NODE_3)).isEqualTo(4);
    State.KEEPING.reach(this);
    fetch.onStored(FIVE, FIVE.bytes(), false, NOW);

    assertThat(timeoutsUntilItLeaves(NODE_2)).isEqualTo(1);
  }

  @Test
  void waitsTheFullTimeForItsOnlyPeer() {
    fetch.begin(members(2));

    assertThat(timeoutsUntilItLeaves(NODE_2)).isEqualTo(4);
  }

  private long timeoutsUntilItLeaves(NodeId silent) {
    fetch.begin(silent, NOW);
    long tick = NOW;
    while (fetch.isInProgress()) {
      fetch.requestNextPart(++tick);
    }
    return (tick - NOW) / (4 * RETRANSMIT_TICKS);
  }

  @Test
  void resetsItsRetriesAfterEachPart() {
    fetch.begin(members(2));
    State.ASKED.reach(this);
    long tick = NOW;
    for (int i = 0; i < 3; i++) {
      tick += 4 * RETRANSMIT_TICKS;
      assertThat(pursue(tick)).hasSize(1);
    }
    onPart(NODE_2, part(FIVE, 0), tick);
    fetch.onStored(FIVE, PART, false, tick);
    outbox.drain();

    for (int i = 0; i < 3; i++) {
      tick += 4 * RETRANSMIT_TICKS;
      assertThat(pursue(tick)).containsExactly(ask(NODE_2, 5, PART));
    }
    assertThat(fetch.isInProgress()).isTrue();
  }

  @Test
  void storesAnEarlyPartWhenThoseBeforeItHaveArrived() {
    State.ASKED_ON.reach(this);

    assertThat(onPart(NODE_2, part(FIVE, 2 * PART), NOW).storageTasks()).isEmpty();
    assertThat(onPart(NODE_2, part(FIVE, PART), NOW).storageTasks())
        .containsExactly(kept(part(FIVE, PART)), kept(part(FIVE, 2 * PART)));
  }

  /** The disk is full, or the checksum of the complete snapshot is wrong. */
  @Test
  void pausesAfterAFailedWrite() {
    State.KEEPING.reach(this);

    assertThat(fetch.onStored(FIVE, 0, true, NOW)).isFalse();
    assertThat(outbox.drain().notices()).containsExactly(new Notice.LosesSnapshot(NODE_2, FIVE));
    assertThat(fetch.isInProgress()).isFalse();
    long again = NOW + (long) PAUSE * RETRANSMIT_TICKS;
    fetch.begin(NODE_3, again - 1);
    assertThat(fetch.isInProgress()).isFalse();

    fetch.begin(NODE_3, again);

    assertThat(outbox.drain().messages()).containsExactly(ask(NODE_3, 0, 0));
  }
}
