package io.github.multipaxos.table.store;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.pcollections.TreePMap;

/**
 * A sorted list of entries, as the map from which PCollections builds a tree in linear time. That
 * uses only the comparator and the entries, so the other methods can ask such a tree.
 */
@SuppressWarnings("JdkObsolete") // PCollections asks for a SortedMap
final class SortedEntries<K, V> extends AbstractMap<K, V> implements SortedMap<K, V> {

  private final List<Entry<K, V>> entries;
  private final Comparator<? super K> order;

  SortedEntries(List<Entry<K, V>> entries, Comparator<? super K> order) {
    this.entries = entries;
    this.order = order;
  }

  /** Returns the tree of entries that are sorted, and have different keys. */
  static <K, V> TreePMap<K, V> toTree(List<Entry<K, V>> entries, Comparator<? super K> order) {
    return new SortedEntries<>(entries, order).tree();
  }

  private TreePMap<K, V> tree() {
    return TreePMap.fromSortedMap(this);
  }

  @Override
  public Comparator<? super K> comparator() {
    return order;
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<K, V>> iterator() {
        return entries.iterator();
      }

      @Override
      public int size() {
        return entries.size();
      }
    };
  }

  @Override
  public K firstKey() {
    return tree().firstKey();
  }

  @Override
  public K lastKey() {
    return tree().lastKey();
  }

  @Override
  public SortedMap<K, V> subMap(K from, K to) {
    return tree().subMap(from, to);
  }

  @Override
  public SortedMap<K, V> headMap(K to) {
    return tree().headMap(to);
  }

  @Override
  public SortedMap<K, V> tailMap(K from) {
    return tree().tailMap(from);
  }
}
