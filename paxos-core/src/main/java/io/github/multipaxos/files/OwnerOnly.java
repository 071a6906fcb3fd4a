package io.github.multipaxos.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates files and directories that only their owner may use, and gives existing ones that mode.
 * On a file system without modes, they get the access that it gives them.
 */
public final class OwnerOnly {

  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> ALL = PosixFilePermissions.fromString("rwx------");

  private OwnerOnly() {}

  /** Opens a file, which the options may create. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return FileChannel.open(file, Set.of(options), mode(file, FILE));
  }

  /** Creates an empty file unless it exists, and returns it. */
  public static Path createFile(Path file) throws IOException {
    open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
    return file;
  }

  /** Creates a directory that does not exist yet, and returns it. */
  public static Path createDirectory(Path directory) throws IOException {
    return Files.createDirectory(directory, mode(directory, ALL));
  }

  /** Creates a directory and its parents, and returns it. Those that exist keep their modes. */
  public static Path createDirectories(Path directory) throws IOException {
    return Files.createDirectories(directory, mode(directory, ALL));
  }

  private static FileAttribute<?>[] mode(Path path, Set<PosixFilePermission> permissions) {
    return hasModes(path)
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
        : new FileAttribute<?>[0];
  }

  private static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /**
   * Takes all access from the group and from others. Leaves a symbolic link and its target alone.
   * Never fails: a file may be another user's, which this process uses through its group.
   *
   * @return false if all users are known to keep the right to read it
   */
  public static boolean restrict(Path path) {
    boolean isOpen = false;
    try {
      if (hasModes(path)) {
        PosixFileAttributes found =
            Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
        Set<PosixFilePermission> mode = new HashSet<>(found.permissions());
        isOpen = mode.contains(OTHERS_READ);
        if (!found.isSymbolicLink() && mode.retainAll(ALL)) {
          // With NOFOLLOW_LINKS, the JDK would open and close the file, which releases its lock.
          Files.setPosixFilePermissions(path, mode);
        }
      }
      return true;
    } catch (IOException e) {
      return !isOpen;
    }
  }

  /** Like {@link #restrict}, for a path and for all that is below it. */
  public static boolean restrictAll(Path path) {
    boolean isPrivate = restrict(path);
    if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
      try (Stream<Path> entries = Files.list(path)) {
        for (Path entry : entries.toList()) {
          isPrivate &= restrictAll(entry);
        }
      } catch (IOException | UncheckedIOException e) {
        // It is another user's, or the next start tries again.
      }
    }
    return isPrivate;
  }
}
