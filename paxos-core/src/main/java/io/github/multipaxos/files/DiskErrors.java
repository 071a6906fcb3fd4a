package io.github.multipaxos.files;

import io.github.multipaxos.spi.ShortageException;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;

/**
 * Tells an error of a file that passes from one that says that the disk fails.
 *
 * <p>Neither Java nor RocksDB has codes for these errors, so this reads the texts of the C library,
 * as glibc, musl and macOS word them.
 */
public final class DiskErrors {

  private static final List<String> OF_FAILING_DISK =
      List.of(
          "Input/output error",
          "I/O error",
          "Read-only file system",
          "Structure needs cleaning",
          "Bad message",
          "No such device",
          "Device not configured",
          "Stale file handle",
          "Stale NFS file handle",
          "Transport endpoint is not connected");

  private static final List<String> OF_SHORT_PROCESS =
      List.of(
          "Too many open files",
          "No file descriptors available",
          "Cannot allocate memory",
          "Out of memory",
          "Resource temporarily unavailable");

  /** A call that has failed may have closed several files again. */
  private static final int SPARE_DESCRIPTORS = 16;

  private static final File NULL_DEVICE = new File("/dev/null");

  private DiskErrors() {}

  /**
   * Returns the exception for an operation that can be repeated: a {@link ShortageException},
   * unless the cause is known to come from a failing disk. An unknown cause must not make intact
   * data count as damaged.
   */
  public static IOException shortageOrFailure(String message, IOException cause) {
    String reason =
        cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
    return reason != null && OF_FAILING_DISK.stream().anyMatch(reason::contains)
        ? new IOException(message + "; check the disk", cause)
        : new ShortageException(message, cause);
  }

  /**
   * Returns whether a file could not be opened for lack of descriptors or of memory. The text may
   * be translated, so an unknown one counts while the process is short of descriptors.
   */
  public static boolean isShortageOfProcess(String error) {
    for (String text : OF_SHORT_PROCESS) {
      if (error.contains(text)) {
        return true;
      }
    }
    return NULL_DEVICE.exists() && !canOpen(SPARE_DESCRIPTORS);
  }

  private static boolean canOpen(int files) {
    try (FileInputStream file = new FileInputStream(NULL_DEVICE)) {
      return file.getFD().valid() && (files == 1 || canOpen(files - 1));
    } catch (IOException e) {
      return false;
    }
  }
}
