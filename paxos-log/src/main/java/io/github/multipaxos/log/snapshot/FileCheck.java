package io.github.multipaxos.log.snapshot;

import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Compares a file of the {@link FilePool} with its entry in a manifest, piece by piece. */
public final class FileCheck {

  private static final int WINDOW_BYTES = 1 << 16;

  private final StorageDirectory directory;
  private final FileEntry entry;
  private final CRC32C crc = new CRC32C();
  private long offset;

  FileCheck(StorageDirectory directory, FileEntry entry) {
    this.directory = directory;
    this.entry = entry;
  }

  /** Reads a whole file, and returns what is wrong with it. */
  public static Optional<String> problemOf(StorageDirectory directory, FileEntry entry)
      throws ShortageException {
    return new FileCheck(directory, entry).proceed(Long.MAX_VALUE);
  }

  FileEntry entry() {
    return entry;
  }

  boolean isDone() {
    return offset == entry.bytes();
  }

  /** Checks the length, reads up to {@code bytes} more, and returns what is wrong. */
  Optional<String> proceed(long bytes) throws ShortageException {
    String name = FilePool.nameOf(entry);
    String subject = directory.pathOf(name) + ", which is the store's " + entry.name() + ", ";
    StorageFile file;
    try {
      file = directory.openToRead(name);
    } catch (NoSuchFileException e) {
      return Optional.of(subject + "is missing");
    } catch (IOException e) {
      String problem = subject + "cannot be opened: " + FileErrors.reason(e);
      if (DiskErrors.shortageOrFailure(problem, e) instanceof ShortageException shortage) {
        throw shortage; // no damage: the process may have run out of file descriptors
      }
      return Optional.of(problem);
    }
    try (file) {
      return read(file, offset + Math.min(bytes, entry.bytes() - offset)).map(subject::concat);
    } catch (IOException e) {
      return Optional.of(subject + "cannot be read: " + FileErrors.reason(e));
    }
  }

  private Optional<String> read(StorageFile file, long end) throws IOException {
    ByteBuffer window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, end - offset));
    while (offset < end) {
      window.clear().limit((int) Math.min(WINDOW_BYTES, end - offset));
      int count = file.read(window, offset);
      if (count <= 0) {
        break;
      }
      crc.update(window.flip());
      offset += count;
    }
    if (file.size() != entry.bytes() || offset < end) {
      return Optional.of("has " + file.size() + " bytes instead of " + entry.bytes());
    }
    return isDone() && (int) crc.getValue() != entry.checksum()
        ? Optional.of("has a wrong checksum")
        : Optional.empty();
  }
}
