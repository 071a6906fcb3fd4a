package io.github.multipaxos.log.snapshot;

import static java.util.stream.Collectors.toSet;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.spi.ShortageException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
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

  /** The files to verify. Kept between calls, so that a call costs the same for any number. */
  private final Queue<FileEntry> due = new ConcurrentLinkedQueue<>();

  private volatile boolean isPlanned;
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
    if (verified.remove(file.hash())) {
      due.add(file);
    }
  }

  /** Notes that the snapshots may have files that are not known here. */
  void onNewSnapshot() {
    isPlanned = false;
  }

  /** Forgets all other files. */
  void retain(List<FileEntry> files) {
    verified.retainAll(files.stream().map(FileEntry::hash).collect(toSet()));
  }

  /**
   * Returns the file of which {@link #proceed} reads a piece next; empty if all are verified.
   *
   * @param all lists the files of all snapshots
   */
  Optional<FileEntry> next(Supplier<List<FileEntry>> all, Predicate<FileEntry> exists, long nanos) {
    if (roundBegan == null) {
      roundBegan = nanos;
    }
    if (!isPlanned) {
      isPlanned = true;
      due.clear();
      due.addAll(all.get());
    }
    while (current == null || !exists.test(current.entry())) {
      FileEntry file = due.poll();
      current =
          file == null || verified.contains(file.hash()) ? null : new FileCheck(directory, file);
      if (file == null) {
        if (nanos - roundBegan >= ROUND_NANOS) { // only now, or a long round would never end
          verified.clear();
          isPlanned = false;
          roundBegan = nanos;
        }
        return Optional.empty();
      }
    }
    return Optional.of(current.entry());
  }

  /** Reads a piece of the {@link #next} file, which is held. */
  Optional<Damage> proceed() {
    FileCheck check = Objects.requireNonNull(current);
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
}
