package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Shows the entries of an index with the values of their rows (rule IX2). An entry on disk has only
 * its primary key, because not every indexed value could be encoded. So this runs the function
 * again for it.
 *
 * <p>A function that gives two results leaves <em>stale</em> entries, whose row is gone or has
 * another indexed value. No read shows those (rule IX7).
 */
record JoinedIndex(Tree entries, Tree table, RowFormat format, IndexFunction function, Mode mode)
    implements Tree {

  /** What a read does with the entries that it cannot show. */
  enum Mode {
    /** It fails at a stale entry. */
    COMPLETE,
    /** It skips a stale entry. */
    SKIPPING,
    /** It also skips an entry whose value has a null component. */
    WITHOUT_NULLS
  }

  /** A scan in the heap looks up at most so many rows together. */
  private static final int MAX_BATCH = 16;

  private static final Object[] NO_BATCH = {};

  /**
   * An entry that was read from the disk.
   *
   * @param valueBytes the sort bytes of its indexed value
   */
  @SuppressWarnings("ArrayRecordComponent") // entries are never compared
  record Entry(byte[] valueBytes, Object key) {}

  /**
   * The result of a search for stale entries.
   *
   * @param rest the entries that follow the examined ones; null at the end of the index
   */
  record Examined(List<Indexed<?, ?>> stale, @Nullable KeyRange rest) {}

  /** Stores an {@link Indexed}, and reads an {@link Entry}. */
  record Entries(RowFormat format) implements KeyCodec {
    @Override
    public byte[] encode(Object indexed) {
      return format.encodeKey(((Indexed<?, ?>) indexed).key());
    }

    @Override
    public Object decode(byte[] stored, byte[] sortBytes) {
      Object key = format.decodeKey(stored);
      return new Entry(
          Arrays.copyOf(sortBytes, sortBytes.length - format.keys().sortBytes(key).length), key);
    }
  }

  /** Passes on entries that share their rows. It reads the others in growing batches. */
  private final class Join implements Cursor {
    private final Cursor entry;
    private final boolean isCounted;
    private final boolean checks =
        isOnDisk() || function.mayHaveStaleEntries() || mode == Mode.WITHOUT_NULLS;
    private Object[] batch = NO_BATCH;
    private Object[] keys = NO_BATCH;
    private @Nullable Object[] values = NO_BATCH;

    /** The length of the present batch; 0 at an entry that shares its row. */
    private int count;

    private int index;
    private boolean hasValues;

    Join(Cursor entry, boolean isCounted) {
      this.entry = entry;
      this.isCounted = isCounted;
    }

    @Override
    public boolean advance() {
      while (true) {
        if (++index >= count) {
          count = 0;
          index = 0;
          if (!entry.advance()) {
            return false;
          } else if (!checks && entry.value().length > 0) {
            return true;
          }
          readBatch();
        }
        Object checked = checks ? shown(batch[index], found()) : batch[index];
        if (checked != null) {
          batch[index] = checked;
          return true;
        }
      }
    }

    /** Begins at the present entry. Most scans want a few rows, so the first batches are short. */
    private void readBatch() {
      int wanted = isOnDisk() || batch.length == 0 ? 1 : Math.min(MAX_BATCH, 4 * batch.length);
      if (wanted > batch.length) {
        keys = new Object[wanted];
        values = new Object[wanted];
        batch = new Object[wanted];
      }
      hasValues = false;
      do {
        batch[count++] = entry.key();
      } while (count < wanted && entry.advance());
    }

    /** Looks up the rows of the whole batch when the first one is needed. */
    private byte @Nullable [] found() {
      if (!hasValues) {
        for (int i = 0; i < count; i++) {
          keys[i] = keyOf(batch[i]);
        }
        table.findAll(keys, count, values);
        hasValues = true;
        if (!checks && isCounted) {
          function.use.onLookups(count);
        }
      }
      return (byte[]) values[index];
    }

    @Override
    public Object key() {
      return count == 0 ? entry.key() : batch[index];
    }

    @Override
    public byte[] value() {
      return count == 0 ? entry.value() : Objects.requireNonNull(found());
    }
  }

  static Object keyOf(Object entry) {
    return entry instanceof Indexed<?, ?> indexed ? indexed.key() : ((Entry) entry).key;
  }

  /** Returns an entry, or null if it is skipped. */
  private @Nullable Indexed<?, ?> shown(Object entry, byte @Nullable [] row) {
    Indexed<?, ?> valid = valid(entry, row);
    if (valid == null && mode == Mode.COMPLETE) {
      function.requireReliable();
    }
    return valid != null && mode == Mode.WITHOUT_NULLS && function.values().hasNull(valid.value())
        ? null
        : valid;
  }

  /** Returns an entry as an {@link Indexed}, or null if it is stale. */
  private @Nullable Indexed<?, ?> valid(Object entry, byte @Nullable [] row) {
    if (row != null && entry instanceof Indexed<?, ?> indexed && !function.isUnreliable()) {
      return indexed;
    }
    Object value = row == null ? null : function.valueAgain(row, format);
    if (value != null && entry instanceof Entry stored) {
      if (Arrays.equals(function.values().sortBytes(value), stored.valueBytes)) {
        return new Indexed<>(value, stored.key);
      }
    } else if (value != null
        && entry instanceof Indexed<?, ?> indexed
        && function.values().compare(value, indexed.value()) == 0) {
      return indexed;
    }
    function.onTwoResults();
    return null;
  }

  /** Looks for stale entries among the first ones of a range. Only the writer may call it. */
  Examined examine(KeyRange range, int count, Keys order) {
    List<Indexed<?, ?>> stale = new ArrayList<>();
    Cursor cursor = entries.scan(range, false);
    KeyRange rest = null;
    for (int left = count; left > 0 && cursor.advance(); left--) {
      Object entry = cursor.key();
      Indexed<?, ?> key =
          entry instanceof Entry stored
              ? new Indexed<>(new Keys.Sorted(stored.valueBytes), stored.key)
              : (Indexed<?, ?>) entry;
      if (valid(entry, table.find(key.key()).found()) == null) {
        stale.add(key);
      }
      if (left == 1) {
        rest = KeyRange.startingWith(order.sortBytes(key)).above(false);
      }
    }
    return new Examined(stale, rest);
  }

  @Override
  public Position find(Object indexed) {
    Position entry = entries.find(indexed);
    if (entry.found() == null) {
      return entry;
    }
    Position row = table.find(keyOf(indexed));
    // An empty tree gives the position of a key that has no row.
    return shown(indexed, row.found()) == null ? new HeapTree(format.keys()).find(row.key()) : row;
  }

  @Override
  public Tree fork(KeyRange range) {
    return new JoinedIndex(entries.fork(range), table.fork(KeyRange.ALL), format, function, mode);
  }

  @Override
  public Cursor scan(KeyRange range, boolean isDescending) {
    return new Join(entries.scan(range, isDescending), /* isCounted= */ true);
  }

  /** Scans for a person, whose look at the rows must not make later updates slower (rule IX8). */
  Cursor scanUncounted(KeyRange range, boolean isDescending) {
    return new Join(entries.scan(range, isDescending), /* isCounted= */ false);
  }

  /**
   * Returns whether a stream may rely on {@link #count}. That decides whether the JDK skips its
   * steps, so it depends on the rows, and not on what has happened since the last restore.
   */
  boolean knowsSize() {
    return !isOnDisk()
        && !skipsEntries()
        && entries.count(KeyRange.ALL) == table.count(KeyRange.ALL);
  }

  /** Returns whether the number of entries may be above what a scan finds. */
  boolean skipsEntries() {
    return function.isUnreliable() || mode == Mode.WITHOUT_NULLS;
  }

  @Override
  public int count(KeyRange range) {
    if (!skipsEntries()) {
      return entries.count(range);
    }
    int count = 0;
    for (Cursor rows = scan(range, false); rows.advance(); ) {
      count++;
    }
    return count;
  }

  @Override
  public boolean isOnDisk() {
    return entries.isOnDisk();
  }

  @Override
  public void set(Position at, byte @Nullable [] value) {
    throw readOnly();
  }

  @Override
  public void undo(Position at) {
    throw readOnly();
  }

  @Override
  public Tree empty() {
    throw readOnly();
  }

  @Override
  public Loader loader() {
    throw readOnly();
  }

  private static UnsupportedOperationException readOnly() {
    return new UnsupportedOperationException("an index changes only with its table");
  }
}
