package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.logging.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reports the progress of an inspection. */
public final class ReadProgress {

  private ReadProgress() {}

  /** Returns a visitor that reports how much of the directory has been read, file by file. */
  public static LogVisitor of(Path directory, String done, Consumer<String> out) {
    Progress read = Progress.ofBytes(done, bytesIn(directory), out);
    return new LogVisitor() {
      private long current; // the size of the segment that is being read

      @Override
      public void segment(String file, long bytes) {
        read.add(current);
        current = bytes;
      }

      @Override
      public void snapshot(SnapshotFileInfo found) {
        read.add(current + found.bytes());
        current = 0;
      }
    };
  }

  private static long bytesIn(Path directory) {
    long bytes = 0;
    try {
      for (String name : new ReadOnlyDirectory(directory).list()) {
        bytes += Files.size(directory.resolve(name));
      }
      return bytes;
    } catch (IOException e) {
      return bytes; // only an estimate; the inspection reports what it cannot read
    }
  }
}
