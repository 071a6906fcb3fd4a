package io.github.multipaxos.log.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Extracts the reason from a file error, for messages that already contain the path. */
public final class FileErrors {

  private FileErrors() {}

  /**
   * Returns the reason for the error, without the path. For exceptions whose message is only the
   * path, the reason is derived from the exception type.
   */
  public static String reason(IOException e) {
    if (e instanceof NoSuchFileException) {
      return "no such file or directory";
    }
    if (e instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (e instanceof FileAlreadyExistsException) {
      return "the file already exists";
    }
    if (e instanceof FileSystemException named) {
      return named.getReason() != null ? named.getReason() : e.getClass().getSimpleName();
    }
    return String.valueOf(e.getMessage());
  }
}
