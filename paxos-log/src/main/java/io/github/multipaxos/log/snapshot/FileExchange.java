package io.github.multipaxos.log.snapshot;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.stream.Collectors.toSet;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.files.OwnerOnly;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.logging.AsyncLogger;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Passes files between work directories and the {@link FilePool}: by hard links on a disk, and by
 * copies in a simulated directory.
 */
final class FileExchange {

  private static final Logger LOG = AsyncLogger.of(FileExchange.class);
  private static final int WINDOW_BYTES = 1 << 16;
  private static final long LARGE_BYTES = 2 << 20;

  private final StorageDirectory directory;
  private final @Nullable Path disk;
  private final FilePool pool;
  private final AtomicLong workDirectories = new AtomicLong();
  private boolean hasWarned;
  private volatile long copiedBytes;

  /** Files that are copied: after a failed sync, the next may succeed without writing them. */
  private final Set<String> failedSyncs = ConcurrentHashMap.newKeySet();

  FileExchange(StorageDirectory directory, FilePool pool) {
    this.directory = directory;
    this.disk = directory.path().orElse(null);
    this.pool = pool;
  }

  /** Deletes the work directories of an earlier process. */
  void deleteLeftovers(List<String> names) throws IOException {
    for (String name : names) {
      if (disk != null && DataDirectoryFiles.isWorkDirectory(name)) {
        FileTrees.delete(disk.resolve(name));
      }
    }
  }

  Path newWorkDirectory() throws IOException {
    return disk == null
        ? Files.createTempDirectory("paxos-files")
        : OwnerOnly.createDirectory(
            disk.resolve(LogFormat.workName(workDirectories.incrementAndGet())));
  }

  /**
   * Adds the files of a work directory to the pool, durably, and returns their manifest. Those of
   * the previous snapshot come first, so a peer that has older files skips them in one step.
   *
   * @param hold receives the files, and has those of {@code previous} already
   */
  Manifest takeFrom(
      Path work,
      @Nullable LinkedSnapshot previous,
      FilePool.Hold hold,
      FileSnapshots.Verifier verifier)
      throws IOException {
    SortedMap<String, Path> left = FileTrees.filesIn(work);
    List<FileEntry> files = new ArrayList<>();
    if (previous != null) {
      for (FileEntry known : previous.manifest().files()) {
        Path path = left.get(known.name());
        if (path != null && isLinkTo(path, known)) {
          requireUnchanged(path, known, previous);
          files.add(known);
          left.remove(known.name());
        }
      }
    }
    Set<FileEntry> old = Set.copyOf(previous == null ? List.of() : previous.manifest().files());
    Map<FileEntry, Path> added = new LinkedHashMap<>();
    Set<String> unverified = new TreeSet<>();
    Map<String, Optional<Boolean>> isLink = new HashMap<>();
    for (Map.Entry<String, Path> file : left.entrySet()) { // before the store deletes its links
      isLink.put(file.getKey(), FileTrees.isShared(file.getValue()));
    }
    long copied = 0;
    OutputStream pace = verifier.pace();
    for (Map.Entry<String, Path> file : left.entrySet()) {
      FileEntry entry = FileEntry.of(file.getKey(), file.getValue(), pace);
      if (disk == null
          || !isLink.getOrDefault(file.getKey(), Optional.empty()).orElse(!old.contains(entry))) {
        copied += entry.bytes();
      }
      added.put(entry, file.getValue());
      if (old.contains(entry)) {
        warnOfCopy(entry);
      } else {
        unverified.add(entry.name());
      }
    }
    copiedBytes = copied;
    verifier.verify(Collections.unmodifiableSet(unverified));
    hold.add(added.keySet());
    long newBytes = 0;
    for (Map.Entry<FileEntry, Path> file : added.entrySet()) {
      add(file.getValue(), file.getKey());
      files.add(file.getKey());
      newBytes += file.getKey().bytes();
    }
    directory.force();
    LOG.info("links files count={} new_count={} new_bytes={}", files.size(), left.size(), newBytes);
    return Manifest.of(files);
  }

  /** Returns the size of the files that were copied, not linked, for the latest snapshot. */
  long copiedBytes() {
    return copiedBytes;
  }

