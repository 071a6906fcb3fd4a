package io.github.multipaxos.host;

import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The directory of a log in virtual time. Its files are real, because hosts and the commands read
 * them by path. They are not synced, which would take real time: a crash ends only the process.
 */
final class ProcessFiles extends Decorator<StorageDirectory> {

  private final List<Closeable> opened = new ArrayList<>();

  ProcessFiles(Path directory) {
    super(new DiskDirectory(directory));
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

  static final class Unsynced extends Decorator<StorageFile> {
    Unsynced(StorageFile file) {
      super(file);
    }

    public void writeDurably(ByteBuffer source, long offset) throws IOException {
      target.write(source, offset);
    }

    public void allocate(long bytes) throws IOException {
      if (bytes > target.size()) {
        target.write(ByteBuffer.allocate(1), bytes - 1);
      }
    }

    public void force(boolean metadata) {}
  }
}
