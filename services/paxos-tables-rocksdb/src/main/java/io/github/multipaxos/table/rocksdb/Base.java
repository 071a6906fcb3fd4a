package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.table.format.KeyRange;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/**
 * A snapshot of the database, on which versions of trees stand (rules ST3 and ST5). Thread-safe.
 */
final class Base {
  private static final Cleaner CLEANER = Cleaner.create();
  private static final int PAGE_BYTES = 1 << 20;
  static final int PAGE_ROWS = 1024;

  /** Why a page ends. */
  enum Stop {
    END_OF_RANGE,
    FULL,
    /** Many removed rows follow. */
    TOMBSTONES
  }

  /** Rows in the order of a scan. */
  record Page(List<StoredRow> rows, Stop stop) {}

  /** The native part, which must not refer to its base. */
  static final class Pin {
    private final RocksDB db;
    private final Stalls stalls;
    private final ReadOptions options;
    private final Gate gate;
    final long sequence;
    private volatile @Nullable Snapshot snapshot;
    private volatile boolean hasEnded;
    private volatile boolean isRead = true;
    private long readNanos;

    private Pin(Database database, Gate gate) {
      this.db = database.rocks;
      this.stalls = database.stalls;
      this.gate = gate;
      sequence = db.getLatestSequenceNumber();
      options = new ReadOptions();
    }

    /**
     * Takes the snapshot, unless that has been done. The first read does it, or else the next
     * batch. So a restore holds none between its tables, which would make RocksDB rewrite them.
     */
    void take() {
      if (snapshot == null) {
        synchronized (options) {
          if (snapshot == null && options.isOwningHandle()) {
            Snapshot taken = db.getSnapshot();
            options.setSnapshot(taken);
            snapshot = taken;
          }
        }
      }
    }

    /** Returns for how long the calls of this method have seen no read. */
    long idleNanos(long now) {
      if (isRead) {
        isRead = false;
        readNanos = now;
      }
      return now - readNanos;
    }

    boolean hasEnded() {
      return hasEnded;
    }

    synchronized void end() {
      if (!hasEnded) {
        gate.close();
        synchronized (options) {
          options.close();
          if (snapshot != null) {
            db.releaseSnapshot(snapshot);
          }
        }
        hasEnded = true;
      }
    }
  }

  final Pin pin;

  /** Whether a version stands on it. Otherwise it can end as soon as the live trees leave it. */
  volatile boolean isShared;

  Base(Database db, Gate gate) {
    pin = new Pin(db, gate);
    CLEANER.register(this, pin::end);
  }

  private <T extends @Nullable Object> T read(Gate.Call<T> call) {
    try {
      if (!pin.isRead) {
        pin.isRead = true;
      }
      return pin.gate.pass(
          () -> {
            pin.take();
            return pin.stalls.outlast(call);
          });
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Returns the value of a row, or null if there is none. */
  @SuppressWarnings("NullAway") // a null is passed through
  byte @Nullable [] get(long tree, byte[] sortBytes) {
    return read(
        () -> {
          byte[] content = pin.db.get(pin.options, StoredRow.keyOf(tree, sortBytes));
          return content == null ? null : new StoredRow(sortBytes, content).value();
        });
  }

  /**
   * Reads the first rows of a range that is not empty.
   *
   * @param maxSkipped how many removed rows may lie between two rows; 0 for any number
   */
  Page page(long tree, KeyRange range, boolean isDescending, int maxRows, int maxSkipped) {
    Overflows.requireSomeStack(); // An iterator that is not closed would keep files for ever.
    return read(
        () -> {
          byte[] from = StoredRow.keyOf(tree, range.from());
          try (Slice lower = new Slice(from);
              Slice upper = new Slice(StoredRow.keyOf(tree, range.to()));
              ReadOptions options = new ReadOptions(pin.options)) {
            options
                .setIterateLowerBound(lower)
                .setIterateUpperBound(upper)
                .setMaxSkippableInternalKeys(maxSkipped);
            options.setFillCache(maxRows < PAGE_ROWS); // A long scan must not evict the busy rows.
            try (RocksIterator rows = pin.db.newIterator(options)) {
              if (isDescending) {
                rows.seekToLast();
              } else {
                rows.seek(from);
              }
              return fill(rows, isDescending, maxRows);
            }
          }
        });
  }

  private static Page fill(RocksIterator from, boolean isDescending, int maxRows)
      throws RocksDBException {
    List<StoredRow> rows = new ArrayList<>();
    for (long bytes = 0; from.isValid(); ) {
      StoredRow row = new StoredRow(StoredRow.sortBytesIn(from.key()), from.value());
      rows.add(row);
      bytes += row.sortBytes().length + row.content().length;
      if (rows.size() == maxRows || bytes >= PAGE_BYTES) {
        return new Page(rows, Stop.FULL);
      } else if (isDescending) {
        from.prev();
      } else {
        from.next();
      }
    }
    try {
      from.status(); // Without this, a damaged block would look like the end of the range.
      return new Page(rows, Stop.END_OF_RANGE);
    } catch (RocksDBException e) {
      if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
        throw e;
      }
      return new Page(rows, Stop.TOMBSTONES);
    }
  }
}
