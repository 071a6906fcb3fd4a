package io.github.multipaxos.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Operations on the directories through which a store and the node exchange files. */
public final class FileTrees {

  private FileTrees() {}

  /** Returns the files below a directory by their relative names, with slashes as separators. */
  public static SortedMap<String, Path> filesIn(Path directory) throws IOException {
    SortedMap<String, Path> files = new TreeMap<>();
    for (Path path : walk(directory)) {
      String name = directory.relativize(path).toString().replace(File.separatorChar, '/');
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

  /** Returns the path for a name of {@link #filesIn}, and creates its parent directories. */
  public static Path place(Path directory, String name) throws IOException {
    Path path = directory.resolve(name);
    if (name.contains("/")) {
      Files.createDirectories(path.getParent());
    }
    return path;
  }

  /** Creates a hard link, or a copy where that is impossible. */
  public static void linkOrCopy(Path file, Path link) throws IOException {
    try {
      Files.createLink(link, file);
    } catch (FileAlreadyExistsException | NoSuchFileException e) {
      throw e;
    } catch (FileSystemException | UnsupportedOperationException e) {
      Files.copy(file, link);
    }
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
