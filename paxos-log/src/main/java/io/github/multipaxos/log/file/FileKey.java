package io.github.multipaxos.log.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * The path by which a file was opened, and the identity of the file. When the path is opened again,
 * the identity shows whether the path still refers to the same file.
 *
 * @param path the path
 * @param key the identity of the file in its file system, such as device and inode number; null if
 *     the system provides none
 */
record FileKey(Path path, @Nullable Object key) {

  static FileKey of(Path path) throws IOException {
    return new FileKey(path, keyOf(path));
  }

  private static @Nullable Object keyOf(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /** Returns whether the path still refers to the same file. */
  boolean isCurrent() throws IOException {
    return key != null && key.equals(keyOf(path));
  }

  /**
   * Returns whether the path is known to lead to no file, or to another one. Needs no file
   * descriptor. Any other error proves nothing: if the disk fails, the next write finds out.
   */
  boolean isGone() {
    try {
      Object now = keyOf(path);
      return key != null && now != null && !key.equals(now);
    } catch (IOException e) {
      Path directory = path.getParent();
      return e instanceof NoSuchFileException
          || (directory != null && Files.isRegularFile(directory));
    }
  }
}
