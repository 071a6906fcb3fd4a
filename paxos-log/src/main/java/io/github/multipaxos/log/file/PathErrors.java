package io.github.multipaxos.log.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Builds error messages that explain a file system error and tell the operator how to fix it. The
 * messages of Java's own exceptions often contain only the path.
 */
final class PathErrors {

  private PathErrors() {}

  /**
   * Returns an exception that explains {@code cause}.
   *
   * @param attempt the operation that failed, as in "create"
   * @param path the path on which it failed
   */
  static IOException explain(String attempt, Path path, FileSystemException cause) {
    Path at = cause.getFile() == null ? path : Path.of(cause.getFile());
    return new IOException("cannot " + attempt + " " + path + ": " + reason(at, cause), cause);
  }

  private static String reason(Path at, FileSystemException cause) {
    String reason = cause.getReason();
    if (cause instanceof AccessDeniedException) {
      return "permission denied for user "
          + System.getProperty("user.name")
          + "; give this user permission to read, write and enter the directory, or configure"
          + " another one";
    } else if (cause instanceof FileAlreadyExistsException && Files.isSymbolicLink(at)) {
      return at
          + " is a symbolic link to "
          + targetOf(at)
          + ", which does not exist; create that directory, or configure another one";
    } else if (cause instanceof FileAlreadyExistsException) {
      return at + " is a file, not a directory; configure another path";
    } else if (reason != null && reason.equalsIgnoreCase("read-only file system")) {
      // Java has no type for EROFS. This foreign text selects only the advice.
      return "the file system is read-only; mount it for writing, or configure another directory";
    }
    return FileErrors.reason(cause);
  }

  private static String targetOf(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException e) {
      return "an unknown target";
    }
  }
}
