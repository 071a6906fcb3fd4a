package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.Versioned;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The keys of a table. It decodes no values. */
final class KeyView<K> extends AbstractSet<K> implements NavigableSet<K>, Versioned {

  private final TableView<K, ?> table;

  KeyView(TableView<K, ?> table) {
    this.table = table;
  }

  @Override
  public Object version() {
    return table.version().keySet();
  }

  @Override
  @SuppressWarnings("unchecked") // the format of the rows is that of K
  public Iterator<K> iterator() {
    return RowViews.iterator(table, row -> (K) row.key());
  }

  @Override
  public Iterator<K> descendingIterator() {
    return descendingSet().iterator();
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
  public Spliterator<K> spliterator() {
    return table.knowsSize() ? NavigableSet.super.spliterator() : new Uncounted();
  }

  /** Like that of a sorted set, it shows the rows of its first use, so both stores agree. */
  private final class Uncounted implements Spliterator<K> {
    private static final int TRAITS = DISTINCT | SORTED | ORDERED;
    private @Nullable Spliterator<K> keys;

    private Spliterator<K> keys() {
      if (keys == null) {
        keys = Spliterators.spliteratorUnknownSize(iterator(), TRAITS);
      }
      return keys;
    }

    @Override
    public boolean tryAdvance(Consumer<? super K> action) {
      return keys().tryAdvance(action);
    }

    @Override
    public @Nullable Spliterator<K> trySplit() {
      return keys().trySplit();
    }

    @Override
    public long estimateSize() {
      return keys().estimateSize();
    }

    @Override
    public int characteristics() {
      return TRAITS;
    }

    @Override
    public @Nullable Comparator<? super K> getComparator() {
      return comparator();
    }
  }

  @Override
  public boolean contains(Object key) {
    return table.containsKey(key);
  }

  @Override
  public boolean remove(Object key) {
    return contains(key) && table.place().replace(key, null) != null;
  }

  @Override
  public void clear() {
    table.clear();
  }

  @Override
  public @Nullable Comparator<? super K> comparator() {
    return table.comparator();
  }

  @Override
  public K first() {
    return table.firstKey();
  }

  @Override
  public K last() {
    return table.lastKey();
  }

  @Override
  public @Nullable K pollFirst() {
    if (isEmpty()) {
      return null;
    }
    K key = first();
    remove(key);
    return key;
  }

  @Override
  public @Nullable K pollLast() {
    return descendingSet().pollFirst();
  }

  @Override
  public @Nullable K lower(K key) {
    return table.lowerKey(key);
  }

  @Override
  public @Nullable K floor(K key) {
    return table.floorKey(key);
  }

  @Override
  public @Nullable K ceiling(K key) {
    return table.ceilingKey(key);
  }

  @Override
  public @Nullable K higher(K key) {
    return table.higherKey(key);
  }

  @Override
  public NavigableSet<K> descendingSet() {
    return table.descendingKeySet();
  }

  @Override
  public NavigableSet<K> subSet(K from, boolean fromInclusive, K to, boolean toInclusive) {
    return table.subMap(from, fromInclusive, to, toInclusive).keySet();
  }

  @Override
  public NavigableSet<K> subSet(K from, K to) {
    return table.subMap(from, to).keySet();
  }

  @Override
  public NavigableSet<K> headSet(K to, boolean inclusive) {
    return table.headMap(to, inclusive).keySet();
  }

  @Override
  public NavigableSet<K> headSet(K to) {
    return table.headMap(to).keySet();
  }

  @Override
  public NavigableSet<K> tailSet(K from, boolean inclusive) {
    return table.tailMap(from, inclusive).keySet();
  }

  @Override
  public NavigableSet<K> tailSet(K from) {
    return table.tailMap(from).keySet();
  }
}
