package io.github.multipaxos.log.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes to one file with direct I/O, if the file system supports it. Opens the channel on the
 * first write.
 */
final class DirectIo implements Closeable {

  private final FileKey name;
  private final boolean isDurable;
  private boolean isOpened;
  private @Nullable DirectChannel channel;

  /**
   * Creates a writer without opening the file.
   *
   * @param isDurable whether each write is durable when it returns; otherwise it becomes durable
   *     with the next sync
   */
  DirectIo(FileKey name, boolean isDurable) {
    this.name = name;
    this.isDurable = isDurable;
  }

  /**
   * Tries to write the bytes with direct I/O. Returns false, and writes nothing, if direct I/O is
   * unavailable or the bytes are not block-aligned.
   */
  boolean write(ByteBuffer source, long offset) throws IOException {
    if (!isOpened) {
      isOpened = true;
      channel = DirectChannel.open(name, isDurable);
    }
    if (channel == null || !channel.accepts(source, offset)) {
      return false;
    }
    channel.write(source, offset);
    return true;
  }

  /** Closes the channel. Later writes return false. */
  @Override
  public void close() throws IOException {
    isOpened = true;
    DirectChannel closing = channel;
    channel = null;
    if (closing != null) {
      closing.close();
    }
  }
}
