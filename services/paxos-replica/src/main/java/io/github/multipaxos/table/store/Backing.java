package io.github.multipaxos.table.store;

import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.TableFiles;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import io.github.multipaxos.wrapper.ComponentSums;
import io.github.multipaxos.wrapper.DiskTables;
import io.github.multipaxos.wrapper.TableLimits;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Where the trees of one {@link Store} are: at first in the heap, and on request on disk (rule
 * ST1).
 */
public final class Backing implements DiskTables, DiskTables.Place {
  /** So many bytes of a group's changes stay in the heap (rule ST3). */
  public static final long BATCH_BYTES = 1 << 20;

  private final List<Slot> slots;
  private final Access access;
  private final Journal journal;
  private volatile @Nullable TreeStore disk;
  private @Nullable Closeable files;
  private Function<String, Optional<ComponentSums>> noSums = table -> Optional.empty();

  Backing(List<Slot> slots, Access access, Journal journal) {
    this.slots = slots;
    this.access = access;
    this.journal = journal;
  }

  private static Optional<TreeStore.Factory> factory() {
    return ServiceLoader.load(TreeStore.Factory.class, TreeStore.class.getClassLoader())
        .findFirst();
  }

  /** Moves the empty tables below the directory of their group. */
  @Override
  public void moveToDisk(Path home, long memoryBytes) throws IOException {
    TreeStore.Factory factory =
        factory()
            .orElseThrow(
                () ->
                    new IOException(
                        "tables.store=disk needs the dependency io.github.multipaxos:paxos-tables-rocksdb; add it, or set tables.store=heap"));
    open(factory, TableFiles.create(home), memoryBytes, BATCH_BYTES, () -> TableFiles.delete(home));
  }

  /**
   * Moves the empty tables of a test to temporary files, if the application has a store for that.
   */
  public void moveToTemporaryFiles(long batchBytes) {
    TreeStore.Factory factory = factory().orElse(null);
    try {
      if (factory != null) {
        Path home = Files.createTempDirectory("paxos-tables");
        open(
            factory,
            home.resolve("db"),
            TableLimits.DEFAULT_MEMORY_BYTES,
            batchBytes,
            () -> FileTrees.delete(home));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  synchronized void open(
      TreeStore.Factory factory,
      Path directory,
      long memoryBytes,
      long batchBytes,
      Closeable deletion)
      throws IOException {
    try {
      disk = factory.open(directory, memoryBytes, batchBytes, access);
    } catch (IOException e) {
      deletion.close();
      throw e;
    }
    files = deletion;
    slots.forEach(it -> it.restore(null));
  }

  /**
   * Moves empty tables back to the heap after a start that has failed, so that it can be repeated.
   */
  public synchronized void forgetClosedDisk() {
    if (disk != null && files == null) {
      disk = null;
      slots.forEach(it -> it.restore(null));
    }
  }

  @Override
  public @Nullable DiskTables disk() {
    return isOnDisk() ? this : null;
  }

  public boolean isOnDisk() {
    return disk != null;
  }

  /** Returns recent figures of the store. Called by any thread. */
  StateStatistics statistics(Duration lastRestore) {
    TreeStore trees = disk;
    return trees == null
        ? StateStatistics.empty().withStore("heap", 0, lastRestore)
        : StateStatistics.empty()
            .withStore("disk", trees.diskBytes(), lastRestore)
            .withDiskBacklog(trees.stalled(), trees.pendingBytes());
  }

  /** Returns no rows. The one row of a cell stays in the heap. */
  Rows empty(RowFormat format, List<IndexFunction> indexes) {
    Rows rows =
        Rows.empty(format, indexes, format.kind() == RowFormat.Kind.CELL ? null : disk, access);
    noSums.apply(format.name()).ifPresent(rows::keepSums);
    return rows;
  }

  /** Has the present rows, and all that replace them, keep these sums. Called between two calls. */
  public void keepSums(Function<String, Optional<ComponentSums>> ofTable) {
    noSums = ofTable;
    slots.forEach(it -> ofTable.apply(it.format().name()).ifPresent(it.live()::keepSums));
  }

  void afterCommit() {
    TreeStore trees = disk;
    if (trees != null && trees.isDue()) {
      synchronized (journal) {
        trees.afterCommit(live());
      }
    }
  }

  /** Writes all changes, and drops the rows of replaced trees. */
  void write() {
    TreeStore trees = disk;
    if (trees != null) {
      synchronized (journal) {
        trees.write(live());
      }
    }
  }

  private List<Tree> live() {
    access.checkIntact();
    List<Tree> all = new ArrayList<>();
    for (Slot slot : slots) {
      slot.beforeChange();
      slot.live().trees().stream().map(CountedTree::tree).filter(Tree::isOnDisk).forEach(all::add);
    }
    return all;
  }

  @Override
  public void maintain() {
    synchronized (journal) {
      Objects.requireNonNull(disk).check(live());
    }
  }

  @Override
  public long snapshotBytes() {
    return slots.stream().mapToLong(it -> it.live().snapshotBytes()).sum();
  }

  @Override
  public Sweep beginSweep() {
    return new IndexSweep(slots, journal);
  }

  @Override
  public void beginPurge() {
    write();
    Objects.requireNonNull(disk).beginPurge();
  }

  @Override
  public boolean purge() {
    return Objects.requireNonNull(disk).purge();
  }

  @Override
  public synchronized void close() {
    TreeStore trees = disk;
    try (Closeable deletion = files) {
      files = null; // Another node may have the directory when this is called again.
      if (trees != null && deletion != null) {
        trees.close();
      }
    } catch (IOException e) {
      AsyncLogger.of(Backing.class)
          .warn("cannot delete the files of the tables cause={}", e.toString());
    }
  }
}
