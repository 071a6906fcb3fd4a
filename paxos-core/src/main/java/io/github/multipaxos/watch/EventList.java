package io.github.multipaxos.watch;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/**
 * An immutable list that, unlike those of {@link List#copyOf}, may contain null.
 *
 * @param <E> the event type
 */
final class EventList<E> extends AbstractList<E> implements RandomAccess {

  private final List<E> events;

  private EventList(List<E> events) {
    this.events = new ArrayList<>(events);
  }

  /** Returns a copy, or the list itself if it is one already. */
  static <E> List<E> copyOf(List<E> events) {
    return events instanceof EventList ? events : new EventList<>(events);
  }

  @Override
  public E get(int index) {
    return events.get(index);
  }

  @Override
  public int size() {
    return events.size();
  }
}
