package io.github.multipaxos.table.store;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.tree.Tree;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A table, or a range of one in either direction. It keeps no rows, and asks its place. */
@SuppressWarnings("unchecked") // the format of the rows is that of K and V
final class TableView<K, V> extends AbstractMap<K, V> implements Table<K, V>, Component {

  /** The version of so many rows of an index is a copy, which does not keep their whole table. */
  private static final int MAX_COPIED_ENTRIES = 1024;

  private final Place place;
  private final KeyRange range;
  private final boolean isDescending;
  private final boolean isWhole;

  TableView(Place place) {
    this(place, KeyRange.ALL, false);
  }

  private TableView(Place place, KeyRange range, boolean isDescending) {
    this.place = place;
    this.range = range;
    this.isDescending = isDescending;
    this.isWhole = range.isAll();
  }

  @Override
  public Place place() {
    return place;
  }

  @Override
  public TableView<K, V> version() {
    long maxBytes = isOnDisk() ? StoredBytes.bytesToCopy() : 0;
    if (place.rows().tree() instanceof JoinedIndex index
        && !index.isOnDisk()
        && index.entries().count(range) <= MAX_COPIED_ENTRIES) {
      maxBytes = Long.MAX_VALUE;
    }
    if (maxBytes > 0) {
      return new TableView<>(place.rows().copyToHeap(range, maxBytes), range, isDescending);
    }
    // A small range must not keep the whole table in the heap.
    return new TableView<>(
        isWhole ? place.version() : place.rows().fork(range), range, isDescending);
  }

  private Keys keys() {
    return place.keys();
  }

  /** Goes through the present rows of this view, whatever changes meanwhile. */
  Tree.Cursor scanVersion() {
    return place.rows().tree().fork(KeyRange.ALL).scan(range, isDescending);
  }

  /** Returns a cursor at the first row, or null if there is none. */
  private Tree.@Nullable Cursor first() {
    Tree.Cursor rows = place.rows().tree().scan(range, isDescending);
    return rows.advance() ? rows : null;
  }

  private boolean covers(Object key) {
    return isWhole || range.contains(keys().sortBytes(keys().checked(key)));
  }

  private @Nullable V decode(byte @Nullable [] bytes) {
    return (V) place.decode(bytes);
  }

  @Override
  public int size() {
    Rows rows = place.rows();
    boolean skips = rows.tree() instanceof JoinedIndex index && index.skipsEntries();
    return isWhole && !skips ? rows.size() : rows.tree().count(range);
  }

  boolean isOnDisk() {
    return place.rows().tree().isOnDisk();
  }

  /**
   * Returns whether {@link #size} needs no scan, and is what a scan would find (rules ST6 and IX7).
   */
  boolean knowsSize() {
    Tree tree = place.rows().tree();
    return tree instanceof JoinedIndex index ? index.knowsSize() : isWhole || !tree.isOnDisk();
  }

  @Override
  public boolean isEmpty() {
    boolean isIndex = place.rows().tree() instanceof JoinedIndex;
    return (isIndex || !knowsSize()) ? first() == null : size() == 0;
  }

  @Override
  public boolean containsKey(Object key) {
    return covers(key) && place.bytesOf(key) != null;
  }

  @Override
  public @Nullable V get(Object key) {
    return covers(key) ? (V) place.get(key) : null;
  }

  @Override
  public @Nullable V getOrDefault(Object key, @Nullable V other) {
    V value = get(key);
    return value == null ? other : value;
  }

  @Override
  public @Nullable V put(K key, V value) {
    return decode(store(key, place.encode(value)));
  }

  private byte @Nullable [] store(K key, byte[] bytes) {
    if (!covers(key)) {
      throw new IllegalArgumentException(
          "the key is outside the range of this view; put the row into the whole table");
    }
    return place.replace(key, bytes);
  }

  @Override
  public @Nullable V remove(Object key) {
    return covers(key) ? decode(place.replace(key, null)) : null;
  }

