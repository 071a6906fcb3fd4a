package io.github.multipaxos.host.disk;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.TableFiles;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.log.file.DirectoryLock;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Proves the data directories of a fleet (rule F9), and clears logs out of them (F3, F6). */
public final class Volumes {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.host");

  public static final String MARK = ".volume";
  static final String RETIRED = ".retired";

  /** A directory with this ending has only a part of its log. */
  private static final String MOVING = ".moving";

  private static final String DISCARDED = "empty";
  private static final int TEST_BYTES = 1 << 20;

  private Volumes() {}

  /** Throws unless each configured directory is certain to be on its volume. Writes nothing. */
  static void prove(HostOptions options) throws IOException {
    Path data = options.data();
    boolean isUsed = HostDirectory.hasNotes(data);
    for (String group : HostDirectory.namesIn(data.resolve(SharedLogs.GROUPS))) {
      isUsed = isUsed || HostDirectory.hasLog(options.usualDirectoryOf(group));
    }
    if (!isUsed) {
      prove(data);
    }
    for (Path disk : options.otherDisks()) {
      prove(disk);
    }
  }

  private static void prove(Path directory) throws IOException {
    if (!Files.exists(directory.resolve(MARK))
        && !hasRetired(directory)
        && !HostDirectory.hasLog(directory)) {
      throw new IOException(
          ("%s holds no data and no file %s, so it may not be on its volume. Check the path, and that"
                  + " the volume is mounted. Only if the volume is new, create the empty file %s")
              .formatted(directory, MARK, directory.resolve(MARK)));
    }
  }

  private static boolean hasRetired(Path directory) {
    return Files.isDirectory(directory.resolve(RETIRED));
  }

  /**
   * Prepares for a new replica, or throws if it would fail at once and waste its id.
   *
   * @param store the directory of the application's store on disk
   */
  public static void prepare(Path directory, Optional<Path> store, long segmentBytes)
      throws IOException {
    if (HostDirectory.hasLog(directory)) {
      throw new IOException(directory + " still has files of a log");
    }
    setStoreAside(directory, () -> store);
    if (hasData(store)) {
      throw new IOException(
          "the store on disk in "
              + store.orElseThrow()
              + " has files, but its log is gone; move them away");
    }
    new DiskDirectory(directory).create();
    StoredReplica.requireNoForeignFiles(directory);
    // A new log also has a short first segment.
    if (Files.getFileStore(directory).getUsableSpace() < segmentBytes + segmentBytes / 8) {
      throw new IOException(directory + " has no room for a segment of " + segmentBytes + " bytes");
    }
    Path test = directory.resolve(".test");
    try {
      Files.write(test, new byte[TEST_BYTES]);
      FileTrees.sync(test);
    } finally {
      Files.deleteIfExists(test);
    }
  }

  /** Throws if no log could be created in a directory later. Leaves it absent if it was. */
  public static void requireUsable(Path directory) throws IOException {
    boolean wasThere = Files.exists(directory);
    new DiskDirectory(directory).create();
    if (!wasThere) {
      Files.delete(directory);
    } else if (!Files.isWritable(directory)) {
      throw new IOException(
          "cannot write to " + directory + "; check its owner, its permissions and its mount");
    } else {
      StoredReplica.requireNoForeignFiles(directory);
    }
  }

  private static boolean hasData(Optional<Path> store) throws IOException {
    return store.isPresent() && FileTrees.anyDataIn(store.get()).isPresent();
  }

  /**
   * Moves the store of a log that was cleared away, because the next log would refuse its files. A
   * restore erases the store's directory with all that is in it, so that moves as a whole.
   */
  public static void setStoreAside(Path directory, Supplier<Optional<Path>> store)
      throws IOException {
    if (hasRetired(directory) && !HostDirectory.hasLog(directory) && hasData(store.get())) {
      Path whole = store.get().orElseThrow().toAbsolutePath();
      Path aside = unused(whole.resolveSibling("." + whole.getFileName() + RETIRED));
      Files.move(whole, aside, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.syncNames(Objects.requireNonNull(aside.getParent()));
      LOG.warn("has set aside the store of an earlier replica directory={}", aside);
    }
  }

  private static Path unused(Path wanted) {
    Path path = wanted;
    for (int number = 2; Files.exists(path); number++) {
      path = wanted.resolveSibling(wanted.getFileName() + "-" + number);
    }
    return path;
  }

  /** Moves a closed log into a hidden subdirectory. */
  public static void retire(Path directory, Identity replica) throws IOException {
    Path aside = move(directory, "replica-" + replica.node());
    LOG.warn(
        "has set aside a replica that is no member; delete it when this host is ready directory={}",
        aside);
  }

  /** Deletes a closed log that is empty. */
  public static void discard(Path directory) throws IOException {
    FileTrees.delete(move(directory, DISCARDED));
  }

  /** Completes what a crash has interrupted, before anything reads the directory. */
  public static void finish(Path directory) throws IOException {
    for (String name : HostDirectory.namesIn(directory.resolve(RETIRED))) {
      if (name.endsWith(MOVING)) {
        move(directory, name.substring(0, name.length() - MOVING.length()));
      }
    }
  }

  private static Path move(Path directory, String name) throws IOException {
    Path retired = directory.resolve(RETIRED);
    Path moving = retired.resolve(name + MOVING);
    DirectoryLock lock = DirectoryLock.acquire(directory, "lock");
    try (lock) {
      TableFiles.delete(directory);
      new DiskDirectory(moving).create();
      for (String file : StoredReplica.filesIn(directory)) {
        Files.move(directory.resolve(file), moving.resolve(file), StandardCopyOption.ATOMIC_MOVE);
      }
      for (Path changed : List.of(moving, directory)) {
        FileTrees.syncNames(changed);
      }
      Path done = unused(retired.resolve(name));
      Files.move(moving, done, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.syncNames(retired); // or the next start would move the next log too
      return done;
    }
  }
}
