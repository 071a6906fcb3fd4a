package io.github.multipaxos.watch;

import java.util.List;

/**
 * What a watch delivers. Slots arrive whole, once and in order.
 *
 * <p>To resume watching later, save the slot of the latest {@link Events} or {@link Progress}. A
 * watch gets a {@link Gap} in these cases:
 *
 * <ul>
 *   <li>The subscriber is too far behind. It needs an event that the replica has already dropped
 *       from its buffer.
 *   <li>The replica restarted or fell behind, and loaded a snapshot that is ahead of the watch.
 *       Events come from {@code apply}, so this replica lacks the events before the snapshot.
 *   <li>A remote client finds that its servers now belong to another cluster, such as a restored
 *       one.
 *   <li>The library failed to copy an event. The replica logs why.
 *   <li>The events are too large for a remote client.
 *   <li>The state was disputed.
 * </ul>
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
   * @param <E> the type of events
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
   * @param <E> the type of events
   */
  record Progress<E>(long slot) implements Update<E> {}

  /**
   * Events may have been missed, and the watch ends. Query the state, and watch again after the
   * slot of that query.
   *
   * @param slot the last slot that the replica had applied
   * @param <E> the type of events
   */
  record Gap<E>(long slot) implements Update<E> {}
}
