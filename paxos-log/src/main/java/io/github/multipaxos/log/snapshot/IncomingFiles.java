package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Stores a snapshot with files that is being fetched: the files in the pool, and the manifest and
 * the rest as a linked snapshot. Skips what is stored already, so a transfer that begins again,
 * after a restart or with a newer snapshot, loses little.
 */
final class IncomingFiles {

  private static final Logger LOG = AsyncLogger.of(IncomingFiles.class);
  private static final int WINDOW_BYTES = 1 << 16;

  private final StorageDirectory directory;
  private final FilePool pool;
  private final FileSnapshotStore plain;
  private final SnapshotId snapshot;
  private final FetchRoom room;
  private final ByteArrayOutputStream beginning = new ByteArrayOutputStream();

  private @Nullable LinkedSnapshot linked;

  /** How much of the whole stream is stored. */
  private long position;

  // The file at that position: its index, where it begins, and what is stored of it.
  private int index;
  private long fileOffset;
  private FileEntry.@Nullable Hasher hasher;
  private long unsyncedBytes;

  /** How much of the files is not on the disk yet. */
  private long missingBytes;

  private boolean areFilesDurable;
  private long skippedBytes;

  IncomingFiles(
      StorageDirectory directory, FilePool pool, FileSnapshotStore plain, SnapshotId snapshot) {
    this.directory = directory;
    this.pool = pool;
    this.plain = plain;
    this.snapshot = snapshot;
    this.room = new FetchRoom(directory);
  }

  /** Returns whether the first part of a snapshot shows that it has files. */
  static boolean begins(Bytes part) {
    return part.size() >= Manifest.FORM_BYTES
        && Manifest.Form.of(part.buffer().getLong()).equals(Optional.of(Manifest.Form.WHOLE));
  }

  SnapshotId snapshot() {
    return snapshot;
  }

  long position() {
    return position;
  }

  /** Returns the snapshot as it will be stored, once its manifest has arrived. */
  Optional<LinkedSnapshot> linked() {
    return Optional.ofNullable(linked);
  }

  /**
   * Stores a part if it begins at the position, and returns the new position; 0 if something had a
   * wrong checksum. After 0 or an exception, this object must not be used again.
   */
  long add(long offset, Bytes part) throws IOException {
    if (offset != position) {
      return position;
    }
    LinkedSnapshot target = linked;
    if (target == null) {
      beginning.writeBytes(part.toArray());
      position += part.size();
      byte[] received = beginning.toByteArray();
      if (!Manifest.isComplete(ByteBuffer.wrap(received))) {
        return position < snapshot.bytes() ? position : 0;
      }
      target = begin(received);
    } else if (!areFilesDurable) {
      // Not at once: the files of an earlier transfer are deleted first.
      room.require(snapshot, missingBytes + target.stored().bytes() - target.manifest().length());
    }
    return target != null && store(target, offset, part.buffer()) ? position : 0;
  }

  private @Nullable LinkedSnapshot begin(byte[] received) throws IOException {
    Manifest manifest =
        OpenedSnapshot.of(new ByteArrayInputStream(received)).manifest().orElseThrow();
    beginning.reset();
    if (manifest.contentBytes() >= snapshot.bytes() - manifest.length()) {
      LOG.warn("drops fetched snapshot that is shorter than its files slot={}", snapshot.slot());
      return null;
    }
    SnapshotId stored = manifest.convert(snapshot, Manifest.Form.LINKED);
    byte[] encoded = manifest.encode(Manifest.Form.LINKED);
    // The manifest goes first, so that a restarted node knows which snapshot to continue.
    long kept = plain.assemble(stored, 0, Bytes.wrap(encoded));
    if (kept < encoded.length) {
      byte[] missing = Arrays.copyOfRange(encoded, (int) kept, encoded.length);
      plain.assemble(stored, kept, Bytes.wrap(missing));
    }
    Set<String> counted = new HashSet<>();
    for (FileEntry file : manifest.files()) {
      if (!pool.has(file) && counted.add(file.hash())) {
        missingBytes += file.bytes();
      }
    }
    position = manifest.length();
    fileOffset = position;
    linked = new LinkedSnapshot(stored, manifest);
    return linked;
  }

