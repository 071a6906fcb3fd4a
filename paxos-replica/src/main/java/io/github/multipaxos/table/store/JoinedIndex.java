package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Shows an index on disk like one in the heap. An entry there has only its primary key, because not
 * every indexed value could be encoded (rule IX2). So this reads the row, and runs the function
 * again.
 */
record JoinedIndex(Tree entries, Tree table, RowFormat format, IndexFunction function)
    implements Tree {
  /**
   * An entry that was read from the disk.
   *
   * @param valueBytes the sort bytes of its indexed value
   */
  @SuppressWarnings("ArrayRecordComponent") // entries are never compared
  record Entry(byte[] valueBytes, Object key) {}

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

  private final class Join implements Cursor {
    private final Cursor entry;
    private byte @Nullable [] value;

    Join(Cursor entry) {
      this.entry = entry;
    }

    @Override
    public boolean advance() {
      value = null;
      return entry.advance();
    }

    @Override
    public Object key() {
      if (!(entry.key() instanceof Entry stored)) {
        return entry.key();
      }
      Object indexed = function.valueAgain(value(), format);
      if (!Arrays.equals(function.values().sortBytes(indexed), stored.valueBytes)) {
        throw function.notDeterministic();
      }
      return new Indexed<>(indexed, stored.key);
    }

    @Override
    public byte[] value() {
      if (value == null) {
        value =
            table
                .find(
                    entry.key() instanceof Entry stored
                        ? stored.key
                        : ((Indexed<?, ?>) entry.key()).key())
                .found();
      }
      if (value == null) {
        throw function.notDeterministic();
      }
      return value;
    }
  }

  @Override
  public Position find(Object indexed) {
    Position entry = entries.find(indexed);
    return entry.found() == null ? entry : table.find(((Indexed<?, ?>) indexed).key());
  }

  @Override
  public Tree fork(KeyRange range) {
    return new JoinedIndex(entries.fork(range), table.fork(KeyRange.ALL), format, function);
  }

  @Override
  public Cursor scan(KeyRange range, boolean isDescending) {
    return new Join(entries.scan(range, isDescending));
  }

  @Override
  public int count(KeyRange range) {
    return entries.count(range);
  }

  @Override
  public boolean isOnDisk() {
    return true;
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
