package io.github.multipaxos.benchmarks.limit;

import io.github.multipaxos.benchmarks.system.DurabilityMode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A preallocated file that is overwritten in a circle, so that a sync flushes data but no file
 * system metadata.
 */
final class RecycledFile implements AutoCloseable {

  private static final int ZEROS_BYTES = 1 << 20;

  private final FileChannel channel;
  private final long fileBytes;
  private final boolean syncs;
  private long position;

  private RecycledFile(FileChannel channel, long fileBytes, boolean syncs) {
    this.channel = channel;
    this.fileBytes = fileBytes;
    this.syncs = syncs;
  }

  /** Opens the file. Fills it with zeros if it does not have the given size. */
  static RecycledFile open(Path path, long fileBytes, DurabilityMode durability)
      throws IOException {
    Files.createDirectories(path.getParent());
    FileChannel channel =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (channel.size() != fileBytes) {
      ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS_BYTES);
      for (long at = 0; at < fileBytes; at += zeros.capacity()) {
        zeros.clear();
        channel.write(zeros, at);
      }
      channel.force(true);
    }
    channel.position(0);
    return new RecycledFile(channel, fileBytes, durability == DurabilityMode.FSYNC);
  }

  /** Appends a batch. Continues at the start of the file if the batch does not fit at the end. */
  void append(ByteBuffer[] group, int buffers, long groupBytes) throws IOException {
    if (position + groupBytes > fileBytes) {
      position = 0;
      channel.position(0);
    }
    for (long left = groupBytes; left > 0; ) {
      left -= channel.write(group, 0, buffers);
    }
    position += groupBytes;
  }

  /** Syncs the appended data to disk. */
  void sync() throws IOException {
    if (syncs) {
      channel.force(false);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
