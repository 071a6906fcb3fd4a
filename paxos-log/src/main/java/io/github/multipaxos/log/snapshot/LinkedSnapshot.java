package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.model.SnapshotId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A snapshot whose file has only the manifest and the rest, while the contents of its files are in
 * the {@link FilePool}. To everybody else it is one stream, the {@link Manifest.Form#WHOLE} form.
 */
public final class LinkedSnapshot {

  private final SnapshotId stored;
  private final SnapshotId whole;
  private final Manifest manifest;

  /** The files that are not empty, by their offsets in the whole stream. */
  private final TreeMap<Long, FileEntry> byOffset = new TreeMap<>();

  LinkedSnapshot(SnapshotId stored, Manifest manifest) {
    this.stored = stored;
    this.whole = manifest.convert(stored, Manifest.Form.WHOLE);
    this.manifest = manifest;
    long offset = manifest.length();
    for (FileEntry file : manifest.files()) {
      if (file.bytes() > 0) {
        byOffset.put(offset, file);
        offset += file.bytes();
      }
    }
  }

  /**
   * Reads the manifest of a snapshot file; empty if it is not a linked snapshot.
   *
   * @param stored the id in the file's header
   * @throws IOException if the manifest is damaged or cannot be read
   */
  public static Optional<LinkedSnapshot> in(StorageFile file, SnapshotId stored)
      throws IOException {
    if (!has(file, Manifest.Form.LINKED)) {
      return Optional.empty();
    }
    long bytes = Math.min(stored.bytes(), file.size() - SnapshotHeader.BYTES);
    return OpenedSnapshot.of(new SnapshotInputStream(file, bytes))
        .manifest()
        .map(manifest -> new LinkedSnapshot(stored, manifest));
  }

  static boolean has(StorageFile file, Manifest.Form form) throws IOException {
    ByteBuffer first = ByteBuffer.allocate(Manifest.FORM_BYTES);
    file.read(first, SnapshotHeader.BYTES);
    return Manifest.Form.of(first.getLong(0)).equals(Optional.of(form));
  }

  /**
   * Opens the whole stream of a snapshot file of any form, without verifying it.
   *
   * @param whole the id of that stream
   */
  public static InputStream openWhole(StorageDirectory directory, SnapshotId whole)
      throws IOException {
    String name = LogFormat.snapshotName(whole.slot());
    StorageFile file = directory.openFile(name);
    try {
      Optional<SnapshotHeader> header = SnapshotHeader.read(file, directory.pathOf(name));
      Optional<LinkedSnapshot> linked =
          header.isEmpty() ? Optional.empty() : in(file, header.get().snapshot());
      return linked.isEmpty()
          ? new SnapshotInputStream(file, whole.bytes())
          : linked.get().stream(directory, file, () -> {});
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Returns the id in the header of the snapshot's file. */
  SnapshotId stored() {
    return stored;
  }

  /** Returns the id by which the node and its peers know the snapshot. */
  public SnapshotId whole() {
    return whole;
  }

  public Manifest manifest() {
    return manifest;
  }

  /** Returns the offset in the whole stream at which the contents of the files end. */
  long restOffset() {
    return manifest.length() + manifest.contentBytes();
  }

  /** Returns the files that overlap a range of the whole stream. */
  Collection<FileEntry> filesIn(long offset, int bytes) {
    Long first = byOffset.floorKey(offset);
    return offset >= restOffset()
        ? List.of()
        : byOffset.subMap(first == null ? 0 : first, offset + bytes).values();
  }

  /** Returns the whole stream. Closing it closes {@code file}, and then runs {@code onClose}. */
  InputStream stream(StorageDirectory directory, StorageFile file, Runnable onClose) {
    return new SnapshotInputStream(
        (target, offset) -> read(directory, file, target, offset),
        whole.bytes(),
        () -> {
          try (file) {
            onClose.run();
          }
        });
  }

  /**
   * Reads the whole stream from {@code offset} on, until the target is full or a file is too short.
   *
   * @param file the snapshot's own file
   */
  int read(StorageDirectory directory, StorageFile file, ByteBuffer target, long offset)
      throws IOException {
    int done = 0;
    while (target.hasRemaining()) {
      int count = readPiece(directory, file, target, offset + done);
      if (count <= 0) {
        break;
      }
      done += count;
    }
    return done;
  }

  private int readPiece(StorageDirectory directory, StorageFile file, ByteBuffer target, long at)
      throws IOException {
    if (at >= restOffset()) {
      return file.read(target, SnapshotHeader.BYTES + at - manifest.contentBytes());
    }
    Map.Entry<Long, FileEntry> linked = byOffset.floorEntry(at);
    if (linked == null) {
      int count = (int) Math.min(target.remaining(), manifest.length() - at);
      target.put(manifest.encode(Manifest.Form.WHOLE), (int) at, count);
      return count;
    }
    long within = at - linked.getKey();
    int wanted = (int) Math.min(target.remaining(), linked.getValue().bytes() - within);
    try (StorageFile content = directory.openToRead(FilePool.nameOf(linked.getValue()))) {
      int count = content.read(target.slice(target.position(), wanted), within);
      target.position(target.position() + count);
      return count;
    }
  }
}
