package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** A heap tree of recent changes over a snapshot of the database (rule ST3). */
@SuppressWarnings("ReferenceEquality") // only the one array marks a removed row
final class DiskTree implements Tree {
  /** The change that hides a row of the base. */
  static final byte[] REMOVED = new byte[0];

  /** About what a change takes in the heap, besides the bytes of its key and its value. */
  private static final int CHANGE_BYTES = 80;

  /** A range in which a scan has met many tombstones. */
  record SlowScan(KeyRange range, boolean isDescending) {}

  /**
   * What all versions of a tree share.
   *
   * @param number begins each of its keys in the database
   * @param lastSlow tells the live tree what a query has learned about its own version only
   */
  record Shape(
      RocksTrees store,
      long number,
      Keys order,
      KeyCodec codec,
      AtomicReference<@Nullable SlowScan> lastSlow) {}

  @SuppressWarnings("ArrayRecordComponent") // positions are never compared
  private record Found(Position change, byte[] sortBytes, byte @Nullable [] found, long bytesBefore)
      implements Position {
    @Override
    public Object key() {
      return change.key();
    }

    @Override
    public long keyHash() {
      return 0;
    }

    @Override
    public void keepKeyHash(long hash) {}
  }

  final Shape shape;
  private final KeyRange bounds;

  /** Null while the database has no row of this tree. */
  private @Nullable Base base;

  private Tree changes;
  private long changedBytes;
  private EmptyRanges empty;

  DiskTree(Shape shape, @Nullable Base base, Tree changes, long changedBytes) {
    this(shape, KeyRange.ALL, base, changes, changedBytes, new EmptyRanges());
  }

  private DiskTree(
      Shape shape,
      KeyRange bounds,
      @Nullable Base base,
      Tree changes,
      long changedBytes,
      EmptyRanges empty) {
    this.shape = shape;
    this.bounds = bounds;
    this.base = base;
    this.changes = changes;
    this.changedBytes = changedBytes;
    this.empty = empty;
  }

  static long weight(byte[] sortBytes, byte @Nullable [] change) {
    return change == null ? 0 : (long) CHANGE_BYTES + sortBytes.length + change.length;
  }

  long changedBytes() {
    return changedBytes;
  }

  @Override
  public Position find(Object key) {
    Position change = changes.find(key);
    byte[] sortBytes = shape.order.sortBytes(key);
    byte[] value = change.found() == null ? inBase(sortBytes) : change.found();
    return new Found(change, sortBytes, value == REMOVED ? null : value, changedBytes);
  }

  private byte @Nullable [] inBase(byte[] sortBytes) {
    return base == null ? null : base.get(shape.number, sortBytes);
  }

  @Override
  public void set(Position position, byte @Nullable [] value) {
    Found at = (Found) position;
    byte[] before = at.change.found();
    // A row that comes and goes within one batch leaves no tombstone.
    boolean hides = value == null && (before == null ? at.found : inBase(at.sortBytes)) != null;
    byte[] change = hides ? REMOVED : value;
    long added = weight(at.sortBytes, change) - weight(at.sortBytes, before);
    shape.store.onChange(added);
    empty = empty.after(at.sortBytes, value != null);
    changes.set(at.change, change);
    changedBytes += added;
  }

  @Override
  public void undo(Position position) {
    Found at = (Found) position;
    empty = empty.after(at.sortBytes, at.found != null);
    changes.undo(at.change);
    changedBytes = at.bytesBefore;
  }

  @Override
  public Tree fork(KeyRange range) {
    if (base != null) {
      base.isShared = true;
    }
    return new DiskTree(shape, bounds.and(range), base, changes.fork(range), changedBytes, empty);
  }

  @Override
  public Cursor scan(KeyRange range, boolean isDescending) {
    return base == null
        ? changes.scan(range, isDescending)
        : new MergingCursor(shape, base, changes, empty, bounds.and(range), isDescending);
  }

  @Override
  public int count(KeyRange range) {
    if (base == null) {
      return changes.count(range);
    }
    int count = 0;
    for (Cursor rows = scan(range, false); rows.advance(); ) {
      count++;
    }
    return count;
  }

  @Override
  public boolean isOnDisk() {
    return true;
  }

  @Override
  public Tree empty() {
    if (base != null) {
      shape.store.onClear();
    }
    return shape.store.create(shape.order, shape.codec);
  }

  @Override
  public Loader loader() {
    return new DiskLoader(shape.store.newShape(shape.order, shape.codec));
  }

  /** Returns whether the database has rows of this tree once its changes are written. */
  boolean isStored() {
    return base != null || changedBytes > 0;
  }

  void addChangesTo(WriteBatch batch) throws RocksDBException {
    for (Cursor row = changes.scan(KeyRange.ALL, false); row.advance(); ) {
      byte[] key = StoredRow.keyOf(shape.number, shape.order.sortBytes(row.key()));
      if (row.value() == REMOVED) {
        batch.delete(key);
      } else {
        batch.put(key, StoredRow.contentOf(shape.codec.encode(row.key()), row.value()));
      }
    }
  }

  /** Moves to a base that has all changes. */
  void moveTo(Base next) {
    base = next;
    changes = changes.empty();
    changedBytes = 0;
  }

  /** Learns an empty range that a query has found, so that the next versions have it. */
  void repeatSlowScan() {
    SlowScan slow = shape.lastSlow.get();
    if (slow != null) {
      scan(slow.range, slow.isDescending).advance();
      shape.lastSlow.set(null);
    }
  }
}
