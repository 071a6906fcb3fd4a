package io.github.multipaxos.log.snapshot;

import static java.util.stream.Collectors.toSet;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.spi.ShortageException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the files of snapshots piece by piece: after each start, once a day, and when a peer has
 * fetched them. One thread calls {@link #proceed}.
 */
final class FileScrubber {

  private static final long PIECE_BYTES = 1 << 20;
  private static final long ROUND_NANOS = TimeUnit.DAYS.toNanos(1);

  private final StorageDirectory directory;
  private final Set<String> verified = ConcurrentHashMap.newKeySet();
  private @Nullable FileCheck current;
  private @Nullable Long roundBegan;

  /** A file that differs from its entry. */
  record Damage(FileEntry file, String problem) {}

  FileScrubber(StorageDirectory directory) {
    this.directory = directory;
  }

  /** Records that a file was just read or written. */
  void trust(FileEntry file) {
    verified.add(file.hash());
  }

  /** Has a file verified again soon. */
  void suspect(FileEntry file) {
    verified.remove(file.hash());
  }

  /** Forgets all other files. */
  void retain(List<FileEntry> files) {
    verified.retainAll(files.stream().map(FileEntry::hash).collect(toSet()));
  }

  /** Reads the next piece of these files, which are held. */
  Optional<Damage> proceed(List<FileEntry> files, long nanos) {
    if (roundBegan == null) {
      roundBegan = nanos;
    }
    FileCheck check = current != null && files.contains(current.entry()) ? current : next(files);
    current = check;
    if (check == null) {
      if (nanos - roundBegan >= ROUND_NANOS) { // only now, or a long round would never end
        verified.clear();
        roundBegan = nanos;
      }
      return Optional.empty();
    }
    try {
      Optional<String> problem = check.proceed(PIECE_BYTES);
      boolean isOver = problem.isPresent() || check.isDone();
      if (problem.isPresent()) { // a disk may fail one read
        problem = FileCheck.problemOf(directory, check.entry());
      }
      if (isOver) {
        trust(check.entry());
        current = null;
      }
      return problem.map(it -> new Damage(check.entry(), it));
    } catch (ShortageException e) {
      return Optional.empty(); // the next call tries again
    }
  }

  private @Nullable FileCheck next(List<FileEntry> files) {
    for (FileEntry file : files) {
      if (!verified.contains(file.hash())) {
        return new FileCheck(directory, file);
      }
    }
    return null;
  }
}