  private void warnOfCopy(FileEntry entry) {
    if (!hasWarned && disk != null && entry.bytes() >= LARGE_BYTES) {
      hasWarned = true;
      LOG.warn(
          "each snapshot copies a large file that has not changed name={}; put the store on the file system of {}, and link its files",
          entry.name(),
          disk);
    }
  }

  private boolean isLinkTo(Path path, FileEntry known) throws IOException {
    if (disk == null || !pool.has(known)) {
      return false;
    }
    Path pooled = disk.resolve(FilePool.nameOf(known));
    return Files.exists(pooled) && Files.isSameFile(path, pooled);
  }

  private void requireUnchanged(Path path, FileEntry known, LinkedSnapshot previous)
      throws IOException {
    if (Files.size(path) != known.bytes()
        || (mayHaveChanged(known, previous) && FileCheck.problemOf(directory, known).isPresent())) {
      throw new IOException(
          "the store's "
              + known.name()
              + " has changed since an earlier snapshot linked it; in linkInto() and restoreFrom(),"
              + " copy such files instead of linking them");
    }
  }

  /** Returns whether a file of the pool was written to after its snapshot. */
  boolean mayHaveChanged(FileEntry file, LinkedSnapshot snapshot) throws IOException {
    if (disk == null) {
      return false;
    }
    Path pooled = disk.resolve(FilePool.nameOf(file));
    Path manifest = disk.resolve(LogFormat.snapshotName(snapshot.whole().slot()));
    return !Files.exists(pooled)
        || !Files.exists(manifest)
        || Files.getLastModifiedTime(pooled).compareTo(Files.getLastModifiedTime(manifest)) > 0;
  }

  /** Replaces a file of the same content, so that the next snapshot recognizes the link. */
  private void add(Path file, FileEntry entry) throws IOException {
    if (disk == null || failedSyncs.contains(entry.hash())) {
      copyIn(file, entry);
      return;
    }
    try {
      FileTrees.sync(file);
    } catch (IOException e) {
      failedSyncs.add(entry.hash());
      throw e;
    }
    OwnerOnly.restrict(file); // and with it the link that the store has
    Files.move(file, disk.resolve(FilePool.nameOf(entry)), ATOMIC_MOVE);
    pool.onAdded(entry);
  }

  private void copyIn(Path file, FileEntry entry) throws IOException {
    pool.discardPartial(entry);
    try (InputStream in = Files.newInputStream(file);
        StorageFile to = directory.openFile(pool.partial(entry))) {
      for (long at = 0; at < entry.bytes(); at += WINDOW_BYTES) {
        to.write(ByteBuffer.wrap(in.readNBytes(WINDOW_BYTES)), at);
      }
      to.force(true);
    }
    pool.finishPartial(entry);
  }

  /** Returns whether a file of the pool is known to be a file of the store too. */
  boolean isShared(FileEntry file) throws IOException {
    return disk != null && FileTrees.isShared(disk.resolve(FilePool.nameOf(file))).orElse(false);
  }

  /** Copies those candidates into the pool that have the content of a file that it lacks. */
  void repair(Manifest manifest, Collection<Path> candidates) throws IOException {
    Map<String, FileEntry> lacking = new HashMap<>();
    manifest.files().stream().filter(it -> !pool.has(it)).forEach(it -> lacking.put(it.hash(), it));
    Set<Long> lengths = lacking.values().stream().map(FileEntry::bytes).collect(toSet());
    for (Path candidate : candidates) {
      if (!lacking.isEmpty() && lengths.contains(Files.size(candidate))) {
        FileEntry file = lacking.remove(FileEntry.of("", candidate).hash());
        if (file != null) {
          copyIn(candidate, file);
          LOG.warn("repairs a file of a snapshot from the store on disk name={}", file.name());
        }
      }
    }
    directory.force();
  }

  /** Gives the files of a manifest their own names in a work directory. */
  void linkInto(Path work, Manifest manifest) throws IOException {
    for (FileEntry file : manifest.files()) {
      Path link = FileTrees.place(work, file.name());
      if (disk != null) {
        FileTrees.linkOrCopy(disk.resolve(FilePool.nameOf(file)), link);
      } else {
        StorageFile from = directory.openToRead(FilePool.nameOf(file));
        try (InputStream in = new SnapshotInputStream(from::read, file.bytes(), from)) {
          Files.copy(in, link);
        }
        FileTrees.sync(link);
      }
    }
  }
}
