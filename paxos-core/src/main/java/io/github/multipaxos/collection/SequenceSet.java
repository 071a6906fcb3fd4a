package io.github.multipaxos.collection;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A set of mostly consecutive numbers, stored as ranges. Not thread-safe. */
public final class SequenceSet {

  private final TreeMap<Long, Long> throughByFirst = new TreeMap<>();

  /**
   * The start of the highest range, which is cached outside the map because most additions extend
   * it. The range is empty if its end is below its start.
   */
  private long topFirst = 0;

  private long topThrough = -1;
  private boolean isTopStale; // topThrough has not been written to the map yet

  /** Creates an empty set. */
  public SequenceSet() {}

  /**
   * Creates a set from a map of ranges, in which each key is the first number of a range and each
   * value is the last.
   */
  public SequenceSet(SortedMap<Long, Long> ranges) {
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
    flushTopRange();
    boolean isNew = insert(number);
    loadTopRange();
    return isNew;
  }

  private boolean insert(long number) {
    Map.Entry<Long, Long> below = throughByFirst.floorEntry(number);
    if (below != null && below.getValue() >= number) {
      return false;
    }
    long first = below != null && below.getValue() == number - 1 ? below.getKey() : number;
    Long throughAbove = throughByFirst.remove(number + 1);
    throughByFirst.put(first, throughAbove == null ? number : throughAbove);
    return true;
  }

  /** Returns whether the set contains the number. */
  public boolean contains(long number) {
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
    flushTopRange();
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
