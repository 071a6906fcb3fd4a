package io.github.multipaxos.watch;

import java.util.List;

/**
 * What a watch delivers. Slots arrive whole, once and in order.
 *
 * @param <E> the event type
 */
public sealed interface Update<E> {

  /** Returns the slot that the watch has reached. */
  long slot();

  /**
   * The events of one slot whose keys have the watched prefix.
   *
   * @param slot the slot
   * @param events at least one event, in the order of publication; null where null was published
   */
  record Events<E>(long slot, List<E> events) implements Update<E> {
    /** Copies the events. */
    public Events {
      events = EventList.copyOf(events);
    }
  }

  /**
   * There are no further events up to a slot. A watch that resumes from there is less likely to
   * meet a gap than one that resumes from its last event.
   *
   * @param slot the slot
   */
  record Progress<E>(long slot) implements Update<E> {}

  /**
   * Events may have been missed, and the watch ends. Query the state, and watch again after the
   * slot of that query.
   *
   * @param slot the last slot that the replica had applied
   */
  record Gap<E>(long slot) implements Update<E> {}
}
