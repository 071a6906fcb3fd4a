package io.github.multipaxos.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Operations on the directories through which a store and the node exchange files. */
public final class FileTrees {

  /** The directory of {@link #fillWithoutSyncs}, whose filler calls a static method to copy. */
  private static final ThreadLocal<Path> UNSYNCED = new ThreadLocal<>();

  private FileTrees() {}

  /** Returns the files below a directory by their relative names, with slashes as separators. */
  public static SortedMap<String, Path> filesIn(Path directory) throws IOException {
    SortedMap<String, Path> files = new TreeMap<>();
    for (Path path : walk(directory)) {
      String name = nameOf(path, directory);
      if (Files.isRegularFile(path, NOFOLLOW_LINKS)) {
        files.put(name, path);
      } else if (!Files.isDirectory(path, NOFOLLOW_LINKS)) {
        throw new IOException(
            "linkInto() has created "
                + name
                + ", which is not a regular file; use hard links or copies, not symbolic links");
      }
    }
    return files;
  }

  static String nameOf(Path path, Path directory) {
    return directory.relativize(path).toString().replace(File.separatorChar, '/');
  }

  /** Returns whether there is a file below a directory. Stops at the first. */
  public static boolean hasFiles(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.anyMatch(it -> !Files.isDirectory(it, NOFOLLOW_LINKS));
    }
  }

  /** Returns the files that can be read below a directory, also through symbolic links. */
  public static List<Path> readableIn(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        directory,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && Files.isReadable(file)) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE; // such as the lost+found of a volume
          }
        });
    return files;
  }

  /** Returns the path for a name of {@link #filesIn}, and creates its parent directories. */
  public static Path place(Path directory, String name) throws IOException {
    Path path = directory.resolve(name);
    if (name.contains("/")) {
      OwnerOnly.createDirectories(Objects.requireNonNull(path.getParent()));
    }
    return path;
  }

  /** Creates a hard link. Where that is impossible, creates a copy and syncs its content. */
  public static void linkOrCopy(Path file, Path link) throws IOException {
    try {
      Files.createLink(link, file);
    } catch (FileAlreadyExistsException | NoSuchFileException e) {
      throw e;
    } catch (FileSystemException | UnsupportedOperationException | ProviderMismatchException e) {
      Files.copy(file, link);
      Path unsynced = UNSYNCED.get();
      if (unsynced == null || !link.startsWith(unsynced)) {
        sync(link);
      }
    }
  }

  /** Puts files into a directory. */
  public interface Filler {
    void fill(Path directory) throws IOException;
  }

  /** Runs a filler whose copies the caller syncs later, when no commands wait for that. */
  public static void fillWithoutSyncs(Path directory, Filler filler) throws IOException {
    UNSYNCED.set(directory);
    try {
      filler.fill(directory);
    } finally {
      UNSYNCED.remove();
    }
  }

  /** Makes the content of a file durable, but not its name. */
  public static void sync(Path file) throws IOException {
    // Windows syncs only a file that is open for writing.
    try (FileChannel channel =
        FileChannel.open(
            file, Files.isWritable(file) ? StandardOpenOption.WRITE : StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Makes the names in a directory durable. */
  public static void syncNames(Path directory) throws IOException {
    if (File.separatorChar == '/') { // Windows opens no directory
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  /** Makes all contents and names below a directory durable. */
  public static void syncAll(Path directory) throws IOException {
    for (Path path : walk(directory)) {
      if (Files.isDirectory(path)) {
        syncNames(path);
      } else {
        sync(path);
      }
    }
  }

  /** Copies the files of {@link #readableIn} into another directory. */
  public static void copy(Path from, Path to) throws IOException {
    for (Path file : readableIn(from)) {
      Files.copy(file, place(to, nameOf(file, from)));
    }
  }

  /** Returns whether a file is known to have, or not to have, another hard link. */
  public static Optional<Boolean> isShared(Path file) throws IOException {
    try {
      return Optional.of(((Number) Files.getAttribute(file, "unix:nlink")).intValue() > 1);
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns whether two paths, which need not exist, are known to be on different mounts. */
  public static boolean areOnTwoMounts(Path one, Path other) {
    try {
      return !mountOf(one).equals(mountOf(other));
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  private static FileStore mountOf(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    return parent == null || Files.exists(path) ? Files.getFileStore(path) : mountOf(parent);
  }

  /** Returns a file with content below a directory. Leaves out what a new volume may have. */
  public static Optional<Path> anyDataIn(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    List<Path> entries;
    try (Stream<Path> paths = Files.list(directory)) {
      entries = paths.sorted().toList();
    }
    for (Path entry : entries) {
      String name = entry.getFileName().toString();
      if (!name.startsWith(".") && !name.equals("lost+found")) {
        Optional<Path> data =
            Files.isRegularFile(entry) && Files.size(entry) > 0
                ? Optional.of(entry)
                : anyDataIn(entry);
        if (data.isPresent()) {
          return data;
        }
      }
    }
    return Optional.empty();
  }

  /** Deletes a directory with its content, if it exists. Follows no symbolic link. */
  public static void delete(Path directory) throws IOException {
    if (Files.exists(directory, NOFOLLOW_LINKS)) {
      List<Path> paths = walk(directory);
      for (int i = paths.size() - 1; i >= 0; i--) {
        Files.deleteIfExists(paths.get(i));
      }
    }
  }

  private static List<Path> walk(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.toList();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
