package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.Versioned;
import io.github.multipaxos.table.tree.Tree;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The values and the entries of a table, and the iterator that all its views share. */
@SuppressWarnings("unchecked") // the format of the rows is that of K and V
final class RowViews {

  private RowViews() {}

  /** Goes through the rows that a table has now. Only {@code remove} uses the table again. */
  static <T> Iterator<T> iterator(TableView<?, ?> table, Function<Tree.Cursor, T> element) {
    Tree.Cursor rows = table.scanVersion();
    return new Iterator<>() {
      private @Nullable Object lastKey;
      private boolean isAtNext;

      @Override
      public boolean hasNext() {
        isAtNext = isAtNext || rows.advance();
        return isAtNext;
      }

      @Override
      public T next() {
        if (!hasNext()) {
          throw new NoSuchElementException(); // A logged command may have stored its message.
        }
        table.place().checkOpen();
        isAtNext = false;
        lastKey = rows.key();
        return element.apply(rows);
      }

      @Override
      public void remove() {
        if (lastKey == null) {
          throw new IllegalStateException("remove() must follow next()");
        }
        table.place().replace(lastKey, null);
        lastKey = null;
      }
    };
  }

  /** The default spliterator of a collection would not keep the order of the rows. */
  private static <T> Spliterator<T> spliterator(
      Iterator<T> elements, TableView<?, ?> table, int traits) {
    int all = traits | Spliterator.ORDERED | Spliterator.NONNULL;
    return table.knowsSize()
        ? Spliterators.spliterator(elements, table.size(), all)
        : Spliterators.spliteratorUnknownSize(elements, all);
  }

  /** The values of a table. */
  static final class Values<V> extends AbstractCollection<V> implements Versioned {

    private final TableView<?, V> table;

    Values(TableView<?, V> table) {
      this.table = table;
    }

    @Override
    public Iterator<V> iterator() {
      RowFormat format = table.place().format();
      return RowViews.iterator(table, row -> (V) format.decodeValue(row.value()));
    }

    @Override
    public Spliterator<V> spliterator() {
      return RowViews.spliterator(iterator(), table, 0);
    }

    @Override
    public int size() {
      return table.size();
    }

    @Override
    public boolean isEmpty() {
      return table.isEmpty();
    }

    @Override
    public void clear() {
      table.clear();
    }

    @Override
    public Object version() {
      return table.version().values();
    }
  }

  /** The entries of a table. */
  static final class Entries<K, V> extends AbstractSet<Map.Entry<K, V>> implements Versioned {

    private final TableView<K, V> table;

    Entries(TableView<K, V> table) {
      this.table = table;
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
      RowFormat format = table.place().format();
      return RowViews.iterator(
          table, row -> new Row<>(table, (K) row.key(), (V) format.decodeValue(row.value())));
    }

    @Override
    public Spliterator<Map.Entry<K, V>> spliterator() {
      return RowViews.spliterator(iterator(), table, Spliterator.DISTINCT);
    }

    @Override
    public int size() {
      return table.size();
    }

    @Override
    public boolean contains(@Nullable Object other) {
      V value = other instanceof Map.Entry<?, ?> entry ? table.get(entry.getKey()) : null;
      return other instanceof Map.Entry<?, ?> entry
          && value != null
          && value.equals(entry.getValue());
    }

    @Override
    public boolean remove(@Nullable Object other) {
      return other instanceof Map.Entry<?, ?> entry
          && contains(entry)
          && table.remove(entry.getKey()) != null;
    }

    @Override
    public boolean isEmpty() {
      return table.isEmpty();
    }

    @Override
    public void clear() {
      table.clear();
    }

    @Override
    public Object version() {
      return table.version().entrySet();
    }
  }

  /** An entry whose {@code setValue} puts the row again. */
  private static final class Row<K, V> extends AbstractMap.SimpleEntry<K, V> {
    private static final long serialVersionUID = 1L;

    private final transient TableView<K, V> table;

    Row(TableView<K, V> table, K key, V value) {
      super(key, value);
      this.table = table;
    }

    @Override
    public V setValue(V value) {
      table.put(getKey(), value);
      return super.setValue(table.get(getKey()));
    }
  }
}
