package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Stores a snapshot that is being fetched from a peer, part by part.
 *
 * <p>The header is written with the first part, and parts are appended in order, so the file length
 * shows the progress of the transfer, even after a restart. A power cut can leave corrupt bytes in
 * the file; the checksum of the complete snapshot detects them.
 */
final class IncomingSnapshot {

  private static final Logger LOG = AsyncLogger.of(IncomingSnapshot.class);

  private final StorageDirectory directory;
  private final ClusterId cluster;
  private final FetchRoom room;
  private SnapshotId snapshot = SnapshotId.NONE;
  private long bytes;
  private long syncedBytes;

  IncomingSnapshot(StorageDirectory directory, ClusterId cluster) {
    this.directory = directory;
    this.cluster = cluster;
    this.room = new FetchRoom(directory);
  }

  /**
   * Resumes the transfer that an earlier process left unfinished, and deletes files that cannot be
   * resumed.
   */
  void resume(List<String> names) throws IOException {
    for (String name : names) {
      if (DataDirectoryFiles.isPartial(name) && !resume(name)) {
        directory.delete(name);
      }
    }
  }

  /** Resumes the transfer whose parts are in the given file; returns false if they are unusable. */
  private boolean resume(String name) throws IOException {
    ByteBuffer head;
    long length;
    try (StorageFile file = directory.openFile(name)) {
      head = SnapshotHeader.readBytes(file);
      length = file.size() - SnapshotHeader.BYTES;
    } catch (IOException e) { // need not fail startup: the parts can be fetched again
      LOG.warn("drops parts of a snapshot that it cannot read file={}", directory.pathOf(name), e);
      return false;
    }
    Optional<SnapshotHeader> header = SnapshotHeader.parse(head, directory.pathOf(name));
    boolean isUsable =
        header.isPresent()
            && snapshot.isNone()
            && header.get().cluster().equals(cluster)
            && name.equals(name(header.get().snapshot()))
            && length <= header.get().snapshot().bytes();
    if (isUsable) {
      snapshot = header.get().snapshot();
      bytes = length;
    }
    return isUsable;
  }

  private static String name(SnapshotId snapshot) {
    return LogFormat.snapshotName(snapshot.slot()) + LogFormat.PARTIAL;
  }

  /**
   * Appends a part if it directly follows the bytes received so far. If the part belongs to another
   * snapshot, first discards the bytes received so far and starts a transfer of that snapshot.
   * Returns how many bytes have been received.
   */
  long add(SnapshotId to, long offset, Bytes part) throws IOException {
    if (!to.equals(snapshot)) {
      begin(to);
    }
    if (offset == bytes && part.size() > 0) {
      room.require(snapshot, snapshot.bytes() - bytes);
      try (StorageFile file = directory.openFile(name(snapshot))) {
        file.write(part.buffer(), SnapshotHeader.BYTES + offset);
      }
      bytes += part.size();
      if (bytes - syncedBytes >= FileSnapshotStore.SYNC_BYTES) {
        sync(false);
      }
    }
    return bytes;
  }

  private void begin(SnapshotId next) throws IOException {
    discard();
    if (directory.list().contains(name(next))) { // left by an earlier disk failure
      directory.delete(name(next));
    }
    try (StorageFile file = directory.createFile(name(next))) {
      ByteBuffer header = new SnapshotHeader(cluster, next).encode();
      file.write(header, 0);
    }
    snapshot = next;
    bytes = 0;
    syncedBytes = 0;
  }

  PartialSnapshot received() {
    return new PartialSnapshot(snapshot, bytes);
  }

  /** Deletes the bytes received so far. */
  void discard() throws IOException {
    if (!snapshot.isNone()) {
      SnapshotId dropped = snapshot;
      snapshot = SnapshotId.NONE;
      bytes = 0;
      directory.delete(name(dropped));
    }
  }

  /** Reads the complete snapshot back from its file and returns whether its checksum is correct. */
  boolean isIntact() throws IOException {
    try (StorageFile file = directory.openFile(name(snapshot))) {
      return SnapshotHeader.hasContentOf(snapshot, file);
    }
  }

  /** Syncs the complete snapshot, ends the transfer, and returns the name of the file. */
  String finish() throws IOException {
    String name = name(snapshot);
    sync(true);
    snapshot = SnapshotId.NONE;
    bytes = 0;
    return name;
  }

  /**
   * Deletes the file if the sync fails: the operating system may then mark pages as clean although
   * they never reached the disk, so no later sync of this file can be trusted.
   */
  private void sync(boolean withMetadata) throws IOException {
    try (StorageFile file = directory.openFile(name(snapshot))) {
      file.force(withMetadata);
    } catch (IOException e) {
      discard();
      throw e;
    }
    syncedBytes = bytes;
  }
}
