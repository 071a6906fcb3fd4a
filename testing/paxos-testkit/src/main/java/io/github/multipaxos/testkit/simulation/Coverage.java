package io.github.multipaxos.testkit.simulation;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts how often each event of interest occurred (I20). Not thread-safe: use one instance per
 * thread, and add them up at the end.
 */
public final class Coverage {

  private final SortedMap<String, long[]> marks = new TreeMap<>();

  /** Creates an instance without counts. */
  public Coverage() {}

  void mark(String what) {
    marks.computeIfAbsent(what, absent -> new long[1])[0]++;
  }

  /** Increases the count of an event by {@code times}. */
  public void mark(String what, long times) {
    marks.computeIfAbsent(what, absent -> new long[1])[0] += times;
  }

  /** Adds the counts of another instance. */
  public void add(Coverage other) {
    other.marks.forEach((what, times) -> mark(what, times[0]));
  }

  /** Returns the count of each event. */
  public SortedMap<String, Long> counts() {
    SortedMap<String, Long> counts = new TreeMap<>();
    for (Map.Entry<String, long[]> mark : marks.entrySet()) {
      counts.put(mark.getKey(), mark.getValue()[0]);
    }
    return counts;
  }

  /** Returns the counts as text, in the order of their names. */
  @Override
  public String toString() {
    return counts().toString();
  }
}
