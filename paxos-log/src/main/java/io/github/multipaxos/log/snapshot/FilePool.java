package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The files of all linked snapshots in a data directory. A file is named after its content, so
 * snapshots share it, and a transfer skips it. It gets that name only when it is synced.
 * Thread-safe.
 */
final class FilePool {

  private final StorageDirectory directory;

  /** All names of the pool, including those of partial and damaged files. */
  private final Set<String> names = new TreeSet<>();

  private final Set<Hold> holds = new HashSet<>();

  /** Keeps files from being deleted while they belong to no listed snapshot. */
  final class Hold implements AutoCloseable {
    private final List<FileEntry> files = new ArrayList<>();

    void add(Collection<FileEntry> more) {
      synchronized (FilePool.this) {
        files.addAll(more);
        holds.add(this);
      }
    }

    @Override
    public void close() {
      synchronized (FilePool.this) {
        holds.remove(this);
      }
    }
  }

  FilePool(StorageDirectory directory, List<String> found) {
    this.directory = directory;
    found.stream().filter(DataDirectoryFiles::isPooled).forEach(names::add);
  }

  static String nameOf(FileEntry file) {
    return LogFormat.pooledName(file.hash());
  }

  private static String partialNameOf(FileEntry file) {
    return nameOf(file) + LogFormat.PARTIAL;
  }

  private static String damagedNameOf(FileEntry file) {
    return nameOf(file) + LogFormat.DAMAGED;
  }

  Hold hold(Collection<FileEntry> files) {
    Hold hold = new Hold();
    hold.add(files);
    return hold;
  }

  synchronized boolean hasAll(Manifest manifest) {
    return manifest.files().stream().allMatch(this::has);
  }

  synchronized boolean has(FileEntry file) {
    return names.contains(nameOf(file));
  }

  /** Returns the name under which a file is written, and creates it unless it exists. */
  synchronized String partial(FileEntry file) throws IOException {
    String name = partialNameOf(file);
    if (!names.contains(name)) {
      directory.createFile(name).close();
      names.add(name);
    }
    return name;
  }

  synchronized void discardPartial(FileEntry file) throws IOException {
    delete(partialNameOf(file));
  }

  /** Adds a partial file that is complete and synced. */
  synchronized void finishPartial(FileEntry file) throws IOException {
    directory.rename(partialNameOf(file), nameOf(file));
    names.remove(partialNameOf(file));
    onAdded(file);
  }

  /** Records a synced file that the caller has given its name. */
  synchronized void onAdded(FileEntry file) {
    names.add(nameOf(file));
  }

  /** Renames a damaged file, so that it is fetched again, but is still there for a rescue. */
  synchronized void setAside(FileEntry file) throws IOException {
    if (names.remove(nameOf(file))) {
      try {
        directory.rename(nameOf(file), damagedNameOf(file));
        names.add(damagedNameOf(file));
        directory.force();
      } catch (NoSuchFileException e) {
        // missing, which the pool now knows
      }
    }
  }

  /** Deletes the files that are neither needed nor held. */
  synchronized void retain(Collection<FileEntry> needed) throws IOException {
    List<FileEntry> kept = new ArrayList<>(needed);
    holds.forEach(hold -> kept.addAll(hold.files));
    Set<String> unused = new TreeSet<>(names);
    for (FileEntry file : kept) {
      if (!unused.remove(nameOf(file)) && !has(file)) {
        unused.remove(partialNameOf(file));
        unused.remove(damagedNameOf(file));
      }
    }
    for (String name : unused) {
      delete(name);
    }
  }

  private void delete(String name) throws IOException {
    try {
      directory.delete(name);
    } catch (NoSuchFileException e) {
      // as wanted
    }
    names.remove(name);
  }
}