  /** Stores what is needed of {@code part}, and advances to the next byte that is needed. */
  private boolean store(LinkedSnapshot target, long offset, ByteBuffer part) throws IOException {
    for (; index < target.manifest().files().size(); index++) {
      FileEntry file = target.manifest().files().get(index);
      if (pool.has(file)) {
        skippedBytes += file.bytes();
      } else {
        FileEntry.Hasher written = hasher != null ? hasher : resume(file);
        hasher = written;
        position = fileOffset + written.bytes();
        write(file, written, slice(part, position - offset, file.bytes() - written.bytes()));
        position = fileOffset + written.bytes();
        if (written.bytes() < file.bytes()) {
          return true;
        } else if (!finish(file, written)) {
          return false;
        }
      }
      hasher = null;
      fileOffset += file.bytes();
      position = fileOffset;
    }
    return storeRest(target, slice(part, position - offset, Long.MAX_VALUE));
  }

  private static ByteBuffer slice(ByteBuffer part, long from, long maxBytes) {
    int first = (int) Math.min(from, part.limit());
    return part.slice(first, (int) Math.min(maxBytes, part.limit() - first));
  }

  /** Reads what an earlier transfer has stored of a file. */
  private FileEntry.Hasher resume(FileEntry file) throws IOException {
    FileEntry.Hasher stored = new FileEntry.Hasher();
    ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
    try (StorageFile partial = directory.openFile(pool.partial(file))) {
      if (partial.size() <= file.bytes()) {
        while (partial.read(window.clear(), stored.bytes()) > 0) {
          stored.add(window.flip());
        }
        missingBytes -= stored.bytes();
        return stored;
      }
    }
    pool.discardPartial(file);
    return stored;
  }

  private void write(FileEntry file, FileEntry.Hasher written, ByteBuffer content)
      throws IOException {
    try (StorageFile partial = directory.openFile(pool.partial(file))) {
      if (partial.size() != written.bytes()) { // the hash is of what arrived, not of the file
        throw new IOException(directory.pathOf(pool.partial(file)) + " was changed meanwhile");
      }
      partial.write(content.duplicate(), written.bytes());
      written.add(content);
      missingBytes -= content.remaining();
      unsyncedBytes += content.remaining();
      if (written.bytes() == file.bytes() || unsyncedBytes >= FileSnapshotStore.SYNC_BYTES) {
        sync(file, partial);
      }
    }
  }

  /** Deletes the file if the sync fails, because no later sync of it can be trusted. */
  private void sync(FileEntry file, StorageFile partial) throws IOException {
    try {
      partial.force(false);
      unsyncedBytes = 0;
    } catch (IOException e) {
      pool.discardPartial(file);
      throw e;
    }
  }

  private boolean finish(FileEntry file, FileEntry.Hasher written) throws IOException {
    if (written.finish(file.name()).equals(file)) {
      pool.finishPartial(file);
      return true;
    }
    LOG.warn(
        "deletes fetched file with a wrong checksum slot={} name={}", snapshot.slot(), file.name());
    pool.discardPartial(file);
    return false;
  }

  private boolean storeRest(LinkedSnapshot target, ByteBuffer rest) throws IOException {
    long contentBytes = target.manifest().contentBytes();
    if (!areFilesDurable) {
      directory.force();
      areFilesDurable = true;
      LOG.info(
          "has the files of a snapshot slot={} bytes={} not_fetched={}",
          snapshot.slot(),
          contentBytes,
          skippedBytes);
    }
    byte[] bytes = new byte[rest.remaining()];
    rest.get(bytes);
    long stored = plain.assemble(target.stored(), position - contentBytes, Bytes.wrap(bytes));
    position = contentBytes + stored;
    return stored >= target.manifest().length();
  }
}
