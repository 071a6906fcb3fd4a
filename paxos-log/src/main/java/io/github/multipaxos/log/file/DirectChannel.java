package io.github.multipaxos.log.file;

import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.multipaxos.logging.AsyncLogger;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes whole blocks of an existing file with direct I/O ({@code O_DIRECT}), which bypasses the
 * page cache. If the channel is opened with {@code isDurable}, each write is durable when it
 * returns ({@code O_DSYNC}). Compared with a buffered write followed by a sync, a durable direct
 * write takes one system call instead of two. A direct write also takes half the CPU time, because
 * the kernel neither copies the data to the cache nor searches the cache for dirty pages.
 *
 * <p>Used on Linux only, because on other systems an {@code O_DSYNC} write gives a weaker
 * durability guarantee than a sync.
 */
final class DirectChannel implements Closeable {

  private static final Logger LOG = AsyncLogger.of(DirectChannel.class);

  private static final @Nullable OpenOption DIRECT =
      System.getProperty("os.name", "").equals("Linux") ? option() : null;

  private final FileChannel channel;
  private final int blockBytes;

  private DirectChannel(FileChannel channel, int blockBytes) {
    this.channel = channel;
    this.blockBytes = blockBytes;
  }

  /**
   * Returns the JDK's option for direct I/O; null if this JDK has none. The option is looked up by
   * name, because it is not part of Java SE and some compilers refuse to import it.
   */
  private static @Nullable OpenOption option() {
    try {
      Object[] options = Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants();
      return (OpenOption)
          Stream.of(options).filter(it -> it.toString().equals("DIRECT")).findAny().orElse(null);
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  /**
   * Opens the file a second time, for direct I/O. Returns null if the file system does not support
   * direct I/O, or if the path now refers to another file.
   *
   * @param isDurable whether each write must be durable when it returns
   */
  static @Nullable DirectChannel open(FileKey name, boolean isDurable) throws IOException {
    if (DIRECT == null) {
      return null;
    }
    FileChannel channel = null;
    DirectChannel opened = null;
    try {
      int blockBytes = Math.toIntExact(Files.getFileStore(name.path()).getBlockSize());
      Set<OpenOption> options = new HashSet<>(Set.of(READ, WRITE, DIRECT));
      if (isDurable) {
        options.add(DSYNC);
      }
      channel = FileChannel.open(name.path(), options);
      ByteBuffer block = ByteBuffer.allocateDirect(2 * blockBytes).alignedSlice(blockBytes);
      channel.read(block.limit(blockBytes), 0); // some file systems fail only on first use
      opened = name.isCurrent() ? new DirectChannel(channel, blockBytes) : null;
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug(
          "direct I/O is not available, writes through the page cache file={} cause={}",
          name.path(),
          e.toString());
    }
    if (opened == null && channel != null) {
      channel.close();
    }
    return opened;
  }

  /**
   * Returns whether the bytes can be written with direct I/O: their memory address, file offset and
   * length must be multiples of the block size.
   */
  boolean accepts(ByteBuffer source, long offset) {
    return source.isDirect()
        && offset % blockBytes == 0
        && source.remaining() % blockBytes == 0
        && source.alignmentOffset(source.position(), blockBytes) == 0;
  }

  void write(ByteBuffer source, long offset) throws IOException {
    long next = offset;
    while (source.hasRemaining()) {
      next += channel.write(source, next);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
