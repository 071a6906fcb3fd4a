package io.github.multipaxos.log.file;

import static java.nio.file.StandardOpenOption.READ;

import io.github.multipaxos.files.OwnerOnly;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directory on disk. */
public final class DiskDirectory implements StorageDirectory {

  public static final boolean WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

  private final Path directory;

  /** The directories whose names, and those of their ancestors, are known to be durable. */
  private final Set<Path> durable;

  /**
   * The channel used to sync the directory. It stays open as long as the lock is held, so that a
   * sync needs no free file descriptor.
   */
  private volatile @Nullable FileChannel channelOfDirectory;

  /** Kept, because finding it reads the table of mounts. */
  private volatile @Nullable FileStore disk;

  /** Creates a handle for a directory, which need not exist yet. */
  public DiskDirectory(Path directory) {
    this(directory, ConcurrentHashMap.newKeySet());
  }

  /**
   * Creates one of many handles, which sync their common ancestors only once.
   *
   * @param durable a thread-safe set that these handles share; empty at first
   */
  public DiskDirectory(Path directory, Set<Path> durable) {
    this.directory = directory.toAbsolutePath().normalize();
    this.durable = durable;
  }

  @Override
  public String pathOf(String name) {
    return directory.resolve(name).toString();
  }

  @Override
  public void create() throws IOException {
    try {
      if (!holdsFiles()) {
        create(directory);
      }
    } catch (FileSystemException e) {
      throw PathErrors.explain("create the directory", directory, e);
    }
  }

  /** A directory without files may have been created just now, as the parent of another log. */
  private boolean holdsFiles() throws IOException {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    return list().stream().anyMatch(name -> Files.isRegularFile(directory.resolve(name)));
  }

  private void create(Path wanted) throws IOException {
    if (Files.isDirectory(wanted)) {
      if (!durable.contains(wanted)) {
        forceAncestors(wanted);
      }
      return;
    }
    durable.remove(wanted);
    Path parent = wanted.getParent();
    if (parent != null) {
      create(parent);
      durable.add(parent);
    }
    try {
      OwnerOnly.createDirectory(wanted);
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(wanted)) { // otherwise another log has just created it
        throw e;
      }
    }
    if (parent != null) {
      force(parent);
    }
  }

  /** Another log may have created this directory a moment ago, and not synced its name yet. */
  private static void forceAncestors(Path existing) {
    try {
      for (Path above = existing.getParent(); above != null; above = above.getParent()) {
        force(above);
      }
    } catch (IOException e) {
      // A directory that this user cannot sync is not one in which a log has created another.
    }
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    } catch (AccessDeniedException e) {
      throw PathErrors.explain("list", directory, e);
    }
  }

  @Override
  public StorageFile createFile(String name) throws IOException {
    return DiskFile.create(directory.resolve(name));
  }

  @Override
  public StorageFile openFile(String name) throws IOException {
    try {
      return DiskFile.open(directory.resolve(name));
    } catch (AccessDeniedException e) {
      throw PathErrors.explain("open", directory.resolve(name), e);
    }
  }

  @Override
  public StorageFile openToRead(String name) throws IOException {
    return DiskFile.openToRead(directory.resolve(name));
  }

  @Override
  public Optional<Path> path() {
    return Optional.of(directory);
  }

  @Override
  public long usableBytes() {
    try {
      FileStore known = disk;
      FileStore found = known != null ? known : Files.getFileStore(directory);
      disk = found;
      return found.getTotalSpace() > 0 ? found.getUsableSpace() : Long.MAX_VALUE;
    } catch (IOException | UnsupportedOperationException e) {
      return Long.MAX_VALUE;
    }
  }

  @Override
  public BooleanSupplier watch(String name) throws IOException {
    return FileKey.of(directory.resolve(name))::isGone;
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.delete(directory.resolve(name));
  }

  @Override
  public void force() throws IOException {
    FileChannel held = channelOfDirectory;
    if (held != null && held.isOpen()) {
      held.force(true);
    } else {
      force(directory);
    }
  }

  private static void force(Path directory) throws IOException {
    if (WINDOWS) {
      return; // Windows cannot open a directory; NTFS journals directory entries
    }
    try (FileChannel channel = FileChannel.open(directory, READ)) {
      channel.force(true);
    }
  }

  @Override
  public Closeable lock(String name) throws IOException {
    DirectoryLock lock;
    try {
      lock = DirectoryLock.acquire(directory, name);
    } catch (FileSystemException e) {
      throw PathErrors.explain("lock", directory.resolve(name), e);
    }
    try {
      FileChannel channel = WINDOWS ? null : FileChannel.open(directory, READ);
      channelOfDirectory = channel;
      return () -> {
        try (lock) {
          if (channel != null) {
            channel.close();
          }
        }
      };
    } catch (FileSystemException e) {
      lock.close();
      throw PathErrors.explain("lock", directory.resolve(name), e);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  @Override
  public String toString() {
    return directory.toString();
  }
}
