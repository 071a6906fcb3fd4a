package io.github.multipaxos.collection;

import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates unmodifiable sorted maps, and removes ranges of keys from modifiable ones. */
public final class SortedMaps {

  private SortedMaps() {}

  /** Returns an empty, unmodifiable map. */
  public static <K, V> SortedMap<K, V> empty() {
    return readOnly(new TreeMap<>());
  }

  /** Returns an unmodifiable copy, with the same order. */
  public static <K, V> SortedMap<K, V> copyOf(SortedMap<K, ? extends V> map) {
    SortedMap<K, V> copy = new TreeMap<>(map.comparator()); // as in SortedSets.copyOf
    map.forEach(copy::put);
    return readOnly(copy);
  }

  /** Returns an unmodifiable view, which reflects later changes to the map. */
  public static <K, V> SortedMap<K, V> readOnly(SortedMap<K, V> map) {
    return new ReadOnlySortedMap<>(map);
  }

  /** Removes all keys less than or equal to {@code last}. */
  public static void removeThrough(NavigableMap<Long, ?> map, long last) {
    while (!map.isEmpty() && map.firstKey() <= last) {
      map.pollFirstEntry();
    }
  }

  /** Removes all keys greater than {@code last}. */
  public static void removeAbove(NavigableMap<Long, ?> map, long last) {
    while (!map.isEmpty() && map.lastKey() > last) {
      map.pollLastEntry();
    }
  }
}
