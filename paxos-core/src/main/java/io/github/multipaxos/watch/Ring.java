package io.github.multipaxos.watch;

import io.github.multipaxos.Moment;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The retained events of a feed, and the positions of its watches. Thread-safe; no subscriber and
 * no executor is called under its lock.
 *
 * @param <E> the event type
 */
final class Ring<E> {

  /** How often watches without events are told the slot, by the replicated clock. */
  private static final long PROGRESS_MILLIS = 10_000;

  private static final int SHARED_EVENTS = 64;

  private final long maxBytes;
  private final TreeMap<Long, Slot<E>> slots = new TreeMap<>();
  private final Set<Cursor> cursors = new LinkedHashSet<>();
  private final PrefixIndex<Cursor> idle = new PrefixIndex<>();
  private long bytes;
  private long applied;
  private long droppedThrough;
  private long progressMillis;
  private long bytesSinceProgress;
  private volatile @Nullable String stopped;

  record Keyed<E>(String key, E event, long padding) {}

  /** What a watch finds at its position. */
  sealed interface Found<E> {}

  /** All events of a slot, whatever their keys. */
  static final class Slot<E> implements Found<E> {
    private final long slot;
    private final List<Keyed<E>> events;
    private final long bytes;
    private @Nullable Map<Selection, WeakReference<List<E>>> shared;

    /**
     * Of two prefixes of one key, one selects all that the other does. So this identifies a list.
     */
    private record Selection(int first, int count) {}

    Slot(long slot, List<Keyed<E>> events, long bytes) {
      this.slot = slot;
      this.events = events;
      this.bytes = bytes;
    }

    long slot() {
      return slot;
    }

    List<Keyed<E>> events() {
      return events;
    }

    long bytes() {
      return bytes;
    }

    /** Returns the first index from one on whose key has a prefix, or the number of events. */
    int find(String prefix, int from) {
      int index = from;
      while (index < events.size() && !events.get(index).key().startsWith(prefix)) {
        index++;
      }
      return index;
    }

    /** Returns the events with a prefix. All who hold the same long list hold one copy of it. */
    List<E> matching(String prefix) {
      List<E> found = new ArrayList<>();
      int first = find(prefix, 0);
      for (int index = first; index < events.size(); index = find(prefix, index + 1)) {
        found.add(events.get(index).event());
      }
      return found.size() < SHARED_EVENTS
          ? found
          : share(new Selection(first, found.size()), found);
    }

    private synchronized List<E> share(Selection selection, List<E> found) {
      if (shared == null) {
        shared = new HashMap<>();
      }
      WeakReference<List<E>> earlier = shared.get(selection);
      List<E> list = earlier == null ? null : earlier.get();
      if (list == null) {
        list = EventList.copyOf(found); // which an update does not copy again
        shared.put(selection, new WeakReference<>(list));
      }
      return list;
    }
  }

  /** A progress or a gap. */
  record Notice<E>(Update<E> update) implements Found<E> {}

  /**
   * The position of a watch. An idle cursor has seen every event with its prefix, so it costs
   * nothing, and misses nothing, while other events pass.
   */
  static final class Cursor {
    private final String prefix;
    private final Runnable wake;
    private long afterSlot;
    private boolean isOwedProgress = true;

    Cursor(String prefix, long afterSlot, Runnable wake) {
      this.prefix = prefix;
      this.afterSlot = afterSlot;
      this.wake = wake;
    }
  }

  Ring(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Records an applied slot, and wakes the watches that it concerns. */
  void add(Moment at, List<Keyed<E>> events, long eventBytes) {
    List<Cursor> woken = new ArrayList<>();
    synchronized (this) {
      if (!events.isEmpty()) {
        retain(new Slot<>(at.slot(), events, eventBytes));
        events.forEach(it -> idle.moveMatching(it.key(), woken));
        advance(woken);
        woken.forEach(this::idleIfCaughtUp); // those that begin after this slot
      }
      // By volume too, so that a watch can resume on another member before its slot is dropped.
      if (at.timeMillis() - progressMillis >= PROGRESS_MILLIS
          || bytesSinceProgress > maxBytes / 4) {
        progressMillis = at.timeMillis();
        bytesSinceProgress = 0;
        // Idle cursors stay idle, or a late executor would cost them a gap.
        cursors.forEach(it -> it.isOwedProgress = true);
        woken.addAll(cursors);
      }
      applied = at.slot();
    }
    woken.forEach(it -> it.wake.run());
  }

  private void advance(List<Cursor> wereIdle) {
    for (Cursor cursor : wereIdle) {
      cursor.afterSlot = Math.max(cursor.afterSlot, applied);
    }
  }

  private void retain(Slot<E> slot) {
    slots.put(slot.slot(), slot);
    bytes += slot.bytes();
    bytesSinceProgress += slot.bytes();
    while (bytes > maxBytes && slots.size() > 1) {
      Slot<E> oldest = slots.pollFirstEntry().getValue();
      bytes -= oldest.bytes();
      droppedThrough = oldest.slot();
    }
  }

  /** Continues after a snapshot, whose events are unknown. */
  void restart(Moment at) {
    List<Cursor> woken = new ArrayList<>();
    synchronized (this) {
      idle.moveAll(woken);
      advance(woken);
      slots.clear();
      bytes = 0;
      applied = at.slot();
      droppedThrough = at.slot();
      cursors.forEach(this::idleIfCaughtUp);
    }
    woken.forEach(it -> it.wake.run());
  }

  void stop(String why) {
    List<Cursor> all;
    synchronized (this) {
      stopped = why;
      all = List.copyOf(cursors);
    }
    all.forEach(it -> it.wake.run());
  }

  /** Returns why the node has stopped, or null if it runs. */
  @Nullable String stopped() {
    return stopped;
  }

  synchronized void open(Cursor cursor) {
    cursors.add(cursor);
    idleIfCaughtUp(cursor);
  }

  /** Does not wait for the next demand, because a subscriber may take its time to ask again. */
  private void idleIfCaughtUp(Cursor cursor) {
    if (cursor.afterSlot >= droppedThrough && slots.higherKey(cursor.afterSlot) == null) {
      idle.add(cursor.prefix, cursor);
    }
  }

  synchronized void close(Cursor cursor) {
    cursors.remove(cursor);
    idle.remove(cursor.prefix, cursor);
  }

  synchronized int watches() {
    return cursors.size();
  }

  /** Returns a slot again, or a gap if it has been dropped. */
  synchronized Found<E> again(long slot) {
    Slot<E> kept = slots.get(slot);
    return kept != null ? kept : new Notice<>(new Update.Gap<>(applied));
  }

  /** Moves a cursor on. Returns null if there is nothing; the cursor is woken when there is. */
  synchronized @Nullable Found<E> next(Cursor cursor) {
    if (!cursors.contains(cursor)) {
      return null;
    }
    if (!idle.contains(cursor.prefix, cursor)) {
      if (cursor.afterSlot < droppedThrough) {
        return new Notice<>(new Update.Gap<>(applied));
      }
      Map.Entry<Long, Slot<E>> next = slots.higherEntry(cursor.afterSlot);
      if (next != null) {
        cursor.afterSlot = next.getKey();
        idleIfCaughtUp(cursor);
        return next.getValue();
      }
      idle.add(cursor.prefix, cursor);
    }
    if (!cursor.isOwedProgress) {
      return null;
    }
    cursor.isOwedProgress = false;
    return new Notice<>(new Update.Progress<>(applied));
  }
}
