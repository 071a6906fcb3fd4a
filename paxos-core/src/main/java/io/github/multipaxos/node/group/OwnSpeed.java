package io.github.multipaxos.node.group;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures how many commands this node's state machine would apply in a second if it never lacked
 * work (rule C11). A limit on the writers does not lower this speed, and neither does a light load.
 */
final class OwnSpeed {

  private record Totals(long atNanos, long commands, long workNanos) {}

  private final long windowNanos;
  private final Deque<Totals> oldestFirst = new ArrayDeque<>();

  OwnSpeed(long windowNanos) {
    this.windowNanos = windowNanos;
  }

  /**
   * Takes the totals of this process, and returns the speed within the window; 0 if it had no work.
   */
  double measure(long now, long commands, long workNanos) {
    oldestFirst.add(new Totals(now, commands, workNanos));
    while (now - oldestFirst.element().atNanos > windowNanos) {
      oldestFirst.remove();
    }
    Totals oldest = oldestFirst.element();
    long worked = workNanos - oldest.workNanos;
    return worked <= 0 ? 0 : (commands - oldest.commands) * 1e9 / worked;
  }
}
