package io.github.multipaxos.benchmarks.replicate;

import java.io.PrintWriter;
import java.util.Locale;

/** Prints the current measurement and the estimated remaining time to stderr. */
final class ProgressLog {

  private static final double SECONDS_PER_MINUTE = 60;
  private static final double NANOS = 1e9;

  private final PrintWriter out;
  private final int measurements;
  private final long startNanos = System.nanoTime();
  private int done;
  private String what = "";

  ProgressLog(PrintWriter out, int measurements) {
    this.out = out;
    this.measurements = measurements;
  }

  /** Starts the next measurement. */
  void next(String measurement) {
    what = measurement;
  }

  /** Prints the current phase of the measurement. */
  void report(String doing) {
    out.println("[" + (done + 1) + "/" + measurements + left() + "] " + what + " " + doing);
    out.flush();
  }

  /** Prints the result of the measurement and completes it. */
  void over(String result) {
    report(result);
    done++;
  }

  private String left() {
    if (done == 0) {
      return "";
    }
    double secondsEach = (System.nanoTime() - startNanos) / NANOS / done;
    double minutes = secondsEach * (measurements - done) / SECONDS_PER_MINUTE;
    return String.format(Locale.ROOT, ", %.1f min left", minutes);
  }
}
