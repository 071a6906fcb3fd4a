package io.github.multipaxos.table.rocksdb;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a base in growing pages, and holds nothing native between them (rule ST5). */
final class Pager {
  private final DiskTree.Shape shape;
  private final Base base;
  private final Direction way;
  private final byte[] end;
  private byte[] at;
  private List<StoredRow> rows = List.of();
  private int index;
  private boolean facesTombstones;

  /** The first row of a queue is often the one that has just been removed. */
  private int pageRows = 2;

  /** Set when many tombstones have been passed. The reader resets it. */
  boolean wasSlow;

  Pager(DiskTree.Shape shape, Base base, Direction way, byte[] start, byte[] end) {
    this.shape = shape;
    this.base = base;
    this.way = way;
    this.at = start;
    this.end = end;
  }

  /**
   * Returns the next row, or null if there is none up to a key. It passes many tombstones only on
   * the way to a row that is needed, since nobody would remember the others.
   */
  @Nullable StoredRow peek(byte @Nullable [] throughKey) {
    while (index == rows.size()) {
      byte[] limit =
          facesTombstones && throughKey != null ? way.first(way.after(throughKey), end) : end;
      if (!way.precedes(at, limit)) {
        return null;
      }
      read(limit);
    }
    return rows.get(index);
  }

  void skip() {
    index++;
  }

  private void read(byte[] limit) {
    Base.Page page =
        base.page(
            shape.number(),
            way.range(at, limit),
            way.isDescending(),
            facesTombstones ? 1 : pageRows,
            facesTombstones ? 0 : shape.store().tuning.maxSkipped());
    wasSlow |= facesTombstones;
    pageRows = Math.min(4 * pageRows, Base.PAGE_ROWS);
    rows = page.rows();
    index = 0;
    if (page.stop() == Base.Stop.END_OF_RANGE) {
      at = limit;
    } else {
      at = rows.isEmpty() ? at : way.after(rows.get(rows.size() - 1).sortBytes());
      facesTombstones = page.stop() == Base.Stop.TOMBSTONES;
    }
  }
}
