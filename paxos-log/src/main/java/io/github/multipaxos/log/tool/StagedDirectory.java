package io.github.multipaxos.log.tool;

import io.github.multipaxos.files.OwnerOnly;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A temporary directory that becomes a data directory when it is complete. It is deleted if the
 * command fails or is terminated before that. After a kill or a power cut, the next attempt deletes
 * it.
 *
 * <p>If the target does not exist, the temporary directory lies beside it and is renamed. An
 * existing target may be a mount point, which cannot be replaced. The temporary directory then lies
 * inside it, and the files are moved up, the identity file last. A node refuses a directory that
 * has other files but no identity, so it never starts with a part of the data.
 */
public final class StagedDirectory implements Closeable {

  private static final String BESIDE = ".unfinished";

  /** Not a hidden name: a node ignores hidden files, and would take the target for empty. */
  private static final String INSIDE = LogFormat.STAGED;

  private static final String IN_PLACE = " To recover from this data, use --in-place instead";

  private final Path target;
  private final Path path;
  private final Thread onTermination;
  private boolean isPublished;
  private boolean isDiscarded;

  private StagedDirectory(Path target, Consumer<String> warnings) {
    this.target = target;
    this.path = pathFor(target);
    this.onTermination = new Thread(() -> discardOrWarn(warnings), "paxos-discard");
  }

  /** Returns the temporary directory of a target. */
  static Path pathFor(Path target) {
    return Files.isDirectory(target)
        ? target.resolve(INSIDE)
        : target.resolveSibling(target.getFileName() + BESIDE);
  }

  /**
   * Creates the temporary directory, after deleting what an earlier attempt has left.
   *
   * @throws IOException if the target is not empty, or another command is writing it
   */
  static StagedDirectory begin(Path target, Consumer<String> warnings) throws IOException {
    requireEmpty(target);
    StagedDirectory staged = new StagedDirectory(target, warnings);
    Survivor.requireUnused(staged.path);
    staged.deleteFiles();
    try {
      Runtime.getRuntime().addShutdownHook(staged.onTermination);
    } catch (IllegalStateException e) {
      throw staged.interrupted();
    }
    staged.open(directory -> directory);
    return staged;
  }

  public static void requireEmpty(Path target) throws IOException {
    if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    String advice = "; name an empty directory, or one that does not exist yet";
    if (!Files.isDirectory(target)) {
      throw new IOException(target + " exists already, and is not a directory" + advice);
    }
    Survivor.requireUnused(target);
    List<String> names = namesIn(target);
    boolean isInterrupted = isInterrupted(target);
    for (String name : names) {
      boolean isLeftover = name.equals(INSIDE) || (isInterrupted && isWritten(name));
      if (!isLeftover && !name.equals(LogFormat.LOCK) && !DataDirectoryFiles.isIgnored(name)) {
        throw new IOException(
            target + " exists already, and contains " + name + adviceInHost(target, advice));
      }
    }
  }

  /** The other groups of a host must stay where they are, so another directory is of no use. */
  private static String adviceInHost(Path target, String otherwise) throws IOException {
    Path parent = target.getParent();
    if (new HostDirectory(target).isOfHost()) {
      return "; stop the host, and move all but 'groups' and 'host' out of it, into a new directory."
          + IN_PLACE;
    }
    return parent != null && parent.endsWith(LogFormat.GROUPS)
        ? "; stop the group, and move this directory out of "
            + parent
            + ", to a name that does not exist yet."
            + IN_PLACE
        : otherwise;
  }

  /** Returns whether an attempt may have moved some files into the target, but not the last. */
  private static boolean isInterrupted(Path target) {
    return Files.exists(target.resolve(INSIDE).resolve(LogFormat.IDENTITY))
        && !Files.exists(target.resolve(LogFormat.IDENTITY));
  }

  private static boolean isWritten(String name) {
    return DataDirectoryFiles.isOwn(name) || name.equals(NewCluster.ORIGIN);
  }

  private static List<String> namesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }

  /** Returns the directory to write to. */
  Path path() {
    return path;
  }

  /** Opens something in a directory. */
  interface Opener<T> {
    T open(Path directory) throws IOException;
  }

  /**
   * Opens something in the temporary directory, which it creates if necessary. Termination waits
   * for this, because a log that is being opened would create the directory again.
   */
  synchronized <T> T open(Opener<T> opener) throws IOException {
    if (isDiscarded) {
      throw interrupted();
    }
    new DiskDirectory(path).create();
    return opener.open(path);
  }

  private IOException interrupted() {
    return new IOException("interrupted; " + target + " was not written");
  }

  /** Makes the files appear in the target, durably. They must be closed and synced. */
  synchronized void publish() throws IOException {
    if (isDiscarded) {
      throw interrupted();
    }
    OwnerOnly.restrictAll(path); // so far, only the directory has protected the origin
    new DiskDirectory(path).force();
    if (path.startsWith(target)) {
      moveFilesUp();
    } else {
      Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
      new DiskDirectory(target.resolve("..").normalize()).force();
    }
    isPublished = true;
  }

  private void moveFilesUp() throws IOException {
    for (String name : namesIn(path)) {
      if (!name.equals(LogFormat.IDENTITY)) {
        moveUp(name);
      }
    }
    new DiskDirectory(target).force();
    moveUp(LogFormat.IDENTITY);
    Files.delete(path);
    new DiskDirectory(target).force();
  }

  private void moveUp(String name) throws IOException {
    Files.move(path.resolve(name), target.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private void deleteFiles() throws IOException {
    if (isInterrupted(target)) {
      for (String name : namesIn(target)) {
        if (isWritten(name)) {
          Files.delete(target.resolve(name));
        }
      }
    }
    if (Files.exists(path)) {
      List<String> names = namesIn(path);
      for (String name : names) {
        if (!isWritten(name)) {
          throw new IOException(
              path + " contains " + name + ", which this command did not write; move it away");
        }
      }
      for (String name : names) {
        Files.deleteIfExists(path.resolve(name));
      }
      Files.delete(path);
    }
  }

  private synchronized void discard() throws IOException {
    while (!isPublished && !isDiscarded) {
      try {
        deleteFiles();
        isDiscarded = true;
      } catch (DirectoryNotEmptyException e) {
        Thread.onSpinWait(); // the log is still open, and has created another file
      }
    }
  }

  private void discardOrWarn(Consumer<String> warnings) {
    try {
      discard();
    } catch (IOException e) {
      warnings.accept("cannot delete " + path + ": " + e.getMessage() + "; repeat the command");
    }
  }

  /** Deletes the temporary directory, unless it was published. */
  @Override
  public void close() throws IOException {
    discard();
    try {
      Runtime.getRuntime().removeShutdownHook(onTermination);
    } catch (IllegalStateException e) {
      // The process is being terminated, and the hook finds nothing left to do.
    }
  }
}
