package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Creates snapshots, and writes them to and reads them from a store. */
final class SampleSnapshots {

  private SampleSnapshots() {}

  /**
   * Returns content for a snapshot. Contents with different seeds differ from the first byte on.
   */
  static byte[] content(int bytes, int seed) {
    byte[] content = new byte[bytes];
    for (int i = 0; i < bytes; i++) {
      content[i] = (byte) (seed + 31 * i + (i >> 8));
    }
    return content;
  }

  static SnapshotId idOf(long slot, byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    return new SnapshotId(slot, content.length, (int) crc.getValue());
  }

  /** Writes a snapshot in pieces of different sizes. */
  static SnapshotId take(SnapshotStore store, long slot, byte[] content) throws IOException {
    try (SnapshotStore.Draft draft = store.begin(slot)) {
      int count = 1;
      for (int at = 0; at < content.length; at += count, count *= 3) {
        draft.write(content, at, Math.min(count, content.length - at));
      }
      return draft.finish();
    }
  }

  /** Returns the contents of a snapshot, or null if the store does not open it. */
  static byte @Nullable [] read(SnapshotStore store, SnapshotId snapshot) throws IOException {
    Optional<InputStream> opened = store.open(snapshot);
    if (opened.isEmpty()) {
      return null;
    }
    try (InputStream in = opened.get()) {
      return in.readAllBytes();
    }
  }

  /** Passes part of a snapshot to the store, as if it had been downloaded from a peer. */
  static long offer(SnapshotStore store, SnapshotId snapshot, byte[] content, int at, int bytes)
      throws IOException {
    int count = Math.min(bytes, content.length - at);
    return store.assemble(snapshot, at, Bytes.wrap(content, at, count));
  }
}
