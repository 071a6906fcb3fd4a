package io.github.multipaxos.table.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** One erasure of the rows that were removed before it began (rule ST10). */
final class Purge {
  /** The readers of older versions get so long to finish. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Database db;
  private final Bases bases;
  private final Gate gate;
  private final long sequence;
  private final long beganNanos;
  private @Nullable Future<Boolean> compaction;
  private volatile boolean isDone;

  Purge(Database db, Bases bases, Gate gate, long now) {
    this.db = db;
    this.bases = bases;
    this.gate = gate;
    this.sequence = bases.currentSequence();
    this.beganNanos = now;
  }

  /** Takes the next step that is due, and returns whether it is done. */
  boolean proceed(long now) {
    if (compaction == null
        && (now - beganNanos >= GRACE.toNanos() || !bases.hasAnyBefore(sequence))) {
      bases.endBefore(sequence);
      compaction = gate.passInBackground(this::compact);
    }
    return isDone;
  }

  private boolean compact() throws RocksDBException, IOException {
    erase(db);
    isDone = true;
    return true;
  }

  /** Removes from all files what no base needs. It takes long. */
  static void erase(Database db) throws RocksDBException, IOException {
    db.compact();
    List<Path> old = db.files();
    // A read or a compaction that is under way keeps the files of its moment.
    while (hasObsolete(db, old)) {
      LockSupport.parkNanos(PAUSE.toNanos());
      db.stalls.pause(0); // This throws once the store is closing.
      db.touch(/* waits= */ false);
    }
    db.emptyManifest();
  }

  private static boolean hasObsolete(Database db, List<Path> files) {
    Set<Path> live =
        db.rocks.getLiveFilesMetaData().stream()
            .map(it -> Path.of(it.fileName()).getFileName())
            .collect(Collectors.toSet());
    return files.stream()
        .anyMatch(
            it ->
                it.toString().endsWith(".sst")
                    && !live.contains(it.getFileName())
                    && Files.exists(it));
  }
}
