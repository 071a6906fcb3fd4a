package io.github.multipaxos.log.engine;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.LogFormat;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Notices that the identity file or the open segment has lost its name. Writes to such a file
 * succeed, but the next start does not find them. Used by one thread at a time.
 */
final class FileWatch {

  /** Says that a file is gone. */
  static final class GoneException extends IOException {
    private static final long serialVersionUID = 1;

    private GoneException(String message) {
      super(message);
    }
  }

  private record Watched(String name, BooleanSupplier isGone) {}

  private final StorageDirectory directory;
  private final Watched identity;
  private Watched segment;

  FileWatch(StorageDirectory directory) throws IOException {
    this.directory = directory;
    this.identity = watch(directory, LogFormat.IDENTITY);
    this.segment = identity; // until there is one to follow
  }

  private static Watched watch(StorageDirectory directory, String name) throws IOException {
    return new Watched(name, directory.watch(name));
  }

  /** Watches a segment that has its final name: on some file systems, renaming changes its key. */
  void follow(long openSegment) throws IOException {
    segment = watch(directory, LogFormat.segmentName(openSegment));
  }

  void check() throws GoneException {
    check(identity);
    check(segment);
  }

  private void check(Watched file) throws GoneException {
    if (file.isGone().getAsBoolean()) {
      throw new GoneException(
          "the log in "
              + directory
              + " has lost its file "
              + file.name()
              + ": that file or the directory was deleted, moved or replaced while the node was"
              + " running. If the node's own directory is intact, put or mount it there, and restart the node. Otherwise leave this"
              + " node stopped and replace it by a new member, because a copy may lack its latest votes");
    }
  }
}
