package io.github.multipaxos.watch;

import io.github.multipaxos.Moment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The slots that a node has applied, and whose events it may not show yet. Like the ring behind it,
 * it drops the oldest ones beyond the size of the feed. Used by the thread that applies.
 *
 * @param <E> the event type
 */
final class HeldSlots<E> {
  private final Ring<E> ring;
  private final long maxBytes;
  private final Deque<Held<E>> held = new ArrayDeque<>();
  private long bytes;

  private record Held<E>(Moment at, List<Ring.Keyed<E>> events, long bytes) {}

  HeldSlots(Ring<E> ring, long maxBytes) {
    this.ring = ring;
    this.maxBytes = maxBytes;
  }

  /**
   * Passes a slot on to the ring, or holds it. Returns whether it has held events of that slot.
   *
   * @param limit the last slot whose events may be shown
   */
  boolean add(Moment at, List<Ring.Keyed<E>> events, long eventBytes, long limit) {
    release(limit);
    if (held.isEmpty() && (events.isEmpty() || at.slot() <= limit)) {
      ring.add(at, events, eventBytes);
      return false;
    }

    if (!held.isEmpty() && held.getLast().events.isEmpty()) {
      held.removeLast(); // Only the latest slot without events says anything.
    }
    held.add(new Held<>(at, events, eventBytes));
    bytes += eventBytes;
    while (bytes > maxBytes && bytes > eventBytes && !events.isEmpty()) {
      Held<E> oldest = held.remove();
      bytes -= oldest.bytes;
      ring.restart(oldest.at);
    }
    return !events.isEmpty();
  }

  /** Passes on the slots up to a limit, and those without events that follow them. */
  void release(long limit) {
    while (!held.isEmpty()
        && (held.element().at.slot() <= limit || held.element().events.isEmpty())) {
      Held<E> next = held.remove();
      bytes -= next.bytes;
      ring.add(next.at, next.events, next.bytes);
    }
  }

  /** Continues after a gap. */
  void restart(Moment at) {
    held.clear();
    bytes = 0;
    ring.restart(at);
  }
}
