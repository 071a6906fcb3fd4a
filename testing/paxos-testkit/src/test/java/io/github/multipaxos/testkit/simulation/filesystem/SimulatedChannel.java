package io.github.multipaxos.testkit.simulation.filesystem;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** An open file or directory. It ends with the process that has opened it. */
final class SimulatedChannel extends FileChannel {
  private final SimulatedFileSystem system;
  private final Entry entry;
  private final Set<? extends OpenOption> options;
  private final long process;
  private long position;

  SimulatedChannel(SimulatedFileSystem system, Entry entry, Set<? extends OpenOption> options) {
    this.system = system;
    this.entry = entry;
    this.options = options;
    this.process = system.process();
    this.position = options.contains(StandardOpenOption.APPEND) ? entry.content.size() : 0;
  }

  private void requireOpen() throws IOException {
    system.requireRunning();
    if (!isOpen() || process != system.process()) {
      throw new ClosedChannelException();
    }
  }

  private void beginWrite(long end) throws IOException {
    requireOpen();
    if (!options.contains(StandardOpenOption.WRITE)
        && !options.contains(StandardOpenOption.APPEND)) {
      throw new NonWritableChannelException();
    }
    long millis = system.beginChange();
    entry.volume.require(end - entry.content.size());
    entry.modifiedMillis = millis;
  }

  @Override
  public int read(ByteBuffer target, long offset) throws IOException {
    if (offset >= size()) {
      return -1;
    }
    int count = (int) Math.min(target.remaining(), size() - offset);
    target.put(entry.content.cached(), (int) offset, count);
    return count;
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    int count = read(target, position);
    position += Math.max(0, count);
    return count;
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int write(ByteBuffer source, long offset) throws IOException {
    byte[] bytes = new byte[source.remaining()];
    beginWrite(offset + bytes.length);
    source.get(bytes);
    entry.content.write(bytes, Math.toIntExact(offset));
    if (options.contains(StandardOpenOption.SYNC) || options.contains(StandardOpenOption.DSYNC)) {
      entry.content.force((int) offset, bytes.length);
    }
    return bytes.length;
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    int count = write(source, position);
    position += count;
    return count;
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long next) {
    position = next;
    return this;
  }

  @Override
  public long size() throws IOException {
    requireOpen();
    return entry.content.size();
  }

  @Override
  public FileChannel truncate(long bytes) throws IOException {
    if (bytes < size()) {
      beginWrite(bytes);
      entry.content.resize((int) bytes);
    }
    return this;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    requireOpen();
    system.beginChange();
    if (entry.isDirectory) {
      entry.volume.force(entry);
    } else {
      entry.content.force();
    }
  }

  /** Always succeeds, because a machine runs one process at a time. */
  @Override
  public FileLock tryLock(long offset, long bytes, boolean isShared) {
    return new FileLock(this, offset, bytes, isShared) {
      @Override
      public boolean isValid() {
        return isOpen();
      }

      @Override
      public void release() {}
    };
  }

  @Override
  public FileLock lock(long offset, long bytes, boolean isShared) {
    return tryLock(offset, bytes, isShared);
  }

  @Override
  public long transferTo(long offset, long count, WritableByteChannel target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long offset, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long offset, long bytes) {
    throw new UnsupportedOperationException();
  }

  @Override
  protected void implCloseChannel() {}
}
