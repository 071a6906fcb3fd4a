package io.github.multipaxos.collection;

import java.util.SortedSet;
import java.util.TreeSet;

/** Creates unmodifiable sorted sets. */
public final class SortedSets {

  private SortedSets() {}

  /** Returns an empty, unmodifiable set. */
  public static <E> SortedSet<E> empty() {
    return new ReadOnlySortedSet<>(new TreeSet<>());
  }

  /** Returns an unmodifiable copy, with the same order. */
  public static <E> SortedSet<E> copyOf(SortedSet<E> set) {
    // Not by the copy constructor, whose recursion is costly to compile; each heartbeat gets here.
    SortedSet<E> copy = new TreeSet<>(set.comparator());
    set.forEach(copy::add);
    return new ReadOnlySortedSet<>(copy);
  }
}
