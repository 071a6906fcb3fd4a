package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the download of snapshots with {@link io.github.multipaxos.spi.SnapshotStore#assemble}.
 * Part of {@link SnapshotStoreConformance}.
 */
interface SnapshotAssemblyConformance extends LogFixture {

  /** "The number of bytes … equals the length of the snapshot only when … complete." */
  @Test
  default void listsADownloadedSnapshotOnceItIsComplete() throws Exception {
    byte[] content = SampleSnapshots.content(1000, 1);
    SnapshotId snapshot = SampleSnapshots.idOf(5, content);
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();

      assertEquals(
          400,
          SampleSnapshots.offer(store, snapshot, content, 0, 400),
          "assemble must return the number of bytes stored so far");
      assertEquals(
          800,
          SampleSnapshots.offer(store, snapshot, content, 400, 400),
          "assemble must return the number of bytes stored so far");
      assertEquals(List.of(), store.list(), "an incomplete snapshot must not be listed");
      assertEquals(
          1000,
          SampleSnapshots.offer(store, snapshot, content, 800, 400),
          "assemble must return the length of the snapshot once it is complete");

      assertEquals(List.of(snapshot), store.list(), "a complete snapshot must be listed");
      assertArrayEquals(
          content,
          SampleSnapshots.read(store, snapshot),
          "a complete snapshot must contain the bytes of its parts");
      assertEquals(
          1000,
          SampleSnapshots.offer(store, snapshot, content, 0, 400),
          "assemble must return the length of a snapshot that is already complete");
    }
  }

  /** "A part is ignored unless its offset equals the number of bytes stored so far." */
  @Test
  default void ignoresPartsThatDoNotContinueTheDownload() throws Exception {
    byte[] content = SampleSnapshots.content(1000, 1);
    SnapshotId snapshot = SampleSnapshots.idOf(5, content);
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();

      assertEquals(
          0,
          SampleSnapshots.offer(store, snapshot, content, 400, 400),
          "a part that does not continue the stored bytes must be ignored");
      assertEquals(
          400,
          SampleSnapshots.offer(store, snapshot, content, 0, 400),
          "assemble must return the number of bytes stored so far");
      assertEquals(
          400,
          SampleSnapshots.offer(store, snapshot, content, 0, 400),
          "a repeated part must be ignored");
      assertEquals(
          400,
          SampleSnapshots.offer(store, snapshot, content, 200, 400),
          "an overlapping part must be ignored");
      assertEquals(
          400,
          SampleSnapshots.offer(store, snapshot, content, 800, 400),
          "a part that does not continue the stored bytes must be ignored");
      assertEquals(
          400, store.assemble(snapshot, 400, Bytes.EMPTY), "an empty part must change nothing");
      assertEquals(
          1000,
          SampleSnapshots.offer(store, snapshot, content, 400, 600),
          "the next part must still be accepted after others were ignored");

      assertArrayEquals(
          content,
          SampleSnapshots.read(store, snapshot),
          "the snapshot must not contain bytes of ignored parts");
    }
  }

  /** "When a part of a different snapshot arrives, the store discards that download." */
  @Test
  default void neverMixesPartsOfDifferentSnapshots() throws Exception {
    byte[] content = SampleSnapshots.content(1000, 1);
    SnapshotId snapshot = SampleSnapshots.idOf(5, content);
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();
      for (long slot = 5; slot <= 6; slot++) {
        byte[] other = SampleSnapshots.content(900, 2);
        SnapshotId another = SampleSnapshots.idOf(slot, other);

        assertEquals(
            400,
            SampleSnapshots.offer(store, snapshot, content, 0, 400),
            "assemble must return the number of bytes stored so far");
        assertEquals(
            0,
            SampleSnapshots.offer(store, another, other, 400, 400),
            "a part of a different snapshot must start a new download");
        assertEquals(
            300,
            SampleSnapshots.offer(store, another, other, 0, 300),
            "assemble must return the number of bytes stored so far");
        assertEquals(
            0,
            SampleSnapshots.offer(store, snapshot, content, 400, 400),
            "the earlier download must have been discarded");
      }

      assertEquals(
          1000,
          SampleSnapshots.offer(store, snapshot, content, 0, 1000),
          "assemble must return the length of the snapshot once it is complete");
      assertArrayEquals(
          content,
          SampleSnapshots.read(store, snapshot),
          "a snapshot must not contain parts of another one");
    }
  }

  /** "0 if the complete snapshot had a wrong checksum." */
  @Test
  default void discardsADownloadWithAWrongChecksum() throws Exception {
    byte[] content = SampleSnapshots.content(1000, 1);
    SnapshotId snapshot = SampleSnapshots.idOf(5, content);
    byte[] damaged = content.clone();
    damaged[300] ^= 1;
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();

      assertEquals(
          400,
          SampleSnapshots.offer(store, snapshot, damaged, 0, 400),
          "assemble must return the number of bytes stored so far");
      assertEquals(
          0,
          SampleSnapshots.offer(store, snapshot, content, 400, 600),
          "assemble must return 0 if the checksum of the complete snapshot is wrong");
      assertEquals(List.of(), store.list(), "a snapshot with a wrong checksum must not be listed");

      assertEquals(
          400,
          SampleSnapshots.offer(store, snapshot, content, 0, 400),
          "the download must start again after a wrong checksum");
      assertEquals(
          1000,
          SampleSnapshots.offer(store, snapshot, content, 400, 600),
          "assemble must return the length of the snapshot once it is complete");
      assertArrayEquals(
          content,
          SampleSnapshots.read(store, snapshot),
          "a snapshot must not contain bytes of a discarded download");
    }
  }

  /** "How much of the incomplete download is stored; NONE if there is none." */
  @Test
  default void tellsHowMuchOfADownloadIsStored() throws Exception {
    byte[] content = SampleSnapshots.content(1000, 1);
    SnapshotId snapshot = SampleSnapshots.idOf(5, content);
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();

      assertEquals(
          PartialSnapshot.NONE,
          store.incompleteDownload(),
          "incompleteDownload must return NONE before the first part");
      SampleSnapshots.offer(store, snapshot, content, 0, 400);
      assertEquals(
          new PartialSnapshot(snapshot, 400),
          store.incompleteDownload(),
          "incompleteDownload must return the snapshot and the number of bytes stored so far");
      SampleSnapshots.offer(store, snapshot, content, 400, 600);
      assertEquals(
          PartialSnapshot.NONE,
          store.incompleteDownload(),
          "incompleteDownload must return NONE when the download is complete");
    }
  }

  /** "An incomplete download survives a restart of the process." */
  @Test
  default void continuesADownloadAfterARestart() throws Exception {
    LogStorage storage = newStorage();
    byte[] content = SampleSnapshots.content(100_000, 1);
    SnapshotId snapshot = SampleSnapshots.idOf(5, content);
    try (LogProbe log = LogProbe.open(this, storage)) {
      SampleSnapshots.offer(log.snapshots(), snapshot, content, 0, 60_000);
      assertContinues(storage.afterKill(), snapshot, content);
    }
    assertContinues(storage, snapshot, content);
  }

  private void assertContinues(LogStorage storage, SnapshotId snapshot, byte[] content)
      throws Exception {
    try (LogProbe log = LogProbe.open(this, storage)) {
      SnapshotStore store = log.snapshots();
      assertEquals(List.of(), store.list(), "an incomplete snapshot must not be listed");
      assertEquals(
          new PartialSnapshot(snapshot, 60_000),
          store.incompleteDownload(),
          "incompleteDownload must return the download of an earlier process");
      assertEquals(
          60_000,
          SampleSnapshots.offer(store, snapshot, content, 0, 100),
          "an incomplete download must survive a restart of the process");
      assertEquals(
          100_000,
          SampleSnapshots.offer(store, snapshot, content, 60_000, 40_000),
          "a download must continue after a restart of the process");
      assertArrayEquals(
          content,
          SampleSnapshots.read(store, snapshot),
          "a snapshot downloaded by two processes must contain the bytes of its parts");
    }
  }

  /** "Equals the length of the snapshot only when the snapshot is complete, verified, …." */
  @Test
  default void keepsADownloadedSnapshotAfterAPowerCut() throws Exception {
    LogStorage storage = newStorage();
    StorageFaults faults = faultsOf(storage);
    byte[] content = SampleSnapshots.content(100_000, 1);
    SnapshotId snapshot = SampleSnapshots.idOf(5, content);
    try (LogProbe log = LogProbe.open(this, storage)) {
      SampleSnapshots.offer(log.snapshots(), snapshot, content, 0, 60_000);
      SampleSnapshots.offer(log.snapshots(), snapshot, content, 60_000, 60_000);

      try (LogProbe next = LogProbe.open(this, faults.afterPowerCut())) {
        assertEquals(
            List.of(snapshot),
            next.snapshots().list(),
            "a downloaded snapshot must be durable when assemble returns its length");
        assertArrayEquals(
            content,
            SampleSnapshots.read(next.snapshots(), snapshot),
            "the contents of a downloaded snapshot must survive a power cut");
      }
    }
  }
}
