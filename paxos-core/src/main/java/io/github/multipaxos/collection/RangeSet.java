package io.github.multipaxos.collection;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A set of slots or sequence numbers, stored as ranges, so that its memory use grows with the gaps.
 * Not thread-safe.
 */
public final class RangeSet {

  private final TreeMap<Long, Long> throughByFirst = new TreeMap<>();

  /**
   * The start of the highest range, which is cached outside the map because most additions extend
   * it. The range is empty if its end is below its start.
   */
  private long topFirst = 0;

  private long topThrough = -1;
  private boolean isTopStale; // topThrough has not been written to the map yet

  /** Creates an empty set. */
  public RangeSet() {}

  /**
   * Creates a set from a map of ranges, in which each key is the first number of a range and each
   * value is the last.
   */
  public RangeSet(SortedMap<Long, Long> ranges) {
    throughByFirst.putAll(ranges);
    loadTopRange();
  }

  /** Writes the highest range to the map. */
  private void flushTopRange() {
    if (isTopStale) {
      throughByFirst.put(topFirst, topThrough);
      isTopStale = false;
    }
  }

  private void loadTopRange() {
    Map.Entry<Long, Long> last = throughByFirst.lastEntry();
    topFirst = last == null ? 0 : last.getKey();
    topThrough = last == null ? -1 : last.getValue();
  }

  /** Adds a number. Returns whether it was new. */
  public boolean add(long number) {
    if (topThrough >= topFirst && number - 1 == topThrough) {
      topThrough = number;
      isTopStale = true;
      return true;
    }
    if (contains(number)) {
      return false;
    }
    add(number, number);
    return true;
  }

  /**
   * Adds the numbers from {@code first} to {@code last} if they are above all numbers of the set,
   * and returns whether they are.
   */
  public boolean addAbove(long first, long last) {
    boolean hasNumbers = topThrough >= topFirst;
    if (hasNumbers && first <= topThrough) {
      return false;
    }
    if (hasNumbers && first - 1 == topThrough) {
      topThrough = last;
      isTopStale = true;
    } else {
      add(first, last);
    }
    return true;
  }

  /** Adds the numbers from {@code firstNumber} to {@code lastNumber}, both included. */
  public void add(long firstNumber, long lastNumber) {
    flushTopRange();
    if (firstNumber > lastNumber) {
      return;
    }
    long first = firstNumber;
    long through = lastNumber;
    long touching = lastNumber == Long.MAX_VALUE ? lastNumber : lastNumber + 1;
    Map.Entry<Long, Long> other = throughByFirst.floorEntry(touching);
    while (other != null && other.getValue() >= firstNumber - 1) {
      first = Math.min(first, other.getKey());
      through = Math.max(through, other.getValue());
      throughByFirst.remove(other.getKey());
      other = throughByFirst.floorEntry(touching);
    }
    throughByFirst.put(first, through);
    loadTopRange();
  }

  /** Removes a number. */
  public void remove(long number) {
    flushTopRange();
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(number);
    if (range == null || range.getValue() < number) {
      return;
    }
    throughByFirst.remove(range.getKey());
    if (range.getKey() < number) {
      throughByFirst.put(range.getKey(), number - 1);
    }
    if (number < range.getValue()) {
      throughByFirst.put(number + 1, range.getValue());
    }
    loadTopRange();
  }

  /** Removes all numbers up to and including the given one. */
  public void removeThrough(long number) {
    flushTopRange();
    Map.Entry<Long, Long> last = throughByFirst.floorEntry(number);
    SortedMaps.removeThrough(throughByFirst, number);
    if (last != null && last.getValue() > number) {
      throughByFirst.put(number + 1, last.getValue());
    }
    loadTopRange();
  }

  /** Removes all numbers above the given one. */
  public void removeAbove(long number) {
    flushTopRange();
    SortedMaps.removeAbove(throughByFirst, number);
    Map.Entry<Long, Long> last = throughByFirst.lastEntry();
    if (last != null && last.getValue() > number) {
      throughByFirst.put(last.getKey(), number);
    }
    loadTopRange();
  }

  /**
   * Returns the first number of the set above {@code number}; {@link Long#MAX_VALUE} if there is
   * none.
   */
  public long firstAbove(long number) {
    if (isEmpty()) {
      return Long.MAX_VALUE;
    }
    flushTopRange();
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(number + 1);
    if (range != null && range.getValue() > number) {
      return number + 1;
    }
    Long higher = throughByFirst.higherKey(number + 1);
    return higher == null ? Long.MAX_VALUE : higher;
  }

  /** Returns the last number of the set at or below {@code number}; 0 if there is none. */
  public long lastThrough(long number) {
    flushTopRange();
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(number);
    return range == null ? 0 : Math.min(number, range.getValue());
  }

  /** Returns the last number of the range that contains the given number. */
  public long throughOf(long number) {
    flushTopRange();
    Map.Entry<Long, Long> range = throughByFirst.floorEntry(number);
    return range == null ? number : Math.max(number, range.getValue());
  }

  /** Returns an independent copy of this set. */
  public RangeSet copy() {
    return new RangeSet(ranges());
  }

  /** Returns whether the set has no number. */
  public boolean isEmpty() {
    return throughByFirst.isEmpty();
  }

  /** Returns whether the set contains the number. */
  public boolean contains(long number) {
    if (isEmpty()) {
      return false;
    }
    flushTopRange();
    Map.Entry<Long, Long> below = throughByFirst.floorEntry(number);
    return below != null && below.getValue() >= number;
  }

  /** Merges the two lowest ranges by adding all numbers between them. */
  public void closeLowestGap() {
    flushTopRange();
    Map.Entry<Long, Long> lowest = throughByFirst.firstEntry();
    Map.Entry<Long, Long> next =
        lowest == null ? null : throughByFirst.higherEntry(lowest.getKey());
    if (next != null) {
      throughByFirst.remove(next.getKey());
      throughByFirst.put(lowest.getKey(), next.getValue());
      loadTopRange();
    }
  }

  /** Returns the number of ranges. */
  public int count() {
    return throughByFirst.size();
  }

  /**
   * Returns a sorted view of the ranges, which maps the first number of each range to its last
   * number.
   */
  public SortedMap<Long, Long> ranges() {
    flushTopRange();
    return SortedMaps.readOnly(throughByFirst);
  }
}
