package io.github.multipaxos.log.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.github.multipaxos.files.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** A file on disk. */
final class DiskFile implements StorageFile {

  private static final int ZERO_BYTES = 1 << 20;
  private static final int PAGE_BYTES = 1 << 16; // the largest page size of any platform
  private static final ByteBuffer ZEROS =
      ByteBuffer.allocateDirect(ZERO_BYTES + PAGE_BYTES)
          .alignedSlice(PAGE_BYTES)
          .asReadOnlyBuffer();

  private final FileChannel channel;
  private final Path path;
  private final DirectIo durableIo;
  private final DirectIo unsyncedIo;

  private DiskFile(FileChannel channel, FileKey name) {
    this.channel = channel;
    this.path = name.path();
    this.durableIo = new DirectIo(name, true);
    this.unsyncedIo = new DirectIo(name, false);
  }

  static DiskFile create(Path path) throws IOException {
    return of(OwnerOnly.open(path, CREATE_NEW, READ, WRITE), path);
  }

  static DiskFile open(Path path) throws IOException {
    return of(FileChannel.open(path, READ, WRITE), path);
  }

  static DiskFile openToRead(Path path) throws IOException {
    return of(FileChannel.open(path, READ), path);
  }

  private static DiskFile of(FileChannel channel, Path path) throws IOException {
    try {
      return new DiskFile(channel, FileKey.of(path));
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  @Override
  public int read(ByteBuffer target, long offset) throws IOException {
    int read = 0;
    while (target.hasRemaining()) {
      int more = channel.read(target, offset + read);
      if (more < 0) {
        break;
      }
      read += more;
    }
    return read;
  }

  @Override
  public void write(ByteBuffer source, long offset) throws IOException {
    long next = offset;
    try {
      while (source.hasRemaining()) {
        next += channel.write(source, next);
      }
    } catch (IOException e) {
      throw withPath(e);
    }
  }

  /**
   * Adds the file's path to the message of an I/O error, because the operating system omits the
   * path.
   */
  private IOException withPath(IOException e) {
    if (e.getClass() != IOException.class) {
      return e; // such as ClosedChannelException
    }
    IOException named = new FileSystemException(path.toString(), null, e.getMessage());
    named.initCause(e);
    return named;
  }

  @Override
  public void writeDurably(ByteBuffer source, long offset) throws IOException {
    unsyncedIo.close(); // only needed while the file is allocated; frees a file descriptor
    if (!durableIo.write(source, offset)) {
      StorageFile.super.writeDurably(source, offset);
    }
  }

  @Override
  public void allocate(long bytes) throws IOException {
    for (long next = channel.size(); next < bytes; ) {
      ByteBuffer zeros = ZEROS.duplicate().limit((int) Math.min(ZERO_BYTES, bytes - next));
      int more = zeros.remaining();
      if (!unsyncedIo.write(zeros, next)) {
        StorageFile.super.writeDurably(zeros, next);
      }
      next += more;
    }
  }

  @Override
  public void truncate(long bytes) throws IOException {
    try {
      channel.truncate(bytes);
    } catch (IOException e) {
      throw withPath(e);
    }
  }

  @Override
  public void force(boolean metadata) throws IOException {
    try {
      channel.force(metadata);
    } catch (IOException e) {
      throw withPath(e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      durableIo.close();
    } finally {
      try {
        unsyncedIo.close();
      } finally {
        channel.close();
      }
    }
  }
}
