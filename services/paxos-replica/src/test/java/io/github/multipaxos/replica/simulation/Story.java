package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What has happened in one run, and whether that has broken an invariant. */
final class Story {

  private static final int KEPT_LINES = 40;

  private final Driver driver;
  private final Consumer<String> trace;
  private final SortedMap<String, Long> counts = new TreeMap<>();
  private final Deque<String> lines = new ArrayDeque<>();
  private long hash;
  private String violation;
  private boolean isJudged = true;

  /** Repeats the first violation that has not counted. */
  private Runnable overlooked;

  /** Creates a story that also passes each of its lines to {@code trace}. */
  Story(Driver driver, Consumer<String> trace) {
    this.driver = driver;
    this.trace = trace;
  }

  void count(String what) {
    counts.merge(what, 1L, Long::sum);
    hash = 31 * (31 * hash + what.hashCode()) + driver.nanos();
  }

  /** Counts an event, and adds a line about it. */
  void tell(String what, Object details) {
    count(what);
    String line =
        String.format(Locale.ROOT, "%8.3f s  %s: %s", driver.nanos() / 1e9, what, details);
    trace.accept(line);
    if (violation == null) {
      lines.add(line);
      if (lines.size() > KEPT_LINES) {
        lines.remove();
      }
    }
  }

  /** Notes a violation. It does not throw, because the library catches what a callback throws. */
  void violate(String invariant, String what) {
    if (isJudged && violation == null) {
      tell("violation", invariant + ": " + what);
      violation = invariant + ": " + what;
    } else if (overlooked == null) {
      overlooked = () -> violate(invariant, what);
    }
  }

  /** Lets violations count again, also those that have occurred meanwhile. */
  void judgeAfterAll() {
    isJudged = true;
    if (overlooked != null) {
      overlooked.run();
    }
  }

  boolean isOver() {
    return violation != null;
  }

  /** Says whether violations count. They do not while a majority runs a release with a mistake. */
  void setJudged(boolean isJudged) {
    this.isJudged = isJudged;
  }

  Optional<String> violation() {
    return Optional.ofNullable(violation);
  }

  SortedMap<String, Long> counts() {
    return counts;
  }

  /** Returns a hash of all events and their times. */
  long hash() {
    return hash;
  }

  List<String> lastLines() {
    return List.copyOf(lines);
  }
}
