package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.testkit.process.FailedRunException;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * The outcome of a search for the number of connections with which PostgreSQL is fastest.
 *
 * @param best the number with the highest rate
 * @param rate that rate
 * @param text each number that was tried, with its rate
 */
record ConnectionSearch(int best, double rate, String text) {

  /** One lower rate may be noise, which must not end the search before the peak. */
  private static final int FALLS = 2;

  /** Measures the rate with a number of connections. */
  @FunctionalInterface
  interface Rate {
    double with(int connections) throws InterruptedException, FailedRunException;
  }

  /** Tries the numbers in ascending order, until two in a row are slower than the best. */
  static ConnectionSearch of(List<Integer> numbers, Rate rate)
      throws InterruptedException, FailedRunException {
    StringJoiner text = new StringJoiner("; ");
    int best = 0;
    double bestRate = -1;
    int falls = 0;
    for (int connections : numbers.stream().sorted().toList()) {
      double measured = rate.with(connections);
      text.add(String.format(Locale.ROOT, "%d: %,.0f/s", connections, measured));
      if (measured > bestRate) {
        best = connections;
        bestRate = measured;
        falls = 0;
      } else if (++falls == FALLS) {
        break;
      }
    }
    if (falls == 0) {
      text.add("its rate has not fallen, so add larger numbers to --connections");
    }
    return new ConnectionSearch(best, bestRate, text.toString());
  }
}
