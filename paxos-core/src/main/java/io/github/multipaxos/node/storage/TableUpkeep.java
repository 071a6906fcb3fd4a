package io.github.multipaxos.node.storage;

import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.TableFiles;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.guard.Fullness;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.wrapper.DiskTables;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.TableLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node does for tables on disk, from its start to its end (rules ST1, ST5, ST7 and ST10).
 */
public final class TableUpkeep {
  /** A replay on disk is slow, so a snapshot is due after this part of its size (rule ST8). */
  public static final int REPLAYED_PART = 4;

  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** All members sweep at once, so commands wait only this long in each interval. */
  private static final Duration SWEEP_TIME = Duration.ofMillis(100);

  /** An erasure that waits for the end of its sweep. */
  private record Beginning(DiskTables.Sweep sweep, CompletableFuture<Boolean> begun) {}

  private final DiskTables tables;
  private final LongSupplier clock;
  private final SnapshotStore snapshots;
  private final Fullness fullness;
  private final @Nullable DiskRoom room;
  private final AtomicReference<@Nullable CompletableFuture<Boolean>> toBegin =
      new AtomicReference<>();
  private volatile CompletableFuture<Boolean> purged = CompletableFuture.completedFuture(true);
  private @Nullable Long lastNanos;
  private @Nullable Beginning beginning;

  public TableUpkeep(NodeSettings<?, ?> settings, DiskTables tables, Fullness fullness)
      throws IOException {
    this.tables = tables;
    this.clock = settings.time()::nanos;
    this.snapshots = settings.log().snapshots();
    this.fullness = fullness;
    Path home = homeOf(settings);
    this.room =
        home == null
            ? null
            : new DiskRoom(tables, Files.getFileStore(home), settings.config().snapshotBytes());
  }

  private static @Nullable Path homeOf(NodeSettings<?, ?> settings) {
    return settings.log().snapshots() instanceof FileSnapshots files
        ? files.directory().orElse(null)
        : null;
  }

  /**
   * Deletes the tables of an earlier run, and follows {@code tables.store}. The log must be open.
   */
  public static void open(NodeSettings<?, ?> settings) throws IOException {
    Path home = homeOf(settings);
    TableLimits limits = settings.attachments().tables();
    DiskTables.Place tables = settings.tables().map(MachineParts.Tables::place).orElse(null);
    if (home != null) {
      TableFiles.delete(home);
    }
    if (tables != null && limits.isOnDisk() && tables.disk() == null) {
      if (home == null) {
        throw new IOException(
            "tables.store=disk needs the directory of a FileLog, but this node has another log; set tables.store=heap");
      }
      tables.moveToDisk(home, limits.memoryBytes());
      AsyncLogger.of("io.github.multipaxos.node")
          .info(
              "keeps its tables on disk directory={} memory_bytes={}", home, limits.memoryBytes());
    }
  }

  /**
   * Deletes tables on disk. The log must still be open, because it has the lock of the directory.
   */
  public static void close(NodeSettings<?, ?> settings) {
    settings.diskTables().ifPresent(DiskTables::close);
    settings.diskTables().ifPresent(DiskRoom::forget);
  }

  /** Begins to erase the rows that have been removed so far. Called by any thread. */
  public CompletableFuture<Boolean> beginPurge() {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    purged.complete(false); // The erasure that has waited for it is given up.
    toBegin.set(begun);
    return begun;
  }

  /** Finishes that. A snapshot that was captured before its beginning must have been written. */
  public CompletableFuture<Boolean> purge() {
    purged = new CompletableFuture<>();
    return purged;
  }

  /** Returns true twice a second. Called by the protocol thread. */
  public boolean isDue(long nanos) {
    if (lastNanos != null && nanos - lastNanos < INTERVAL.toNanos()) {
      return false;
    }
    lastNanos = nanos;
    return true;
  }

  /** Called by the thread that applies, between two slots. */
  public void run() {
    tables.maintain();
    CompletableFuture<Boolean> ended = purged;
    CompletableFuture<Boolean> begun = toBegin.getAndSet(null);
    if (begun != null) {
      beginning = new Beginning(tables.beginSweep(), begun);
    }
    Beginning waiting = beginning;
    if (waiting != null) {
      if (sweepsToEnd(waiting.sweep, clock)) {
        beginning = null;
        tables.beginPurge();
        waiting.begun.complete(true);
      }
    } else if (!ended.isDone() && tables.purge()) {
      ended.complete(true);
    }
    try {
      if (room != null) {
        fullness.onDisk(room.missingBytes(snapshots.list()));
      }
    } catch (IOException e) {
      // The last verdict stays. The log reports a disk that fails.
    }
  }

  /** Goes on with a sweep for a limited time, and returns whether it has ended. */
  static boolean sweepsToEnd(DiskTables.Sweep sweep, LongSupplier clock) {
    long start = clock.getAsLong();
    while (sweep.step()) {
      if (clock.getAsLong() - start >= SWEEP_TIME.toNanos()) {
        return false;
      }
    }
    return true;
  }
}
