package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.logging.AsyncLogger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * Keeps the last warnings and errors of the nodes of a run instead of printing them. Injected
 * faults cause many, and they matter only if the run fails.
 */
final class RunLog {

  private static final int KEPT = 10;

  private final Deque<String> lines = new ArrayDeque<>();

  /** Executes a run, which must use only the calling thread. */
  <T> T during(Supplier<T> run) {
    return AsyncLogger.diverted(this::add, run);
  }

  private void add(String line) {
    if (lines.size() == KEPT) {
      lines.remove();
    }
    lines.add("    " + line);
  }

  /** Returns the kept lines, or an empty text. */
  String text() {
    return String.join("\n", lines);
  }
}
