package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks {@link io.github.multipaxos.spi.SnapshotStore#begin}, {@link
 * io.github.multipaxos.spi.SnapshotStore#list} and {@link
 * io.github.multipaxos.spi.SnapshotStore#remove}. Part of {@link SnapshotStoreConformance}.
 */
interface SnapshotTakingConformance extends LogFixture {

  /** "Returns all complete snapshots, newest first." */
  @Test
  default void listsTheNewestSnapshotFirst() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      SnapshotStore store = log.snapshots();
      assertEquals(List.of(), store.list(), "a new store must not list any snapshots");

      SnapshotId five = SampleSnapshots.take(store, 5, SampleSnapshots.content(10, 1));
      SnapshotId seven = SampleSnapshots.take(store, 7, SampleSnapshots.content(20, 2));
      SnapshotId six = SampleSnapshots.take(store, 6, SampleSnapshots.content(30, 3));

      assertEquals(
          List.of(seven, six, five),
          store.list(),
          "list must return the snapshots with the highest slot first");
    }
  }

  /** The id of a snapshot consists of its slot, its length, and the CRC-32C of all its bytes. */
  @Test
  default void identifiesASnapshotByLengthAndChecksum() throws Exception {
    byte[] content = SampleSnapshots.content(100_000, 1);
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();

      SnapshotId snapshot = SampleSnapshots.take(store, 5, content);

      assertEquals(
          SampleSnapshots.idOf(5, content),
          snapshot,
          "finish must return the slot, the length and the CRC-32C of the snapshot");
      assertEquals(List.of(snapshot), store.list(), "list must return the same id as finish");
    }
  }

  /**
   * "The snapshot is listed … as soon as finish returns", and not before. Closing an unfinished
   * draft discards it.
   */
  @Test
  default void listsASnapshotOnlyWhenItIsFinished() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage)) {
      SnapshotStore store = log.snapshots();
      try (SnapshotStore.Draft draft = store.begin(5)) {
        draft.write(SampleSnapshots.content(10, 1), 0, 10);
        assertEquals(
            List.of(), store.list(), "a snapshot must not be listed while it is being written");
      }
      assertEquals(
          List.of(), store.list(), "a draft that was closed without finish must be discarded");
      SampleSnapshots.take(store, 5, SampleSnapshots.content(10, 2));
      assertEquals(
          1,
          store.list().size(),
          "a new draft for the same slot must succeed after the first was discarded");
    }
  }

  /** "If the process dies before that, nothing remains of it." */
  @Test
  default void discardsAnUnfinishedSnapshotAfterAKill() throws Exception {
    LogStorage storage = newStorage();
    try (LogProbe log = LogProbe.open(this, storage);
        SnapshotStore.Draft draft = log.snapshots().begin(5)) {
      draft.write(SampleSnapshots.content(10, 1), 0, 10);

      try (LogProbe next = LogProbe.open(this, storage.afterKill())) {
        assertEquals(
            List.of(),
            next.snapshots().list(),
            "nothing must remain of a draft if the process dies before finish");
        SampleSnapshots.take(next.snapshots(), 5, SampleSnapshots.content(10, 2));
        assertEquals(
            1,
            next.snapshots().list().size(),
            "a new draft for the same slot must succeed after the process died");
      }
    }
  }

  /** "The snapshot is listed, and durable, as soon as finish returns." */
  @Test
  default void keepsASnapshotAfterARestartAndAKill() throws Exception {
    LogStorage storage = newStorage();
    byte[] content = SampleSnapshots.content(100_000, 1);
    SnapshotId snapshot;
    try (LogProbe log = LogProbe.open(this, storage)) {
      snapshot = SampleSnapshots.take(log.snapshots(), 5, content);
      assertKept(storage.afterKill(), snapshot, content);
    }
    assertKept(storage, snapshot, content);
  }

  /** "The snapshot is listed, and durable, as soon as finish returns." */
  @Test
  default void keepsASnapshotAfterAPowerCut() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    byte[] content = SampleSnapshots.content(100_000, 1);
    try (LogProbe log = LogProbe.open(this, storage)) {
      SnapshotId snapshot = SampleSnapshots.take(log.snapshots(), 5, content);
      assertKept(faults.afterPowerCut(), snapshot, content);
    }
  }

  private void assertKept(LogStorage storage, SnapshotId snapshot, byte[] content)
      throws Exception {
    try (LogProbe log = LogProbe.open(this, storage)) {
      assertEquals(
          List.of(snapshot),
          log.snapshots().list(),
          "a snapshot must be durable when finish returns");
      assertArrayEquals(
          content,
          SampleSnapshots.read(log.snapshots(), snapshot),
          "the contents of a snapshot must be durable when finish returns");
    }
  }

  /** "Once finished, the new snapshot replaces an earlier one of the same slot." */
  @Test
  default void replacesASnapshotOfTheSameSlot() throws Exception {
    LogStorage storage = newStorage();
    byte[] later = SampleSnapshots.content(9, 2);
    try (LogProbe log = LogProbe.open(this, storage)) {
      SnapshotStore store = log.snapshots();
      SnapshotId old = SampleSnapshots.take(store, 5, SampleSnapshots.content(10, 1));
      SnapshotId next = SampleSnapshots.take(store, 5, later);

      assertEquals(
          List.of(next),
          store.list(),
          "a new snapshot must replace an earlier one of the same slot");
      assertNull(SampleSnapshots.read(store, old), "a replaced snapshot must not be opened");
      assertArrayEquals(
          later,
          SampleSnapshots.read(store, next),
          "open must return the bytes of the new snapshot");
    }
  }

  /** "Removes a snapshot. Does nothing if the snapshot does not exist." */
  @Test
  default void removesASnapshotIfItExists() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();
      SnapshotId five = SampleSnapshots.take(store, 5, SampleSnapshots.content(10, 1));
      SnapshotId six = SampleSnapshots.take(store, 6, SampleSnapshots.content(10, 2));

      store.remove(new SnapshotId(6, 10, six.checksum() + 1));
      store.remove(new SnapshotId(4, 10, 1));
      assertEquals(
          List.of(six, five),
          store.list(),
          "remove must do nothing if the snapshot does not exist");
      store.remove(six);
      store.remove(six);

      assertEquals(List.of(five), store.list(), "remove must remove only the given snapshot");
      assertNull(SampleSnapshots.read(store, six), "a removed snapshot must not be opened");
    }
  }
}
