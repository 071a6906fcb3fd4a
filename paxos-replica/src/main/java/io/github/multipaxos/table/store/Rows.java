package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.RowHash;
import io.github.multipaxos.table.format.StoredRows;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table, a cell or some deadlines, with the sum of their hashes. Only a {@link Slot}
 * changes its own instance. Every other instance is a version, and its own read-only place.
 */
final class Rows implements StoredRows, Place {

  /**
   * About what a row takes besides its key and its bytes: its share of a node, and the head of an
   * array.
   */
  private static final int ROW_BYTES = 40;

  private final RowFormat format;
  private final long seed;
  private final CountedTree byKey;
  private final @Nullable TimerOrder timers;
  private final List<IndexRows> indexes;

  private Rows(
      RowFormat format,
      long seed,
      CountedTree byKey,
      @Nullable TimerOrder timers,
      List<IndexRows> indexes) {
    this.format = format;
    this.seed = seed;
    this.byKey = byKey;
    this.timers = timers;
    this.indexes = indexes;
  }

  /** Returns no rows, in the heap. */
  static Rows empty(RowFormat format) {
    CountedTree byKey = new CountedTree(format.keys(), new HeapTree(format.keys()));
    TimerOrder timers =
        format.kind() == RowFormat.Kind.DEADLINES ? TimerOrder.emptyFor(byKey) : null;
    return new Rows(format, RowHash.seed(format.name()), byKey, timers, List.of());
  }

  /** Returns the rows behind a table, a cell or some deadlines that the library has created. */
  static Rows of(Object component) {
    return ((Component) component).place().rows();
  }

  @Override
  public Loader loader() {
    CountedTree.Filler rows = byKey.new Filler();
    return new Loader() {
      @Override
      public void add(Object given, byte[] value) {
        Object key = keys().checked(given);
        byte[] keyBytes = format.encodeNewKey(key);
        long hash = RowHash.add(RowHash.add(seed, keyBytes), value);
        rows.add(key, value, ROW_BYTES + keys().heapBytes(key) + value.length, hash);
      }

      @Override
      public Rows build(Function<Object, RuntimeException> twice) {
        CountedTree loaded = rows.finish(twice);
        return new Rows(
            format,
            seed,
            loaded,
            timers == null ? null : timers.of(loaded.tree(), format),
            List.of());
      }
    };
  }

  @Override
  public Rows rows() {
    return this;
  }

  @Override
  public RowFormat format() {
    return format;
  }

  @Override
  public Keys keys() {
    return byKey.keys();
  }

  /** Returns independent rows with the same content, in constant time. */
  Rows fork() {
    TimerOrder times = timers == null ? null : new TimerOrder(timers.entries().fork(KeyRange.ALL));
    List<IndexRows> forks = new ArrayList<>(indexes.size());
    for (IndexRows index : indexes) {
      forks.add(index.fork());
    }
    return new Rows(format, seed, byKey.fork(KeyRange.ALL), times, forks);
  }

  /** Returns a version of which only a range can be read, and which keeps no other rows. */
  Rows fork(KeyRange range) {
    return showing(byKey.fork(range));
  }

  /** Returns another tree with values of this table, as rows that are only read. */
  Rows showing(CountedTree other) {
    return new Rows(format, seed, other, null, List.of());
  }

  /** Returns these rows with newly built indexes. */
  Rows indexedBy(List<IndexFunction> functions) {
    return new Rows(
        format,
        seed,
        byKey,
        timers,
        functions.stream().map(it -> IndexRows.emptyFor(byKey, it).of(this)).toList());
  }

  List<IndexRows> indexes() {
    return indexes;
  }

  @Override
  public Object asComponent() {
    return Component.at(this, format.kind());
  }

  @Override
  public Object asTable() {
    return Component.at(this, RowFormat.Kind.TABLE);
  }

  @Override
  public int size() {
    return byKey.size();
  }

  @Override
  public void forEach(BiConsumer<Object, byte[]> each) {
    for (Tree.Cursor row = tree().scan(KeyRange.ALL, false); row.advance(); ) {
      each.accept(row.key(), row.value());
    }
  }

  Tree tree() {
    return byKey.tree();
  }

  /** Returns the tree of the rows, and all that are derived from it. */
  List<CountedTree> trees() {
    List<CountedTree> all = new ArrayList<>();
    all.add(byKey);
    if (timers != null) {
      all.add(timers.entries());
    }
    for (IndexRows index : indexes) {
      all.add(index.entries());
      all.add(index.unindexed());
    }
    return all;
  }

  /** Returns null if there is no row. */
  @Nullable Object firstKey() {
    return byKey.firstKey();
  }

  long hash() {
    return byKey.sum();
  }

  /** Returns the estimated size, without that of the indexes. */
  long heapBytes() {
    return byKey.heapBytes() + (timers == null ? 0 : timers.entries().heapBytes());
  }

  Tree.Position find(Object key) {
    return tree().find(keys().checked(key));
  }

  @Override
  public byte @Nullable [] bytesOf(Object key) {
    return find(key).found();
  }

  /** Gives another value to the key that was just found, or removes its row for null. */
  void set(Tree.Position at, byte @Nullable [] value, Journal journal) {
    Object key = at.key();
    byte[] old = at.found();
    boolean isUpdate = old != null && value != null;
    long ofKey = at.keyHash();
    if (ofKey == 0) {
      ofKey = RowHash.add(seed, old == null ? format.encodeNewKey(key) : format.encodeKey(key));
      if (isUpdate) {
        at.keepKeyHash(ofKey);
      }
    }
    long overhead = isUpdate ? 0 : ROW_BYTES + keys().heapBytes(key);
    byKey.set(at, value, journal);
    if (old != null) {
      byKey.add(-overhead - old.length, -RowHash.add(ofKey, old));
      if (timers != null) {
        timers.remove(key, (Long) format.decodeValue(old), journal);
      }
    }
    if (value != null) {
      byKey.add(overhead + value.length, RowHash.add(ofKey, value));
      if (timers != null) {
        timers.add(key, (Long) format.decodeValue(value), journal);
      }
    }
  }

  /** Returns the timer that fires first, or null if there is none or all are parked. */
  TimerOrder.@Nullable Due firstDue() {
    return timers == null ? null : timers.first();
  }

  int parkedCount() {
    return timers == null ? 0 : (int) timers.entries().sum();
  }

  List<Object> parkedKeys() {
    return timers == null ? List.of() : timers.parkedKeys();
  }
}
