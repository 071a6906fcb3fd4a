package io.github.multipaxos.node.storage;

import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.AttachedStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The work directory in which the files of one snapshot pass between a store on disk and the log.
 *
 * @param path null if the state machine has no store on disk
 * @param verifier checks the files that the store has put there
 */
record SnapshotFiles(@Nullable Path path, FileSnapshots.Verifier verifier)
    implements AutoCloseable {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  static final SnapshotFiles NONE = new SnapshotFiles(null);

  SnapshotFiles(@Nullable Path path) {
    this(path, names -> {});
  }

  /**
   * Creates an empty directory for a new snapshot, if the state needs one.
   *
   * @param pace slows the reading of its files
   */
  static SnapshotFiles of(
      ReplicatedState<?, ?> state, FileSnapshots store, UnaryOperator<OutputStream> pace)
      throws IOException {
    AttachedStore attached = state.store().orElse(null);
    if (attached == null) {
      return NONE;
    }
    Path path = store.newWorkDirectory();
    return new SnapshotFiles(
        path,
        new FileSnapshots.Verifier() {
          @Override
          public void verify(Set<String> names) throws IOException {
            attached.verify(path, names);
          }

          @Override
          public OutputStream pace() {
            return pace.apply(OutputStream.nullOutputStream());
          }
        });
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
