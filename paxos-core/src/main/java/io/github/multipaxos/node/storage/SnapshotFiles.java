package io.github.multipaxos.node.storage;

import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.state.ReplicatedState;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The work directory in which the files of one snapshot pass between a store on disk and the log.
 *
 * @param path null if the state machine has no store on disk
 */
record SnapshotFiles(@Nullable Path path) implements AutoCloseable {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  static final SnapshotFiles NONE = new SnapshotFiles(null);

  /** Creates an empty directory, if the state needs one. */
  static SnapshotFiles of(ReplicatedState<?, ?> state, FileSnapshots store) throws IOException {
    return state.store().isEmpty() ? NONE : new SnapshotFiles(store.newWorkDirectory());
  }

  @Override
  public void close() {
    try {
      if (path != null) {
        FileTrees.delete(path);
      }
    } catch (IOException e) {
      LOG.warn("cannot delete a work directory path={} cause={}", path, e, e);
    }
  }
}
