package io.github.multipaxos.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates a file atomically: writes a temporary file in the target directory, and renames it when
 * it is complete.
 *
 * <p>A process that crashes leaves its temporary file behind, and the next write to the same target
 * deletes it. Files that are still being written are protected from this cleanup by a file lock,
 * which is released when the process exits.
 */
public final class UnfinishedFile implements Closeable {

  private static final String EXTENSION = ".unfinished";

  /**
   * The temporary files of this process. Cleanup skips them, because closing a second channel to a
   * file would release its lock.
   */
  private static final Set<Path> OWN = ConcurrentHashMap.newKeySet();

  private final Path target;
  private final Path path;
  private final FileChannel channel;

  private UnfinishedFile(Path target, Path path, FileChannel channel) {
    this.target = target;
    this.path = path;
    this.channel = channel;
  }

  /**
   * Checks that a backup can be saved to an absolute path.
   *
   * @throws FileAlreadyExistsException if the file exists
   * @throws NoSuchFileException if its directory does not exist
   */
  public static void requireNew(Path file) throws IOException {
    Path directory = file.getParent();
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(
          file.toString(),
          null,
          "it exists already, and a backup never replaces a file; choose another name");
    }
    if (directory == null || !Files.isDirectory(directory)) {
      throw new NoSuchFileException(
          String.valueOf(directory), null, "it is not a directory; create it first");
    }
  }

  /**
   * Creates a temporary file that only its owner can read.
   *
   * @param target the absolute path of the finished file
   */
  public static UnfinishedFile create(Path target) throws IOException {
    deleteLeftovers(target);
    Optional<UnfinishedFile> created = Optional.empty();
    while (created.isEmpty()) {
      created = attempt(target);
    }
    return created.get();
  }

  /**
   * Creates and locks a temporary file. Returns empty if, before the lock was taken, another
   * process mistook the new file for the leftover of a crash and began to delete it.
   */
  private static Optional<UnfinishedFile> attempt(Path target) throws IOException {
    Path path = Files.createTempFile(target.getParent(), target.getFileName() + ".", EXTENSION);
    OWN.add(path);
    try {
      FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE);
      UnfinishedFile created = new UnfinishedFile(target, path, channel);
      if (isLockable(channel, true) && Files.exists(path)) {
        return Optional.of(created);
      }
      created.close();
    } catch (NoSuchFileException e) {
      OWN.remove(path);
    }
    return Optional.empty();
  }

  private static void deleteLeftovers(Path target) throws IOException {
    DirectoryStream.Filter<Path> isLeftover =
        file ->
            String.valueOf(file.getFileName()).startsWith(target.getFileName() + ".")
                && file.toString().endsWith(EXTENSION)
                && Files.isRegularFile(file)
                && !OWN.contains(file);
    try (DirectoryStream<Path> leftovers =
        Files.newDirectoryStream(target.getParent(), isLeftover)) {
      for (Path file : leftovers) {
        deleteUnlessLocked(file);
      }
    }
  }

  private static void deleteUnlessLocked(Path file) {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      if (isLockable(channel, false)) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      return; // another user's file, or already deleted: neither should fail the backup
    }
  }

  /**
   * Tries to lock a file. The lock is held until the channel is closed.
   *
   * @param otherwise the value to return if the file system does not support locks
   * @return true if the lock was acquired, false if the file is already locked
   */
  private static boolean isLockable(FileChannel channel, boolean otherwise) {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    } catch (IOException e) {
      return otherwise;
    }
  }

  public FileChannel channel() {
    return channel;
  }

  /**
   * Makes the content durable, and publishes the file under its target name.
   *
   * @throws FileAlreadyExistsException if the target has been created in the meantime
   */
  public void finish() throws IOException {
    channel.force(true);
    try {
      Files.createLink(target, path); // unlike a move, it never replaces a file
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (FileSystemException | UnsupportedOperationException e) {
      Files.move(path, target); // the file system does not support hard links
    }
  }

  /** Deletes the temporary file. A finished file remains under its target name. */
  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(path);
    } finally {
      OWN.remove(path);
    }
  }
}
