package io.github.multipaxos.testkit.simulation;

import java.util.Map;
import java.util.TreeMap;

/**
 * Records how many commands of the chosen log clients had seen at which time, by an answer or by a
 * read.
 */
final class PastAnswers {

  private final TreeMap<Long, Integer> placesByNanos = new TreeMap<>();

  /** Records the number of commands at the current time. */
  void note(long nanos, int places) {
    if (placesByNanos.isEmpty() || placesByNanos.lastEntry().getValue() < places) {
      placesByNanos.put(nanos, places);
    }
  }

  /** Returns the number of commands at a time in the past. */
  int placesBy(long nanos) {
    Map.Entry<Long, Integer> latest = placesByNanos.floorEntry(nanos);
    return latest == null ? 0 : latest.getValue();
  }
}
