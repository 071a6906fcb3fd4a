package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.tree.Tree;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Merges the changes of a tree with the rows of its base. It goes from one known empty range to the
 * next, and records those that it was slow to cross (rule ST6).
 */
@SuppressWarnings("ReferenceEquality") // only the one array marks a removed row
final class MergingCursor implements Tree.Cursor {
  /** A long scan must not displace the ranges at which others begin. */
  private static final int MAX_RECORDED = 64;

  private static final int MANY_HIDDEN = 8;

  private final DiskTree.Shape shape;
  private final Base base;
  private final Tree changes;
  private final EmptyRanges empty;
  private final KeyRange range;
  private final Direction way;
  private int recorded;
  private boolean isInterrupted;

  // The stretch up to the next empty range, with the sort bytes of its next change.
  private byte[] stretchEnd;
  private @Nullable Pager stored;
  private Tree.@Nullable Cursor changed;
  private byte @Nullable [] nextChange;

  // What lay between the last row and this one.
  private int jumps;
  private int hidden;
  private boolean wasSlow;

  // The present row. Its key and value are decoded when they are needed.
  private byte @Nullable [] sortBytes;
  private @Nullable StoredRow row;
  private @Nullable Object key;
  private byte @Nullable [] value;

  MergingCursor(
      DiskTree.Shape shape,
      Base base,
      Tree changes,
      EmptyRanges empty,
      KeyRange range,
      boolean isDescending) {
    this.shape = shape;
    this.base = base;
    this.changes = changes;
    this.empty = empty;
    this.range = range;
    this.way = new Direction(isDescending);
    this.stretchEnd = way.start(range);
  }

  @Override
  public boolean advance() {
    try {
      return move();
    } catch (OutOfMemoryError e) {
      throw shape
          .store()
          .failures
          .fail("a scan of the tables on disk has run out of memory; give the JVM more", e);
    } catch (StackOverflowError e) {
      // The application may catch this and go on, so the scan begins again behind its last row.
      stored = null;
      isInterrupted = true;
      throw e;
    }
  }

  private boolean move() {
    if (isInterrupted) {
      stretchEnd = behindRow();
      isInterrupted = false;
    }
    jumps = 0;
    hidden = 0;
    wasSlow = false;
    byte[] next = nextInStretch();
    while (next == null && beginStretch()) {
      next = nextInStretch();
    }
    if ((wasSlow || hidden >= MANY_HIDDEN || (jumps > 0 && jumps + hidden > 1))
        && recorded++ < MAX_RECORDED) {
      empty.add(way.range(behindRow(), next == null ? way.end(range) : way.before(next)));
      if (wasSlow) {
        shape
            .lastSlow()
            .set(new DiskTree.SlowScan(way.range(behindRow(), way.end(range)), way.isDescending()));
      }
    }
    sortBytes = next == null ? sortBytes : next;
    return next != null;
  }

  private byte[] behindRow() {
    return sortBytes == null ? way.start(range) : way.first(way.after(sortBytes), way.end(range));
  }

  private boolean beginStretch() {
    byte[] end = way.end(range);
    while (way.precedes(stretchEnd, end)) {
      byte[] start = stretchEnd;
      KeyRange gap = empty.next(start, way.isDescending());
      if (gap != null && !way.precedes(start, way.start(gap))) {
        stretchEnd = way.end(gap);
        jumps++;
      } else {
        stretchEnd = gap == null ? end : way.first(way.start(gap), end);
        stored = new Pager(shape, base, way, start, stretchEnd);
        changed = changes.scan(way.range(start, stretchEnd), way.isDescending());
        skipChange(changed);
        return true;
      }
    }
    return false;
  }

  private void skipChange(Tree.Cursor cursor) {
    nextChange = cursor.advance() ? shape.order().sortBytes(cursor.key()) : null;
  }

  /** Moves to the next row, and returns its sort bytes; null at the end of the stretch. */
  private byte @Nullable [] nextInStretch() {
    while (stored != null && changed != null) {
      byte[] change = nextChange;
      StoredRow old = stored.peek(change);
      wasSlow |= stored.wasSlow;
      stored.wasSlow = false;
      int order = old == null ? 1 : change == null ? -1 : way.compare(old.sortBytes(), change);
      if (order <= 0) {
        stored.skip();
      }
      if (old != null && order < 0) {
        show(old, null, null);
        return old.sortBytes();
      } else if (change == null) {
        break;
      }
      show(null, changed.key(), changed.value());
      skipChange(changed);
      if (value != DiskTree.REMOVED) {
        return change;
      }
      hidden++;
    }
    return null;
  }

  private void show(@Nullable StoredRow row, @Nullable Object key, byte @Nullable [] value) {
    this.row = row;
    this.key = key;
    this.value = value;
  }

  @Override
  public Object key() {
    if (key == null) {
      StoredRow present = Objects.requireNonNull(row);
      try {
        key = shape.codec().decode(present.key(), present.sortBytes());
      } catch (RuntimeException | Error e) {
        Overflows.passOn(e);
        // A member with its tables in the heap decodes nothing here, and would go on.
        throw shape
            .store()
            .failures
            .fail(
                "a key on disk can no longer be decoded; let its constructor accept every key that it has accepted once",
                e);
      }
    }
    return key;
  }

  @Override
  public byte[] value() {
    if (value == null) {
      value = Objects.requireNonNull(row).value();
    }
    return value;
  }

  @Override
  public byte @Nullable [] storedKey() {
    return row == null ? null : row.key();
  }
}
