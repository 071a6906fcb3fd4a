package io.github.multipaxos.host;

import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The directory of a log in virtual time. Its files are real, because hosts and the commands read
 * them by path. They are not synced, which would take real time: a crash ends only the process.
 */
final class ProcessFiles extends Decorator<StorageDirectory> {

  private final List<Closeable> opened = new ArrayList<>();

  private final Path directory;
  private final LongSupplier capacity;

  /** {@code capacity} gives the bytes that the directory can hold, or {@code Long.MAX_VALUE}. */
  ProcessFiles(Path directory, LongSupplier capacity) {
    super(new DiskDirectory(directory));
    this.directory = directory;
    this.capacity = capacity;
  }

  public long usableBytes() {
    long bytes = capacity.getAsLong();
    if (bytes == Long.MAX_VALUE) {
      return target.usableBytes();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return Math.max(
          0,
          bytes - files.filter(Files::isRegularFile).mapToLong(it -> it.toFile().length()).sum());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public StorageFile createFile(String name) throws IOException {
    return own(new Unsynced(target.createFile(name)).proxy());
  }

  public StorageFile openFile(String name) throws IOException {
    return own(new Unsynced(target.openFile(name)).proxy());
  }

  public Closeable lock(String name) throws IOException {
    return own(target.lock(name));
  }

  public void force() {}

  private <T extends Closeable> T own(T file) {
    opened.add(file);
    return file;
  }

  /** Releases the files and the lock, as the operating system does for a process that has died. */
  void release() throws IOException {
    for (Closeable file : opened) {
      file.close();
    }
  }

  final class Unsynced extends Decorator<StorageFile> {
    Unsynced(StorageFile file) {
      super(file);
    }

    public void writeDurably(ByteBuffer source, long offset) throws IOException {
      write(source, offset);
    }

    public void write(ByteBuffer source, long offset) throws IOException {
      requireRoom(offset + source.remaining());
      target.write(source, offset);
    }

    private void requireRoom(long size) throws IOException {
      if (capacity.getAsLong() != Long.MAX_VALUE && size - target.size() > usableBytes()) {
        throw new IOException("No space left on device");
      }
    }

    public void allocate(long bytes) throws IOException {
      if (bytes > target.size()) {
        write(ByteBuffer.allocate(1), bytes - 1);
      }
    }

    public void force(boolean metadata) {}
  }
}
