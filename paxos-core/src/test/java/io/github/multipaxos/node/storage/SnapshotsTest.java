package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.DeafTransport;
import io.github.multipaxos.node.ListedSnapshots;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.observe.FlightRecording;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.AppliedCommands;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.CheckpointTest;
import io.github.multipaxos.node.state.Pages;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.skip.Skips;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Tests taking, storing, restoring and sending snapshots. */
class SnapshotsTest {

  private static final NodeId PEER = NodeId.of(2);
  private static final int PART_BYTES = 4;

  private final ListedSnapshots store = new ListedSnapshots();
  private final DeafTransport transport = new DeafTransport();
  private final Deque<Runnable> writes = new ArrayDeque<>();
  private final List<Event> events = new ArrayList<>();
  private final HandClock clock = new HandClock();
  private final Snapshots snapshots =
      new Snapshots(
          store,
          transport,
          new FlightRecording(new Pages().settings("1=a:1")),
          PART_BYTES,
          new Ticks(Duration.ofMillis(10), clock),
          Runnable::run,
          writes::add,
          events::add);
  private final Pages pages = new Pages();
  private final ReplicatedState<String, String> state = Pages.stateOf(pages.settings("1=a:1"));
  private final Map<Long, Long> storedBytes = new HashMap<>(); // by the first slot asked for
  private final SnapshotSchedule schedule =
      new SnapshotSchedule(
          100, (first, through) -> storedBytes.getOrDefault(first, 0L), () -> 0, () -> 0, 0);