  @Override
  public void clear() {
    if (isWhole) {
      place.clear();
    } else {
      for (Tree.Cursor row = scanVersion(); row.advance(); ) {
        place.replace(row.key(), null);
      }
    }
  }

  /**
   * Returns a decoded copy and not the function's own object, so that a change of that object
   * cannot look like a change of the row.
   */
  @Override
  public @Nullable V compute(
      K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
    V value = function.apply(key, get(key));
    if (value == null) {
      remove(key);
      return null;
    }
    byte[] bytes = place.encode(value);
    store(key, bytes);
    return decode(bytes);
  }

  @Override
  public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
    V old = get(key);
    return old != null ? old : compute(key, (same, none) -> function.apply(key));
  }

  @Override
  public @Nullable V computeIfPresent(
      K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
    return compute(key, (same, old) -> old == null ? null : function.apply(key, old));
  }

  @Override
  public @Nullable V merge(
      K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
    Objects.requireNonNull(value, "a table has no nulls");
    Objects.requireNonNull(function, "function");
    return compute(key, (same, old) -> old == null ? value : function.apply(old, value));
  }

  @Override
  public @Nullable Comparator<? super K> comparator() {
    Comparator<Object> order = keys().isNatural() ? null : keys();
    return isDescending ? Collections.reverseOrder(order) : order;
  }

  private @Nullable K firstKeyOrNull() {
    Tree.Cursor row = first();
    return row == null ? null : (K) row.key();
  }

  private @Nullable Entry<K, V> removed(@Nullable Entry<K, V> row) {
    if (row != null) {
      place.replace(row.getKey(), null);
    }
    return row;
  }

  @Override
  public @Nullable Entry<K, V> firstEntry() {
    Tree.Cursor row = first();
    return row == null ? null : new SimpleImmutableEntry<>((K) row.key(), decode(row.value()));
  }

  @Override
  public @Nullable Entry<K, V> lastEntry() {
    return descendingMap().firstEntry();
  }

  @Override
  public @Nullable Entry<K, V> pollFirstEntry() {
    return removed(firstEntry());
  }

  @Override
  public @Nullable Entry<K, V> pollLastEntry() {
    return removed(lastEntry());
  }

  @Override
  public K firstKey() {
    K key = firstKeyOrNull();
    if (key == null) {
      throw new NoSuchElementException();
    }
    return key;
  }

  @Override
  public K lastKey() {
    return descendingMap().firstKey();
  }

  @Override
  public @Nullable Entry<K, V> lowerEntry(K key) {
    return headMap(key, false).descendingMap().firstEntry();
  }

  @Override
  public @Nullable Entry<K, V> floorEntry(K key) {
    return headMap(key, true).descendingMap().firstEntry();
  }

  @Override
  public @Nullable Entry<K, V> ceilingEntry(K key) {
    return tailMap(key, true).firstEntry();
  }

  @Override
  public @Nullable Entry<K, V> higherEntry(K key) {
    return tailMap(key, false).firstEntry();
  }

  @Override
  public @Nullable K lowerKey(K key) {
    return headMap(key, false).descendingMap().firstKeyOrNull();
  }

  @Override
  public @Nullable K floorKey(K key) {
    return headMap(key, true).descendingMap().firstKeyOrNull();
  }

  @Override
  public @Nullable K ceilingKey(K key) {
    return tailMap(key, true).firstKeyOrNull();
  }

  @Override
  public @Nullable K higherKey(K key) {
    return tailMap(key, false).firstKeyOrNull();
  }

  private TableView<K, V> within(KeyRange other) {
    return new TableView<>(place, range.and(other), isDescending);
  }

  private TableView<K, V> beside(K key, boolean isAbove, boolean isInclusive) {
    KeyRange only = keys().only(key);
    return within(isAbove ? only.above(isInclusive) : only.below(isInclusive));
  }

  @Override
  public TableView<K, V> startingWith(Object... prefix) {
    return within(keys().startingWith(prefix));
  }

  @Override
  public <I> Table<Indexed<I, K>, V> by(Index<? super V, I> index, Object... prefix) {
    if (!isWhole || isDescending) {
      return Table.super.by(index, prefix);
    }
    IndexPlace rows = IndexPlace.of(place, index, /* showsUnindexed= */ false);
    if (prefix == null || (Arrays.asList(prefix).contains(null) && !rows.takesNulls())) {
      throw new NullPointerException(
          "an index has no nulls; to find such rows, let its function return a value for them");
    }
    return new TableView<>(rows, rows.matching(prefix), false);
  }

  @Override
  public <I> Table<Indexed<I, K>, V> between(Index<? super V, I> index, I from, I to) {
    if (!isWhole || isDescending) {
      return Table.super.between(index, from, to);
    }
    IndexPlace rows = IndexPlace.of(place, index, /* showsUnindexed= */ false);
    if (from == null || to == null) {
      throw new NullPointerException(
          "between(…) needs both ends; for an open end, pass the lowest or highest value of the type");
    }
    Keys values = rows.values();
    KeyRange between = values.only(from).above(true).and(values.only(to).below(false));
    if (values.compare(from, to) > 0) {
      throw new IllegalArgumentException("from comes after to; swap them");
    }
    return new TableView<>(rows, between, false);
  }

  @Override
  public Table<K, V> unindexed(Index<? super V, ?> index) {
    return isWhole && !isDescending
        ? new TableView<>(IndexPlace.of(place, index, /* showsUnindexed= */ true))
        : Table.super.unindexed(index);
  }

  @Override
  public boolean hasMigrated(int version, K key) {
    boolean isPending = pendingOf(version).contains(keys().checked(key), keys());
    if (isPending) {
      place.onPendingAnswer(version);
    }
    return !isPending;
  }

  @Override
  public boolean hasMigratedAll(int version) {
    return pendingOf(version).range(keys()) == null;
  }

  private PendingKeys pendingOf(int version) {
    PendingKeys pending = place.pending(version);
    if (pending == null) {
      throw new IllegalArgumentException(
          "the constructor declares no migration of '%s' for command version %d; ask the table that declareMigration(…) names, and none of its indexes. If the migration was deleted, delete this call too"
              .formatted(place.format().name(), version));
    }
    return pending;
  }

  @Override
  public TableView<K, V> headMap(K toKey, boolean inclusive) {
    return beside(toKey, /* isAbove= */ isDescending, inclusive);
  }

  @Override
  public TableView<K, V> headMap(K toKey) {
    return headMap(toKey, false);
  }

  @Override
  public TableView<K, V> tailMap(K fromKey, boolean inclusive) {
    return beside(fromKey, /* isAbove= */ !isDescending, inclusive);
  }

  @Override
  public TableView<K, V> tailMap(K fromKey) {
    return tailMap(fromKey, true);
  }

  @Override
  public TableView<K, V> subMap(K fromKey, boolean fromInclusive, K toKey, boolean toInclusive) {
    int order = keys().compare(keys().checked(fromKey), keys().checked(toKey));
    if (isDescending ? order < 0 : order > 0) {
      throw new IllegalArgumentException("fromKey comes after toKey; swap them");
    }
    return tailMap(fromKey, fromInclusive).headMap(toKey, toInclusive);
  }

  @Override
  public TableView<K, V> subMap(K fromKey, K toKey) {
    return subMap(fromKey, true, toKey, false);
  }

  @Override
  public TableView<K, V> descendingMap() {
    return new TableView<>(place, range, !isDescending);
  }

  @Override
  public NavigableSet<K> keySet() {
    return navigableKeySet();
  }

  @Override
  public NavigableSet<K> navigableKeySet() {
    return new KeyView<>(this);
  }

  @Override
  public NavigableSet<K> descendingKeySet() {
    return descendingMap().navigableKeySet();
  }

  @Override
  public Collection<V> values() {
    return new RowViews.Values<>(this);
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new RowViews.Entries<>(this);
  }
}
