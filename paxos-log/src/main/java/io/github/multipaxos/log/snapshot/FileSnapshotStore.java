package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Stores snapshots as files in the directory of the log. Each is written under a temporary name,
 * synced, and then renamed, so every file with a final name is complete. Thread-safe.
 */
public final class FileSnapshotStore implements SnapshotStore {

  private static final Logger LOG = AsyncLogger.of(FileSnapshotStore.class);

  /**
   * A snapshot is synced whenever it has grown by this much. A sync of the log may have to wait for
   * a sync on the same disk, and one of a whole large snapshot takes seconds.
   */
  static final long SYNC_BYTES = 8 << 20;

  private final StorageDirectory directory;
  private final ClusterId cluster;
  private final TreeMap<Long, SnapshotId> bySlot = new TreeMap<>();

  /** The slots of the damaged files that stay until {@link #deleteDamaged}. */
  private final TreeSet<Long> damaged = new TreeSet<>();

  private final IncomingSnapshot incoming;
  private final ReserveFile reserve;

  private FileSnapshotStore(StorageDirectory directory, ClusterId cluster) {
    this.directory = directory;
    this.cluster = cluster;
    this.incoming = new IncomingSnapshot(directory, cluster);
    this.reserve = new ReserveFile(directory);
  }

  /** Opens the store and lists its snapshots. A file without a valid header is not listed. */
  public static FileSnapshotStore in(
      StorageDirectory directory, ClusterId cluster, List<String> names) throws IOException {
    FileSnapshotStore snapshots = new FileSnapshotStore(directory, cluster);
    for (String name : names) {
      OptionalLong slot = LogFormat.snapshotOf(name);
      if (slot.isPresent()) {
        snapshots.add(name, slot.getAsLong());
      }
    }
    snapshots.incoming.resume(names);
    return snapshots;
  }

  private void add(String name, long slot) throws IOException {
    ByteBuffer bytes;
    try (StorageFile file = openFile(name)) {
      bytes = SnapshotHeader.readBytes(file);
    } catch (ShortageException e) {
      throw e; // without this snapshot, the node would consider its state lost
    } catch (IOException e) { // not deleted: the disk may be able to read it later
      LOG.warn("skips unreadable snapshot file={}", directory.pathOf(name), e);
      return;
    }
    Optional<SnapshotHeader> header = SnapshotHeader.parse(bytes, directory.pathOf(name));
    if (header.isPresent() && header.get().snapshot().slot() == slot) {
      checkCluster(name, header.get());
      bySlot.put(slot, header.get().snapshot());
    } else {
      LOG.warn("skips snapshot without a valid header file={}", directory.pathOf(name));
      damaged.add(slot); // the file is the only sign that a store on disk may be incomplete
    }
  }

  private void checkCluster(String name, SnapshotHeader header) throws IOException {
    if (!header.cluster().equals(cluster)) {
      throw new IOException(
          directory.pathOf(name)
              + " is a snapshot of cluster "
              + header.cluster()
              + ", not of "
              + cluster
              + "; move it out of this data directory");
    }
  }

  @Override
  public synchronized List<SnapshotId> list() {
    List<SnapshotId> list = new ArrayList<>(bySlot.values());
    Collections.reverse(list);
    return list;
  }

  @Override
  public Draft begin(long slot) throws IOException {
    String name = LogFormat.snapshotName(slot) + LogFormat.UNFINISHED;
    if (directory.list().contains(name)) {
      directory.delete(name); // left over from a failed attempt
    }
    return new FileDraft(slot, reserve.create(name));
  }

  /**
   * Renames a complete file to its final name, durably, and registers the snapshot as available.
   */
  private synchronized void list(String unfinished, SnapshotId snapshot) throws IOException {
    directory.rename(unfinished, LogFormat.snapshotName(snapshot.slot()));
    damaged.remove(snapshot.slot());
    directory.force();
    bySlot.put(snapshot.slot(), snapshot);
  }

  /**
   * Opens a snapshot file. A failure to open an existing file is reported as a transient resource
   * shortage, unless the disk fails: the process may have run out of file descriptors.
   */
  StorageFile openFile(String name) throws IOException {
    try {
      return directory.openFile(name);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException e) {
      throw DiskErrors.shortageOrFailure(
          "cannot open " + directory.pathOf(name) + ": " + FileErrors.reason(e), e);
    }
  }

  /**
   * Keeps a snapshot's file from being reused until the result is run. Call before opening it.
   * Waits for a {@link #remove} that has already found the file unused.
   */
  synchronized Runnable protect(SnapshotId snapshot) {
    return reserve.protect(LogFormat.snapshotName(snapshot.slot()));
  }

  @Override
  public synchronized Optional<InputStream> open(SnapshotId snapshot) throws IOException {
    if (!snapshot.equals(bySlot.get(snapshot.slot()))) {
      return Optional.empty();
    }
    StorageFile file = openFile(LogFormat.snapshotName(snapshot.slot()));
    Runnable release = protect(snapshot); // never run for a damaged file, which is not to be reused
    try {
      if (SnapshotHeader.hasContentOf(snapshot, file)) {
        return Optional.of(new SnapshotInputStream(file, snapshot.bytes(), release));
      }
    } catch (IOException e) {
      file.close();
      throw new IOException(
          "cannot read " + directory.pathOf(LogFormat.snapshotName(snapshot.slot())), e);
    }
    file.close();
    return Optional.empty();
  }

