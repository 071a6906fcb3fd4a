package io.github.multipaxos.examples.demo;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Displays the progress of a long task: redraws one bar on a terminal, or prints a line for each
 * tenth if the output is not a terminal.
 */
final class ProgressBar {

  private static final int WIDTH = 40;

  private final PrintStream out;
  private final boolean terminal;
  private final int total;
  private final int step;
  private int displayed;

  ProgressBar(PrintStream out, boolean terminal, int total) {
    this.out = out;
    this.terminal = terminal;
    this.total = total;
    this.step = Math.max(1, terminal ? total / 200 : total / 10);
  }

  /** Updates the number of finished steps. Thread-safe. */
  synchronized void reached(int done) {
    if (done < displayed + step && done < total || done <= displayed) {
      return;
    }
    displayed = done;
    out.print((terminal ? "\r" : "") + line(done) + (terminal && done < total ? "" : "\n"));
    out.flush();
  }

  /** Prints a line without damaging the bar. Thread-safe. */
  synchronized void say(String text) {
    out.println((terminal && displayed > 0 && displayed < total ? "\n" : "") + text);
  }

  private String line(int done) {
    int filled = (int) ((long) WIDTH * done / total);
    String bar = "#".repeat(filled) + ".".repeat(WIDTH - filled);
    return String.format(Locale.ROOT, "   [%s] %,9d of %,d", bar, done, total);
  }
}
