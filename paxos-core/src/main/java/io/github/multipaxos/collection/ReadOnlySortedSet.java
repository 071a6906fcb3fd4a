package io.github.multipaxos.collection;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** An unmodifiable view of a sorted set. */
final class ReadOnlySortedSet<E> extends AbstractSet<E> implements SortedSet<E> {

  private final SortedSet<E> set;

  ReadOnlySortedSet(SortedSet<E> set) {
    this.set = set;
  }

  @Override
  public boolean contains(Object element) {
    return set.contains(element);
  }

  @Override
  public int size() {
    return set.size();
  }

  @Override
  public Iterator<E> iterator() {
    return Collections.unmodifiableSet(set).iterator();
  }

  @Override
  public @Nullable Comparator<? super E> comparator() {
    return set.comparator();
  }

  @Override
  public SortedSet<E> subSet(E fromElement, E toElement) {
    return new ReadOnlySortedSet<>(set.subSet(fromElement, toElement));
  }

  @Override
  public SortedSet<E> headSet(E toElement) {
    return new ReadOnlySortedSet<>(set.headSet(toElement));
  }

  @Override
  public SortedSet<E> tailSet(E fromElement) {
    return new ReadOnlySortedSet<>(set.tailSet(fromElement));
  }

  @Override
  public E first() {
    return set.first();
  }

  @Override
  public E last() {
    return set.last();
  }
}
