package io.github.multipaxos.log.file;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.multipaxos.files.OwnerOnly;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive use of a directory, held as a lock on one of its files. It keeps out other
 * processes, and other holders in this process, also those of another class loader.
 */
public final class DirectoryLock implements Closeable {

  // On POSIX systems a file lock belongs to the whole process, and closing any channel of the file
  // releases it. A second attempt in this process must therefore be refused before it opens the
  // file. A static table cannot do that, because each class loader has its own. The JVM has one
  // table of file locks for all of them, and identifies files by inode, whatever the path. So the
  // holder first takes a lock on the directory itself, the "claim", whose only purpose is the entry
  // in that table. The claim is shared, and keeps no other process out.

  /**
   * The channels that found their file locked by code in this JVM that takes no claim, such as an
   * earlier release. They must stay open, and the next attempt on the same file uses them again.
   */
  private static final Map<Object, FileChannel> KEPT_OPEN = new HashMap<>();

  private static boolean isPinned;

  private final @Nullable FileChannel claim;
  private final FileChannel file;

  private DirectoryLock(@Nullable FileChannel claim, FileChannel file) {
    this.claim = claim;
    this.file = file;
  }

  /**
   * Locks the file {@code name} of a directory, and creates the file if it is missing. Does not
   * wait. All who use the directory must pass the same name.
   *
   * @throws IOException if this or another process holds the lock, or the directory does not exist
   */
  public static synchronized DirectoryLock acquire(Path directory, String name) throws IOException {
    FileChannel claim = DiskDirectory.WINDOWS ? null : claim(directory);
    try {
      return new DirectoryLock(claim, lock(directory, directory.resolve(name)));
    } catch (IOException | RuntimeException e) {
      if (claim != null) {
        claim.close();
      }
      throw e;
    }
  }

  /** Returns the channel that holds the claim; null if the file system cannot lock a directory. */
  private static @Nullable FileChannel claim(Path directory) throws IOException {
    FileChannel channel = FileChannel.open(directory, READ);
    try {
      if (channel.tryLock(0, Long.MAX_VALUE, true) != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      channel.close();
      throw openInThisProcess(directory);
    } catch (IOException unsupported) {
      // The lock on the file is safe without a claim; see keepOpen.
    }
    channel.close();
    return null;
  }

  private static FileChannel lock(Path directory, Path path) throws IOException {
    FileChannel kept = Files.exists(path) ? KEPT_OPEN.remove(keyOf(path)) : null;
    FileChannel channel = kept == null ? OwnerOnly.open(path, CREATE, WRITE) : kept;
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
      throw new IOException(
          directory
              + " is in use by another process; stop that process, or configure another data"
              + " directory for this node");
    } catch (OverlappingFileLockException e) {
      if (DiskDirectory.WINDOWS) {
        channel.close(); // there, a lock belongs to its channel
      } else {
        keepOpen(path, channel);
      }
      throw openInThisProcess(directory);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Keeps a channel open even if the refused application is undeployed. The garbage collector
   * closes an unreachable channel, so a shutdown hook keeps this class and its table reachable.
   */
  @SuppressWarnings("ReachabilityFenceUsage") // the fence guards no block; it is only a reference
  private static void keepOpen(Path path, FileChannel channel) throws IOException {
    KEPT_OPEN.put(keyOf(path), channel);
    if (!isPinned) {
      isPinned = true;
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> Reference.reachabilityFence(KEPT_OPEN), "paxos-lock-files"));
    }
  }

  private static Object keyOf(Path path) throws IOException {
    Object inode = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    return inode == null ? path.toRealPath() : inode;
  }

  private static IOException openInThisProcess(Path directory) {
    return new IOException(
        directory + " is already open in this process; close the log or store that uses it first");
  }

  /** Releases the lock, and leaves its file. Does nothing the second time. */
  @Override
  public void close() throws IOException {
    try (claim) { // last, so that the next holder opens the file after this one closed it
      file.close();
    }
  }
}
