package io.github.multipaxos.log.identity;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.format.UnsupportedFormatException;
import io.github.multipaxos.logging.AsyncLogger;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A small file that stores its content twice. The copies are written one after the other, so at
 * least one of them is intact at any moment.
 *
 * @param <C> the type of a copy
 */
public final class DualCopyFile<C extends DualCopyFile.Copy> implements Closeable {

  private static final Logger LOG = AsyncLogger.of(DualCopyFile.class);

  private final String path;
  private final StorageFile file;
  private final Layout<C> layout;
  private C newest;
  private int target; // the older or damaged copy, which is written first
  private final boolean isOneDamaged;

  /** One copy of the content. */
  public interface Copy {
    /**
     * Returns a counter that increases with each update. The copy with the higher value is current.
     */
    long generation();

    /** Returns the encoded copy. @throws IOException if it is longer than the space for a copy */
    ByteBuffer encode() throws IOException;
  }

  /**
   * Reads one of the two copies (number 0 or 1) of the file's content; returns null if it is
   * damaged.
   */
  @FunctionalInterface
  public interface CopyReader<C> {
    /**
     * Reads a copy from the open file.
     *
     * @throws IOException if the disk cannot read the copy, or if its format is unsupported
     */
    @Nullable C read(String path, StorageFile file, int number) throws IOException;
  }

  /**
   * The layout of a kind of file.
   *
   * @param name the file name
   * @param content a description of the content, for error messages
   * @param distanceBytes the file offset of the second copy; the first is at offset 0
   * @param reservedBytes the space preallocated for each copy when the file is created; 0 for none
   * @param remedy what the operator should do if both copies are damaged
   * @param reader reads a copy
   */
  public record Layout<C>(
      String name,
      String content,
      int distanceBytes,
      int reservedBytes,
      String remedy,
      CopyReader<C> reader) {

    /** Returns the offset at which copy 0 or 1 begins. */
    public long offset(int copy) {
      return (long) copy * distanceBytes;
    }

    /** Returns the maximum length of a copy. */
    public int copyBytes() {
      return reservedBytes > 0 ? reservedBytes : distanceBytes;
    }
  }

  private DualCopyFile(
      String path, StorageFile file, Layout<C> layout, C newest, int target, boolean isOneDamaged) {
    this.path = path;
    this.file = file;
    this.layout = layout;
    this.newest = newest;
    this.target = target;
    this.isOneDamaged = isOneDamaged;
  }

  /** Creates the file durably. */
  static <C extends Copy> void create(StorageDirectory directory, Layout<C> layout, C first)
      throws IOException {
    String unfinished = layout.name() + LogFormat.UNFINISHED;
    try (StorageFile file = directory.createFile(unfinished)) {
      for (int copy = 0; copy < 2; copy++) {
        if (layout.reservedBytes() > 0) {
          file.write(ByteBuffer.allocate(layout.reservedBytes()), layout.offset(copy));
        }
        file.write(first.encode(), layout.offset(copy));
      }
      file.force(true);
    }
    directory.rename(unfinished, layout.name());
    directory.force();
  }

  /**
   * Opens the file.
   *
   * @throws DamagedLogException if neither copy is intact
   */
  static <C extends Copy> DualCopyFile<C> open(StorageDirectory directory, Layout<C> layout)
      throws IOException {
    StorageFile file = directory.openFile(layout.name());
    try {
      return load(directory.pathOf(layout.name()), file, layout);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static <C extends Copy> DualCopyFile<C> load(
      String path, StorageFile file, Layout<C> layout) throws IOException {
    IOException unreadable = new IOException("cannot read " + path);
    C first = read(path, file, layout, 0, unreadable);
    C second = read(path, file, layout, 1, unreadable);
    if (first != null && second != null) {
      boolean firstHolds = first.generation() >= second.generation();
      return new DualCopyFile<>(
          path, file, layout, firstHolds ? first : second, firstHolds ? 1 : 0, false);
    } else if (first != null) {
      return fromIntactCopy(path, file, layout, first, 1, unreadable);
    } else if (second != null) {
      return fromIntactCopy(path, file, layout, second, 0, unreadable);
    }
    if (unreadable.getSuppressed().length > 0) {
      throw DamagedLogException.unreadable(
          path, 0, layout.content(), (IOException) unreadable.getSuppressed()[0]);
    }
    throw new DamagedLogException(
        path, 0, "both copies of " + layout.content() + " are damaged", layout.remedy());
  }

  /**
   * Reads one copy of the content. Returns null if the copy is damaged or an I/O error occurs. An
   * I/O error is attached to {@code unreadable} as a suppressed exception.
   */
  private static <C extends Copy> @Nullable C read(
      String path, StorageFile file, Layout<C> layout, int copy, IOException unreadable)
      throws IOException {
    try {
      return layout.reader().read(path, file, copy);
    } catch (UnsupportedFormatException e) {
      throw e;
    } catch (IOException e) {
      unreadable.addSuppressed(e);
      return null;
    }
  }

  private static <C extends Copy> DualCopyFile<C> fromIntactCopy(
      String path,
      StorageFile file,
      Layout<C> layout,
      C intact,
      int damaged,
      IOException unreadable) {
    LOG.warn(
        "one copy of {} {}, uses the other one file={} offset={}",
        layout.content(),
        unreadable.getSuppressed().length > 0
            ? "cannot be read (" + unreadable.getSuppressed()[0].getMessage() + ")"
            : "is damaged",
        path,
        layout.offset(damaged));
    return new DualCopyFile<>(path, file, layout, intact, damaged, true);
  }

  String path() {
    return path;
  }

  /**
   * Returns the content of the last synced write; before the first synced write, the content that
   * was read when the file was opened.
   */
  C newest() {
    return newest;
  }

  /**
   * Writes and syncs both copies, the older one first. Both then have the new content, so later
   * damage to one of them loses nothing.
   */
  void write(C copy) throws IOException {
    try {
      write(copy, target);
      write(copy, 1 - target);
    } catch (IOException e) {
      throw new IOException("cannot write " + path + ": " + FileErrors.reason(e), e);
    }
    newest = copy;
  }

  /**
   * Rewrites the content that was read when the file was opened, to make sure that it is durable
   * (rule D3). The previous process may have crashed before it synced the newer copy, so that only
   * the older copy is durable. This method therefore rewrites and syncs the newer copy before it
   * overwrites the older one. Because the newer copy is synced first, a crash at any point leaves
   * one durable copy.
   */
  void rewrite() throws IOException {
    if (!isOneDamaged) {
      write(newest, 1 - target);
    }
    write(newest);
  }

  /**
   * Overwrites one of the two copies without a sync. Every call overwrites the same copy. A power
   * cut may undo the write or damage that copy. The other copy then still has the content of the
   * last {@link #write(Copy)}.
   */
  void writeUnsynced(C copy) throws IOException {
    try {
      file.write(copy.encode(), layout.offset(target));
    } catch (IOException e) {
      throw new IOException("cannot write " + path + ": " + FileErrors.reason(e), e);
    }
  }

  private void write(C copy, int place) throws IOException {
    file.write(copy.encode(), layout.offset(place));
    file.force(true);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
