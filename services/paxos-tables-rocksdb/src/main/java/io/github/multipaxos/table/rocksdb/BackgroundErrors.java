package io.github.multipaxos.table.rocksdb;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Logger;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Tells the flushes and compactions that lacked a file descriptor from those that have failed for
 * good (rule ST14). It is the log of the database, and stores nothing. Thread-safe.
 *
 * <p>RocksDB counts these errors, and then logs each with its cause. An {@code EventListener} would
 * get the cause too, but it looks up classes on RocksDB's threads, which know only the system's
 * class loader.
 */
final class BackgroundErrors extends Logger {
  /** An error that is counted and not logged within some seconds is taken for a lasting one. */
  private static final int ROUNDS_FOR_A_CAUSE = 400;

  private final Stalls stalls;
  private final AtomicLong shortages = new AtomicLong();
  private volatile @Nullable String lasting;

  BackgroundErrors(Stalls stalls) {
    super(InfoLogLevel.ERROR_LEVEL);
    this.stalls = stalls;
  }

  @Override
  protected void log(InfoLogLevel level, String line) {
    if (line.contains("Waiting after background")) {
      if (stalls.isShortage(line)) {
        shortages.incrementAndGet();
      } else if (lasting == null) {
        lasting = line.substring(line.indexOf("background"));
      }
    }
  }

  /** Returns how many errors there have been, and throws unless all were shortages. */
  long requireOnlyShortages(RocksDB db) throws RocksDBException, IOException {
    long errors = db.getLongProperty("rocksdb.background-errors");
    for (int round = 0; lasting != null || shortages.get() < errors; round++) {
      if (lasting != null || round == ROUNDS_FOR_A_CAUSE) {
        throw new IOException(lasting == null ? "a flush or a compaction has failed" : lasting);
      }
      stalls.pause(round);
    }
    return errors;
  }
}
