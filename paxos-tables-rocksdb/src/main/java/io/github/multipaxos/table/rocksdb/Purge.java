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
    db.compact();
    List<Path> old = db.files();
    // A read or a compaction that is under way keeps the files of its moment.
    while (hasObsolete(old)) {
      LockSupport.parkNanos(PAUSE.toNanos());
      db.touch(); // This fails once the database is closing.
    }
    db.touch(); // A new manifest begins with the files from before its change.
    isDone = true;
    return true;
  }

  private boolean hasObsolete(List<Path> files) {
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
