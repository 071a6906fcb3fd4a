package io.github.multipaxos.log.engine;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.segment.SegmentAllocator;
import io.github.multipaxos.log.snapshot.LinkingSnapshotStore;
import io.github.multipaxos.spi.LogEraser;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Erases the old files of a log (rule L19). A seal ends the current segment. From then on neither
 * it nor an earlier one is reused, so no later segment has old data behind its end.
 */
final class FileEraser implements LogEraser {

  private final StorageDirectory directory;
  private final IdentityFile identity;
  private final SegmentAllocator allocator;
  private final AppendPath appends;
  private final LinkingSnapshotStore snapshots;
  private final long nextBytes;
  private boolean isClosed; // guarded by this

  private interface Step<T> {
    T run() throws IOException;
  }

  /**
   * Creates the eraser of an open log.
   *
   * @param nextBytes the length of the segment after a seal
   */
  FileEraser(
      StorageDirectory directory,
      IdentityFile identity,
      SegmentAllocator allocator,
      AppendPath appends,
      LinkingSnapshotStore snapshots,
      long nextBytes) {
    this.directory = directory;
    this.identity = identity;
    this.allocator = allocator;
    this.appends = appends;
    this.snapshots = snapshots;
    this.nextBytes = nextBytes;
  }

  /** Prepares the next segment first, so that the log never waits for one because of a seal. */
  @Override
  public CompletableFuture<Long> seal() throws IOException {
    return whileOpen(
        () -> {
          allocator.prepareUnused(nextBytes);
          return appends.seal(nextBytes);
        });
  }

  @Override
  public boolean eraseSealed(long snapshotSlot) throws IOException {
    return whileOpen(
        () -> {
          if (identity.firstSegment() < allocator.firstReusable()) {
            return false;
          }
          LogCompactor.deleteLeftovers(identity.firstSegment(), directory);
          allocator.deleteSealedReserves();
          snapshots.eraseBefore(snapshotSlot);
          directory.force();
          return true;
        });
  }

  @Override
  public boolean hasSetAside() throws IOException {
    return whileOpen(() -> !setAside().isEmpty());
  }

  /** Keeps the directory itself, which shows a host that its volume is mounted (rule F9). */
  @Override
  public void deleteSetAside() throws IOException {
    var _ =
        whileOpen(
            () -> {
              for (Path earlier : setAside()) {
                if (Files.isSymbolicLink(earlier)) {
                  throw new IOException(
                      earlier + " is a symbolic link; delete what it leads to, and then the link");
                }
                FileTrees.delete(earlier);
                FileTrees.syncNames(Objects.requireNonNull(earlier.getParent()));
              }
              return true;
            });
  }

  /** On a host, main also answers for the groups that a recovery has left out, which never run. */
  private List<Path> setAside() throws IOException {
    Path home = directory.path().orElse(null);
    if (home == null) {
      return List.of();
    }
    List<Path> found = new ArrayList<>(entriesOf(home.resolve(LogFormat.RETIRED)));
    for (Path group : entriesOf(home.resolve(LogFormat.GROUPS))) {
      if (Files.isDirectory(group)
          && !DataDirectoryFiles.containsLog(new ReadOnlyDirectory(group))) {
        entriesOf(group.resolve(LogFormat.RETIRED)).stream()
            .filter(it -> String.valueOf(it.getFileName()).startsWith(LogFormat.RECOVERY))
            .forEach(found::add);
      }
    }
    return List.copyOf(found);
  }

  private static List<Path> entriesOf(Path parent) throws IOException {
    return Files.notExists(parent)
        ? List.of()
        : new ReadOnlyDirectory(parent).list().stream().map(parent::resolve).toList();
  }

  private synchronized <T> T whileOpen(Step<T> step) throws IOException {
    if (isClosed) { // the directory may already belong to another process
      throw new IOException("the log in " + directory + " is closed");
    }
    try {
      return step.run();
    } catch (FileSystemException e) { // its message may be nothing but the path
      throw new IOException(e.getFile() + ": " + FileErrors.reason(e), e);
    }
  }

  /** Waits for the step that is under way, and refuses later ones. */
  synchronized void close() {
    isClosed = true;
  }
}