  /** A clock that moves only when the test says so. */
  private static final class HandClock implements TimeSource {
    private long nanos;

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return 0;
    }
  }

  private void applyThrough(long slot) {
    try {
      while (state.slot() < slot) {
        state.apply(state.slot() + 1, Decree.Noop.INSTANCE, new CheckpointTest.NoClients());
      }
    } catch (StateMachineFailure e) {
      throw new AssertionError(e);
    }
  }

  /** Takes a complete snapshot of that slot. */
  private void take(long slot) {
    applyThrough(slot);
    CompletableFuture<Long> asked = schedule.request();
    schedule.begin(state, snapshots);
    writes.remove().run();
    assertThat(asked).isCompletedWithValue(slot);
  }

  private List<SnapshotPart> given() {
    return transport.sent().stream().map(Envelope::message).map(SnapshotPart.class::cast).toList();
  }

  private void giveToPeer(long slot, long offset) {
    snapshots.perform(new StorageTask.SendPart(PEER, slot, offset));
  }

  // When snapshots are taken

  @Test
  void isDueWhenEnoughHasBeenAppliedOrOnRequest() {
    assertThat(schedule.isDue()).isFalse();
    schedule.onApplied(1, 99);
    assertThat(schedule.isDue()).isFalse();
    schedule.onApplied(2, 1);
    assertThat(schedule.isDue()).isTrue();

    schedule.onInstalled(2);
    assertThat(schedule.isDue()).isFalse();
    schedule.request();

    assertThat(schedule.isDue()).isTrue();
  }

  /** The log keeps everything since the last snapshot that was written. */
  @Test
  void isDueAgainAfterAQuarterOfTheLimitIfTheLastOneFailed() {
    schedule.onApplied(1, 100);
    store.fill(true);
    schedule.begin(state, snapshots);
    writes.remove().run();

    schedule.onApplied(2, 24);
    assertThat(schedule.isDue()).isFalse();
    schedule.onApplied(3, 1);
    assertThat(schedule.isDue()).isTrue();

    store.fill(false);
    schedule.begin(state, snapshots);
    writes.remove().run();
    schedule.onApplied(4, 99);
    assertThat(schedule.isDue()).isFalse();
    schedule.onApplied(5, 1);
    assertThat(schedule.isDue()).isTrue();
  }

  /** A single write of a few bytes takes a block or more of the disk. */
  @Test
  void isDueWhenTheDecreesSinceTheLastTakeEnoughDiskSpace() {
    storedBytes.put(1L, 99L);
    applySmallSlots(1, 16);
    assertThat(schedule.isDue()).isFalse();
    storedBytes.put(1L, 100L);
    applySmallSlots(17, 32);
    assertThat(schedule.isDue()).isTrue();

    applyThrough(32);
    schedule.begin(state, snapshots);
    writes.remove().run();
    storedBytes.put(33L, 99L);
    applySmallSlots(33, 48);
    assertThat(schedule.isDue()).isFalse();
    storedBytes.put(33L, 100L);
    applySmallSlots(49, 64);

    assertThat(schedule.isDue()).isTrue();
  }

  private void applySmallSlots(long first, long through) {
    for (long slot = first; slot <= through; slot++) {
      schedule.onApplied(slot, 0);
    }
  }

  @Test
  void isNeverDueByItselfIfDisabled() {
    SnapshotSchedule never =
        new SnapshotSchedule(0, (first, through) -> Long.MAX_VALUE, () -> 0, () -> 0, 0);

    never.onApplied(16, Long.MAX_VALUE);

    assertThat(never.isDue()).isFalse();
  }

  @Test
  void writesOneAtATimeAndCountsFromItsBeginning() {
    applyThrough(3);
    schedule.onApplied(3, 100);
    schedule.begin(state, snapshots);
    schedule.onApplied(4, 100);
    CompletableFuture<Long> asked = schedule.request();
    assertThat(schedule.isDue()).isFalse();

    writes.remove().run();
    assertThat(schedule.isDue()).isTrue();
    assertThat(asked).isNotDone();
    applyThrough(5);
    schedule.begin(state, snapshots);
    writes.remove().run();

    assertThat(asked).isCompletedWithValue(5L);
    assertThat(schedule.isDue()).isFalse();
  }

  @Test
  void isSharedByAllRequestsBeforeItBegins() {
    applyThrough(3);
    CompletableFuture<Long> first = schedule.request();
    CompletableFuture<Long> second = schedule.request();
    first.cancel(false); // does not affect the other one

    schedule.begin(state, snapshots);
    CompletableFuture<Long> third = schedule.request();
    writes.remove().run();

    assertThat(second).isCompletedWithValue(3L);
    assertThat(third).isNotDone();
    schedule.close(new RejectedException(ErrorCodes.STOPPED, "closed"));
    assertThat(third).isCompletedExceptionally();
  }

  // Which snapshots are kept

  @Test
  void keepsTwoAndTheLogAboveTheOlderOne() {
    take(3);
    assertThat(events).containsExactly(new Event.SnapshotTaken(3, 0));
    take(5);
    take(9);

    assertThat(store.slots()).containsExactly(9L, 5L);
    assertThat(events)
        .containsExactly(
            new Event.SnapshotTaken(3, 0),
            new Event.SnapshotTaken(5, 3),
            new Event.SnapshotTaken(9, 5));
    assertThat(snapshots.newest().slot()).isEqualTo(9);
  }

  @Test
  void keepsOneThatAPeerIsFetchingAndTheLogAboveIt() {
    take(3);
    take(5);
    giveToPeer(3, 0);

    take(9);
    assertThat(store.slots()).containsExactly(9L, 5L, 3L);
    assertThat(events).endsWith(new Event.SnapshotTaken(9, 3));
    clock.nanos += 11_000_000_000L;
    take(12);

    assertThat(store.slots()).containsExactly(12L, 9L);
    assertThat(events).endsWith(new Event.SnapshotTaken(12, 9));
  }

  /** A peer that has fetched for twenty seconds may take as long to restart. */
  @Test
  void keepsASnapshotLongerForAPeerThatHasFetchedMuchOfIt() {
    take(3);
    take(5);
    giveToPeer(3, 0);
    clock.nanos += 20_000_000_000L;
    giveToPeer(3, 2);

    clock.nanos += 19_000_000_000L;
    take(9);
    assertThat(store.slots()).containsExactly(9L, 5L, 3L);
    clock.nanos += 1_000_000_000L;
    take(12);

    assertThat(store.slots()).containsExactly(12L, 9L);
  }

  /** After a restart, it does not know what its peers were fetching. */
  @Test
  void keepsTheOldestForAWhileAfterARestart() throws Exception {
    take(3);
    take(5);
    snapshots.resumeTransfers();

    take(9);
    assertThat(store.slots()).containsExactly(9L, 5L, 3L);
    clock.nanos += 10_000_000_000L;
    take(12);

    assertThat(store.slots()).containsExactly(12L, 9L);
  }

  @Test
  void keepsASnapshotThatOnePeerIsFetchingWhileAnotherRequestsANewerOne() {
    take(10);
    take(20);
    giveToPeer(10, 0);
    snapshots.perform(new StorageTask.SendPart(NodeId.of(3), 20, 0));

    take(30);

    assertThat(store.list()).extracting(SnapshotId::slot).containsExactly(30L, 20L, 10L);
  }

  @Test
  void continuesWithoutASnapshotWhenTheDiskIsFull() {
    applyThrough(3);
    store.fill(true);
    CompletableFuture<Long> asked = schedule.request();
    schedule.begin(state, snapshots);
    writes.remove().run();

    assertThatThrownBy(asked::join)
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("slot 3")
        .hasMessageContaining("no space left");
    assertThat(events).isEmpty();
    store.fill(false);
    take(4);
    assertThat(store.slots()).containsExactly(4L);
  }

  /** A snapshot that takes long to write may be complete after a fetched one. */
  @Test
  void reportsTheNewestInAnyOrderOfCompletion() throws Exception {
    take(3);
    Checkpoint further =
        new Checkpoint(
            ClusterConfiguration.first(List.of(NodeId.of(1))),
            9,
            0,
            0,
            new PrefixHashes(),
            new AppliedResults.Mark(0, true, 0),
            new AppliedCommands(),
            Skips.NONE,
            MemberNames.NONE,
            pages.snapshot());
    applyThrough(5);
    schedule.begin(state, snapshots);
    store.put(9, CheckpointTest.written(further));
    snapshots.restoreNewest(Pages.stateOf(pages.settings("1=a:1")));

    writes.remove().run();

    assertThat(snapshots.newest().slot()).isEqualTo(9);
  }

  // Which snapshots are restored

  @Test
  void restoresTheNewestThatIsIntactAndRemovesDamagedOnes() throws Exception {
    take(3);
    take(5);
    store.damage(5);
    ReplicatedState<String, String> fresh = Pages.stateOf(pages.settings("1=a:1"));

    snapshots.restoreNewest(fresh);

    assertThat(fresh.slot()).isEqualTo(3);
    assertThat(store.slots()).containsExactly(3L);
    assertThat(snapshots.newest().slot()).isEqualTo(3);
  }

  /** If they were removed, a controller that fails for a minute could cost all snapshots. */
  @Test
  void skipsUnreadableOnesAndNeitherRemovesNorCountsThem() throws Exception {
    take(3);
    take(5);
    store.makeUnreadable(5);
    ReplicatedState<String, String> fresh = Pages.stateOf(pages.settings("1=a:1"));

    snapshots.restoreNewest(fresh);

    assertThat(fresh.slot()).isEqualTo(3);
    assertThat(store.slots()).containsExactly(5L, 3L);
    applyThrough(7);
    take(7);
    assertThat(store.slots()).containsExactly(7L, 5L, 3L);
    assertThat(events).last().isEqualTo(new Event.SnapshotTaken(7, 3));
    giveToPeer(5, 0);
    assertThat(given()).last().extracting(it -> it.snapshot().slot()).isEqualTo(7L);
  }

  @Test
  void keepsAStateThatIsAheadOfTheSnapshot() throws Exception {
    take(3);
    applyThrough(4);

    snapshots.restoreNewest(state);

    assertThat(state.slot()).isEqualTo(4);
  }

  @Test
  void removesSnapshotsOlderThanAFetchedOne() {
    take(3);
    take(5);
    store.put(9, new byte[9]);

    snapshots.removeBefore(9);
    writes.remove().run();

    assertThat(store.slots()).containsExactly(9L);
  }

  // Which parts are sent

  @Test
  void sendsTheNewestIfTheRequestNamesNone() {
    store.put(3, new byte[] {3, 3, 3});
    store.put(5, new byte[] {0, 1, 2, 3, 4, 5});

    giveToPeer(0, 0);
    giveToPeer(5, 4);

    SnapshotId five = new SnapshotId(5, 6, 5);
    assertThat(given())
        .containsExactly(
            new SnapshotPart(five, 0, Bytes.wrap(new byte[] {0, 1, 2, 3})),
            new SnapshotPart(five, 4, Bytes.wrap(new byte[] {4, 5})));
  }

  @Test
  void sendsTheFirstPartOfTheNewestIfTheRequestedOneIsGone() {
    store.put(5, new byte[] {0, 1, 2, 3, 4, 5});
    SnapshotPart beginning =
        new SnapshotPart(new SnapshotId(5, 6, 5), 0, Bytes.wrap(new byte[] {0, 1, 2, 3}));

    giveToPeer(3, 4);
    giveToPeer(5, 6); // the snapshot has no further part

    assertThat(given()).containsExactly(beginning, beginning);
  }

  @Test
  void reportsNoneIfItHasNoneOrCannotReadIt() {
    SnapshotPart none = new SnapshotPart(SnapshotId.NONE, 0, Bytes.EMPTY);
    giveToPeer(0, 0);
    store.put(5, new byte[6]);
    store.damage(5);

    giveToPeer(0, 0);

    assertThat(given()).containsExactly(none, none);
  }

  @Test
  void reportsTheStoredBytesOfAFetchedOneAndFailures() {
    SnapshotId nine = new SnapshotId(9, 6, 9);
    Bytes part = Bytes.wrap(new byte[4]);
    snapshots.perform(new StorageTask.StorePart(nine, 0, part));
    store.fill(true);

    snapshots.perform(new StorageTask.StorePart(nine, 4, part));

    assertThat(events)
        .containsExactly(new Event.PartStored(nine, 4, false), new Event.PartStored(nine, 0, true));
  }

  /** The commit index that a status shows may be older than the state that was restored. */
  @Test
  void reportsAFailedDownloadUntilAWholeSnapshotIsStored() throws Exception {
    take(3);
    SnapshotId three = snapshots.newest();
    Bytes content = store.read(three, 0, (int) three.bytes()).orElseThrow();
    store.fill(true);
    snapshots.perform(new StorageTask.StorePart(three, 0, content));
    store.fill(false);
    assertThat(snapshots.download().failure(0).orElseThrow()).contains("no space left");

    snapshots.perform(new StorageTask.StorePart(three, 0, content));

    assertThat(snapshots.download().failure(0)).isEmpty();
  }

  /** The protocol requests no further part before it knows whether this one was stored. */
  @Test
  void reportsThatAPartIsNotStoredWhateverTheStoreThrows() {
    SnapshotId nine = new SnapshotId(9, 8, 9);
    store.fail(new IllegalStateException("the directory is closed"));

    snapshots.perform(new StorageTask.StorePart(nine, 0, Bytes.wrap(new byte[4])));

    assertThat(events).containsExactly(new Event.PartStored(nine, 0, true));
  }
}
