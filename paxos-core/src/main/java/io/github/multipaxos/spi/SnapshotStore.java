package io.github.multipaxos.spi;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * Stores the snapshots of a node: those that it takes and those that it downloads from peers. The
 * store treats a snapshot as bytes, and detects damaged ones by their checksum.
 *
 * <p>Called by several threads; blocks on disk I/O. If a snapshot operation fails, the node logs a
 * warning, continues, and retries later.
 */
public interface SnapshotStore {

  /** Returns all complete snapshots, newest first. Does not verify their contents. */
  List<SnapshotId> list() throws IOException;

  /**
   * Starts a new snapshot of the given slot. The snapshot is listed, and durable, as soon as {@link
   * Draft#finish} returns. If the process dies before that, nothing remains of it. Once finished,
   * the new snapshot replaces an earlier one of the same slot.
   */
  Draft begin(long slot) throws IOException;

  /**
   * Opens a snapshot after verifying its checksum.
   *
   * @return the contents; empty if the snapshot is damaged or has been removed
   */
  Optional<InputStream> open(SnapshotId snapshot) throws IOException;

  /**
   * Reads part of a snapshot: the bytes from {@code offset} on, but at most {@code maxBytes}.
   * Returns empty if the snapshot has been removed. Does not verify the checksum, because the
   * downloading peer verifies the whole snapshot.
   */
  Optional<Bytes> read(SnapshotId snapshot, long offset, int maxBytes) throws IOException;

  /**
   * Stores one part of a snapshot that is being downloaded from a peer. The store holds one
   * incomplete download at a time. When a part of a different snapshot arrives, the store discards
   * that download and starts a new one. A part is ignored unless its offset equals the number of
   * bytes stored so far. An incomplete download survives a restart of the process.
   *
   * @return the number of bytes stored so far. The return value equals the length of the snapshot
   *     only when the snapshot is complete, verified, durable and in the list of snapshots. It is 0
   *     if the complete snapshot had a wrong checksum and was discarded
   */
  long assemble(SnapshotId snapshot, long offset, Bytes part) throws IOException;

  /**
   * Returns how much of the incomplete download is stored; {@link PartialSnapshot#NONE} if there is
   * none. After a restart, the node uses the result to resume the download. Without this method,
   * the node would download a peer's newest snapshot from the beginning after each restart. A node
   * that keeps restarting before a transfer completes would then never catch up.
   */
  PartialSnapshot incompleteDownload() throws IOException;

  /** Removes a snapshot. Does nothing if the snapshot does not exist. */
  void remove(SnapshotId snapshot) throws IOException;

  /** A snapshot that is being written. Used by one thread. */
  interface Draft extends AutoCloseable {

    /** Appends bytes to the snapshot. */
    void write(byte[] bytes, int offset, int count) throws IOException;

    /** Returns an output stream that appends to this snapshot. Closing it has no effect. */
    default OutputStream stream() {
      return new OutputStream() {
        @Override
        public void write(int one) throws IOException {
          write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
          Draft.this.write(bytes, offset, count);
        }
      };
    }

    /** Makes the snapshot durable, and then makes it visible in {@link SnapshotStore#list}. */
    SnapshotId finish() throws IOException;

    /** Discards the snapshot, unless it is finished. */
    @Override
    void close() throws IOException;
  }
}
