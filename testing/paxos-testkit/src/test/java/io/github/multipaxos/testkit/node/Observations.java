package io.github.multipaxos.testkit.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Records observations in order, and lets a test wait for more.
 *
 * @param <T> what is seen
 */
final class Observations<T> {

  /** How long to wait for what must happen: long enough for the slowest machine. */
  static final Duration MAX_WAIT = Duration.ofSeconds(60);

  private final List<T> seen = new ArrayList<>();

  private final Waiter waiter;

  /** For what nodes on threads do. */
  Observations() {
    this(Waiter.POLLING);
  }

  Observations(Waiter waiter) {
    this.waiter = waiter;
  }

  synchronized void add(T sighting) {
    seen.add(sighting);
  }

  synchronized List<T> all() {
    return List.copyOf(seen);
  }

  synchronized int size() {
    return seen.size();
  }

  /** Waits until what was seen satisfies {@code until}, which is asked again at each sighting. */
  void await(String what, Predicate<List<T>> until) {
    int[] tested = {-1};
    try {
      waiter.await(
          what,
          () -> {
            synchronized (this) {
              boolean isNew = tested[0] != seen.size();
              tested[0] = seen.size();
              return isNew && until.test(Collections.unmodifiableList(seen));
            }
          });
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; seen so far: " + tail(), e);
    }
  }

  void awaitOne(String what, Predicate<T> which) {
    await(what, all -> all.stream().anyMatch(which));
  }

  private synchronized List<T> tail() {
    return List.copyOf(seen.subList(Math.max(0, seen.size() - 20), seen.size()));
  }
}
