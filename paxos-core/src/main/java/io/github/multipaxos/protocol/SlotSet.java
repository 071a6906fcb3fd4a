package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedMaps;
import java.util.Map;
import java.util.TreeMap;

/** A set of slots, stored as ranges: its memory use grows with the number of ranges. */
final class SlotSet {

  private final TreeMap<Long, Long> throughByFirst;

  SlotSet() {
    throughByFirst = new TreeMap<>();
  }

  private SlotSet(TreeMap<Long, Long> throughByFirst) {
    this.throughByFirst = throughByFirst;
  }

  SlotSet copy() {
    return new SlotSet(new TreeMap<>(throughByFirst));
  }

  boolean isEmpty() {
    return throughByFirst.isEmpty();
  }

  boolean contains(long slot) {
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(slot);
    return range != null && range.getValue() >= slot;
  }

  void add(long firstSlot, long throughSlot) {
    if (firstSlot > throughSlot) {
      return;
    }
    long first = firstSlot;
    long through = throughSlot;
    long touching = throughSlot == Long.MAX_VALUE ? throughSlot : throughSlot + 1;
    Map.Entry<Long, Long> other = throughByFirst.floorEntry(touching);
    while (other != null && other.getValue() >= firstSlot - 1) {
      first = Math.min(first, other.getKey());
      through = Math.max(through, other.getValue());
      throughByFirst.remove(other.getKey());
      other = throughByFirst.floorEntry(touching);
    }
    throughByFirst.put(first, through);
  }

  void remove(long slot) {
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(slot);
    if (range == null || range.getValue() < slot) {
      return;
    }
    throughByFirst.remove(range.getKey());
    if (range.getKey() < slot) {
      throughByFirst.put(range.getKey(), slot - 1);
    }
    if (slot < range.getValue()) {
      throughByFirst.put(slot + 1, range.getValue());
    }
  }

  void removeThrough(long slot) {
    Map.Entry<Long, Long> last = throughByFirst.floorEntry(slot);
    SortedMaps.removeThrough(throughByFirst, slot);
    if (last != null && last.getValue() > slot) {
      throughByFirst.put(slot + 1, last.getValue());
    }
  }

  void removeAbove(long slot) {
    SortedMaps.removeAbove(throughByFirst, slot);
    Map.Entry<Long, Long> last = throughByFirst.lastEntry();
    if (last != null && last.getValue() > slot) {
      throughByFirst.put(last.getKey(), slot);
    }
  }

  /**
   * Returns the first slot of the set above {@code slot}; {@link Long#MAX_VALUE} if there is none.
   */
  long firstAbove(long slot) {
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(slot + 1);
    if (range != null && range.getValue() > slot) {
      return slot + 1;
    }
    Long higher = throughByFirst.higherKey(slot + 1);
    return higher == null ? Long.MAX_VALUE : higher;
  }

  /** Returns the last slot of the set at or below {@code slot}; 0 if there is none. */
  long lastThrough(long slot) {
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(slot);
    return range == null ? 0 : Math.min(slot, range.getValue());
  }

  /** Returns the last slot of the range that contains the given slot. */
  long throughOf(long slot) {
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(slot);
    return range == null ? slot : Math.max(slot, range.getValue());
  }
}