  @Override
  public synchronized Optional<Bytes> read(SnapshotId snapshot, long offset, int maxBytes)
      throws IOException {
    if (!snapshot.equals(bySlot.get(snapshot.slot())) || offset > snapshot.bytes()) {
      return Optional.empty();
    }
    byte[] part = new byte[(int) Math.min(maxBytes, snapshot.bytes() - offset)];
    try (StorageFile file = openFile(LogFormat.snapshotName(snapshot.slot()))) {
      int count = file.read(ByteBuffer.wrap(part), SnapshotHeader.BYTES + offset);
      return count == part.length ? Optional.of(Bytes.wrap(part)) : Optional.empty();
    }
  }

  @Override
  public synchronized long assemble(SnapshotId snapshot, long offset, Bytes part)
      throws IOException {
    if (snapshot.equals(bySlot.get(snapshot.slot()))) {
      return snapshot.bytes();
    }
    reserve.free(); // the fetched snapshot takes its room
    long bytes = incoming.add(snapshot, offset, part);
    if (bytes < snapshot.bytes()) {
      return bytes;
    }
    if (!incoming.isIntact()) {
      LOG.warn("deletes fetched snapshot with a wrong checksum slot={}", snapshot.slot());
      incoming.discard();
      return 0;
    }
    list(incoming.finish(), snapshot);
    return bytes;
  }

  @Override
  public synchronized PartialSnapshot incompleteDownload() {
    return incoming.received();
  }

  @Override
  public synchronized void remove(SnapshotId snapshot) throws IOException {
    if (bySlot.remove(snapshot.slot(), snapshot)) {
      reserve.retire(LogFormat.snapshotName(snapshot.slot()));
    }
  }

  /** Stops listing a damaged snapshot, and leaves its file for the next start to find. */
  synchronized void setAside(SnapshotId snapshot) {
    if (bySlot.remove(snapshot.slot(), snapshot)) {
      damaged.add(snapshot.slot());
    }
  }

  /** Deletes the files that have no valid header, or were set aside. */
  synchronized void deleteDamaged() throws IOException {
    while (!damaged.isEmpty()) {
      String name = LogFormat.snapshotName(damaged.first());
      if (directory.list().contains(name)) { // an erasure or an operator may have deleted it
        LOG.warn("deletes a damaged snapshot file={}", directory.pathOf(name));
        directory.delete(name);
      }
      damaged.remove(damaged.first());
    }
  }

  /**
   * Deletes what is left of the snapshots before a slot: files that could not be read or deleted,
   * parts of a download, and the reserve.
   */
  synchronized void eraseBefore(long slot) throws IOException {
    bySlot.headMap(slot).clear();
    if (incoming.received().snapshot().slot() < slot) {
      incoming.discard();
    }
    reserve.free();
    for (String name : directory.list()) {
      String whole = name.replaceFirst("\\.(tmp|part)$", "");
      if (name.equals(ReserveFile.NAME)
          || LogFormat.snapshotOf(whole).stream().anyMatch(it -> it < slot)) {
        reserve.delete(name);
      }
    }
  }

  void freeReserve() throws IOException {
    reserve.free();
  }

  boolean dropReserve() {
    return reserve.drop();
  }

  /** Writes a snapshot of this node to a file. */
  private final class FileDraft implements Draft {
    private final long slot;
    private final StorageFile file;
    private final CRC32C crc = new CRC32C();
    private long bytes;
    private long syncedBytes;
    private @Nullable IOException failedSync;
    private boolean isFinished;

    FileDraft(long slot, StorageFile file) {
      this.slot = slot;
      this.file = file;
    }

    @Override
    public void write(byte[] from, int offset, int count) throws IOException {
      file.write(ByteBuffer.wrap(from, offset, count), SnapshotHeader.BYTES + bytes);
      crc.update(from, offset, count);
      bytes += count;
      if (bytes - syncedBytes >= SYNC_BYTES) {
        sync();
      }
    }

    /** Remembers a failure: a later sync may succeed although the pages were dropped. */
    private void sync() throws IOException {
      try {
        file.force(false);
        syncedBytes = bytes;
      } catch (IOException e) {
        failedSync = e;
        throw e;
      }
    }

    @Override
    public SnapshotId finish() throws IOException {
      if (failedSync != null) { // the application may have swallowed it
        throw new IOException(failedSync.getMessage(), failedSync);
      }
      SnapshotId snapshot = new SnapshotId(slot, bytes, (int) crc.getValue());
      ReserveFile.shorten(file, SnapshotHeader.BYTES + bytes);
      file.write(new SnapshotHeader(cluster, snapshot).encode(), 0);
      file.force(true);
      list(LogFormat.snapshotName(slot) + LogFormat.UNFINISHED, snapshot);
      isFinished = true;
      return snapshot;
    }

    @Override
    public void close() throws IOException {
      file.close();
      if (!isFinished) {
        reserve.delete(LogFormat.snapshotName(slot) + LogFormat.UNFINISHED);
      }
    }
  }
}
