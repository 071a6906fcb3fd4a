package io.github.multipaxos.node.state;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.logging.AsyncLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Saves what a store has before its first restore, where the node cannot tell whose that is.
 * Refusing to start is no choice there: many stores have files even when they are empty.
 */
final class EarlierFiles {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final FileSnapshots log;
  private final FileTrees.Filler store;
  private @Nullable Path saved;

  EarlierFiles(FileSnapshots log, FileTrees.Filler store) {
    this.log = log;
    this.store = store;
  }

  FileSnapshots log() {
    return log;
  }

  /** Makes the store's files durable in a directory that no start deletes. Does so only once. */
  void save() throws IOException {
    if (saved != null) {
      return;
    }
    Path work = log.newWorkDirectory();
    try {
      store.fill(work);
      if (!FileTrees.filesIn(work).isEmpty()) {
        FileTrees.syncAll(work);
        Path target = unusedNameBeside(work);
        Files.move(work, target, StandardCopyOption.ATOMIC_MOVE);
        FileTrees.syncNames(Objects.requireNonNull(target.getParent()));
        saved = target;
      }
    } finally {
      FileTrees.delete(work);
    }
  }

  private static Path unusedNameBeside(Path work) {
    for (int number = 1; ; number++) {
      // The work directory's name keeps processes apart that share the temporary directory.
      Path name =
          work.resolveSibling(FileSnapshots.EARLIER_STORE + number + "." + work.getFileName());
      if (!Files.exists(name)) {
        return name;
      }
    }
  }

  /** Deletes the saved files if the restored store has the same, and otherwise reports them. */
  void onRestored(Path given) {
    Path earlier = saved;
    if (earlier == null) {
      return;
    }
    try {
      if (FileTrees.filesIn(given).isEmpty() && isLikeTheStore(earlier)) {
        FileTrees.delete(earlier);
        return;
      }
    } catch (IOException e) {
      LOG.debug("cannot compare the earlier files of the store on disk", e);
    }
    LOG.warn(
        "has replaced the content of the store on disk, and keeps its earlier files; delete them"
            + " unless they have data that no command has written directory={}",
        earlier);
  }

  private boolean isLikeTheStore(Path earlier) throws IOException {
    Path work = log.newWorkDirectory();
    try {
      store.fill(work);
      return FileTrees.filesIn(work).keySet().equals(FileTrees.filesIn(earlier).keySet())
          && entriesOf(work).equals(entriesOf(earlier));
    } finally {
      FileTrees.delete(work);
    }
  }

  private static List<FileEntry> entriesOf(Path directory) throws IOException {
    List<FileEntry> entries = new ArrayList<>();
    for (Map.Entry<String, Path> file : FileTrees.filesIn(directory).entrySet()) {
      entries.add(FileEntry.of(file.getKey(), file.getValue()));
    }
    return entries;
  }
}
