package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Checks {@link io.github.multipaxos.spi.SnapshotStore#open} and {@link
 * io.github.multipaxos.spi.SnapshotStore#read}. Part of {@link SnapshotStoreConformance}.
 */
interface SnapshotReadingConformance extends LogFixture {

  /** Opening a snapshot returns all its bytes, whatever its size. */
  @Test
  default void readsBackTheBytesThatWereWritten() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();
      for (int bytes : new int[] {1, 511, 65_536, 1_000_000}) {
        byte[] content = SampleSnapshots.content(bytes, bytes);

        SnapshotId snapshot = SampleSnapshots.take(store, bytes, content);

        assertArrayEquals(
            content,
            SampleSnapshots.read(store, snapshot),
            "open must return the bytes that were written");
      }
    }
  }

  /**
   * "Empty if the snapshot … has been removed": a snapshot with another slot, length or checksum is
   * a different one.
   */
  @Test
  default void opensOnlyTheRequestedSnapshot() throws Exception {
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();
      SnapshotId five = SampleSnapshots.take(store, 5, SampleSnapshots.content(10, 1));
      for (SnapshotId other :
          new SnapshotId[] {
            new SnapshotId(4, 10, five.checksum()),
            new SnapshotId(5, 9, five.checksum()),
            new SnapshotId(5, 10, five.checksum() + 1)
          }) {
        assertNull(
            SampleSnapshots.read(store, other),
            "open must return empty for a snapshot that does not exist: " + other);
        assertEquals(
            Optional.empty(),
            store.read(other, 0, 5),
            "read must return empty for a snapshot that does not exist: " + other);
      }
    }
  }

  /** "The bytes from offset on, but at most maxBytes." */
  @Test
  default void readsASnapshotInParts() throws Exception {
    byte[] content = SampleSnapshots.content(100_000, 1);
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();
      SnapshotId snapshot = SampleSnapshots.take(store, 5, content);

      for (int at = 0; at < content.length; at += 30_000) {
        int count = Math.min(30_000, content.length - at);
        Bytes part = Bytes.wrap(content, at, count);
        assertEquals(
            Optional.of(part),
            store.read(snapshot, at, 30_000),
            "read must return the requested bytes from offset " + at);
      }
      assertEquals(
          Optional.of(Bytes.EMPTY),
          store.read(snapshot, content.length, 1),
          "read must return an empty part at the end of the snapshot");
    }
  }

  /** "Called by several threads." */
  @Test
  default void readsPartsWhileAnotherSnapshotIsWritten() throws Exception {
    byte[] content = SampleSnapshots.content(50_000, 1);
    try (LogProbe log = LogProbe.open(this, newStorage())) {
      SnapshotStore store = log.snapshots();
      SnapshotId snapshot = SampleSnapshots.take(store, 5, content);
      CompletableFuture<Void> reading =
          CompletableFuture.runAsync(() -> readOften(store, snapshot, content));
      for (long slot = 6; slot <= 15; slot++) {
        SampleSnapshots.take(store, slot, content);
        store.remove(SampleSnapshots.idOf(slot - 1, slot == 6 ? new byte[0] : content));
      }

      log.await(reading, "the concurrent reads finished");
      assertEquals(
          2,
          store.list().size(),
          "snapshots must be written and removed correctly while another one is read");
    }
  }

  private static void readOften(SnapshotStore store, SnapshotId snapshot, byte[] content) {
    try {
      for (int i = 0; i < 50; i++) {
        int at = i * 900;
        Bytes part = Bytes.wrap(content, at, 900);
        assertEquals(
            Optional.of(part),
            store.read(snapshot, at, 900),
            "read must return the requested bytes while another snapshot is written");
        assertArrayEquals(
            content,
            SampleSnapshots.read(store, snapshot),
            "open must return the bytes that were written");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
