package io.github.multipaxos.table.store;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.Keys.Cut;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** A table, or a range of one in either direction. It keeps no rows, and asks its place. */
@SuppressWarnings("unchecked") // the format of the rows is that of K and V
final class TableView<K, V> extends AbstractMap<K, V> implements Table<K, V>, Component {

  private final Place place;
  private final Cut lower;
  private final Cut upper;
  private final boolean isDescending;
  private final boolean isWhole;

  TableView(Place place) {
    this(place, Keys.end(/* isAfter= */ false), Keys.end(/* isAfter= */ true), false);
  }

  private TableView(Place place, Cut lower, Cut upper, boolean isDescending) {
    this.place = place;
    this.lower = lower;
    this.upper = upper;
    this.isDescending = isDescending;
    this.isWhole =
        lower.equals(Keys.end(/* isAfter= */ false)) && upper.equals(Keys.end(/* isAfter= */ true));
  }

  @Override
  public Place place() {
    return place;
  }

  @Override
  public TableView<K, V> version() {
    // A small range must not keep the whole table in the heap.
    Rows rows = isWhole ? place.rows() : place.rows().onlyWith(ascending());
    return new TableView<>(() -> rows, lower, upper, isDescending);
  }

  private Keys keys() {
    return place.rows().format().keys();
  }

  /** Returns the present rows of this view, in its order. That takes logarithmic time. */
  TreePMap<Object, byte[]> range() {
    return isDescending ? ascending().descendingMap() : ascending();
  }

  private TreePMap<Object, byte[]> ascending() {
    TreePMap<Object, byte[]> tree = place.rows().tree();
    return isWhole ? tree : tree.tailMap(lower).headMap(upper);
  }

  private boolean covers(Object key) {
    return isWhole
        || (keys().compare(lower, keys().checked(key)) < 0 && keys().compare(upper, key) > 0);
  }

  private @Nullable V decode(byte @Nullable [] bytes) {
    return bytes == null ? null : (V) place.rows().format().decodeValue(bytes);
  }

  @Override
  public int size() {
    return range().size();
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
      place.set(Rows.empty(place.rows().format()));
    } else {
      range().keySet().forEach(key -> place.replace(key, null));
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

  private @Nullable Entry<K, V> copyOf(@Nullable Entry<Object, byte[]> row) {
    return row == null
        ? null
        : new SimpleImmutableEntry<>((K) row.getKey(), decode(row.getValue()));
  }

  private @Nullable Entry<K, V> removed(@Nullable Entry<K, V> row) {
    if (row != null) {
      place.replace(row.getKey(), null);
    }
    return row;
  }

  @Override
  public @Nullable Entry<K, V> firstEntry() {
    return isEmpty() ? null : copyOf(range().firstEntry());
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
    return (K) range().firstKey();
  }

  @Override
  public K lastKey() {
    return (K) range().lastKey();
  }

  @Override
  public @Nullable Entry<K, V> lowerEntry(K key) {
    return copyOf(range().lowerEntry(keys().checked(key)));
  }

  @Override
  public @Nullable Entry<K, V> floorEntry(K key) {
    return copyOf(range().floorEntry(keys().checked(key)));
  }

  @Override
  public @Nullable Entry<K, V> ceilingEntry(K key) {
    return copyOf(range().ceilingEntry(keys().checked(key)));
  }

  @Override
  public @Nullable Entry<K, V> higherEntry(K key) {
    return copyOf(range().higherEntry(keys().checked(key)));
  }

  @Override
  public @Nullable K lowerKey(K key) {
    return (K) range().lowerKey(keys().checked(key));
  }

  @Override
  public @Nullable K floorKey(K key) {
    return (K) range().floorKey(keys().checked(key));
  }

  @Override
  public @Nullable K ceilingKey(K key) {
    return (K) range().ceilingKey(keys().checked(key));
  }

  @Override
  public @Nullable K higherKey(K key) {
    return (K) range().higherKey(keys().checked(key));
  }

  private TableView<K, V> within(Cut from, Cut to) {
    Keys keys = keys();
    return new TableView<>(
        place,
        keys.compare(from, lower) > 0 ? from : lower,
        keys.compare(to, upper) < 0 ? to : upper,
        isDescending);
  }

  private TableView<K, V> beside(K key, boolean isAbove, boolean isInclusive) {
    Cut cut = keys().cut(keys().checked(key), isAbove != isInclusive);
    return isAbove ? within(cut, upper) : within(lower, cut);
  }

  @Override
  public TableView<K, V> startingWith(Object... prefix) {
    return within(
        keys().cutAround(prefix, /* isAfter= */ false),
        keys().cutAround(prefix, /* isAfter= */ true));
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
    return new TableView<>(place, lower, upper, !isDescending);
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
