package io.github.multipaxos.client.logic;

import io.github.multipaxos.client.envelope.Keyed;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets each class of commands earn its part of a wide window: beyond the granted window, no more
 * are in flight than were answered recently. That one class is quick and has small results says
 * nothing about the next, and what is sent cannot be taken back. Not thread-safe.
 */
final class CommandKinds {

  /** Answers count for one or two periods of so many, which is the widest window. */
  private static final int PERIOD = 2048;

  private final int granted;
  private final Map<Class<?>, Kind> kinds = new HashMap<>();
  private int answers;

  private static final class Kind {
    int inFlight;
    int answered;
    int answeredBefore;
  }

  CommandKinds(int granted) {
    this.granted = granted;
  }

  private Kind kindOf(Object command) {
    return kinds.computeIfAbsent(Keyed.inner(command).getClass(), type -> new Kind());
  }

  boolean admits(Object command) {
    Kind kind = kindOf(command);
    return kind.inFlight < granted + kind.answered + kind.answeredBefore;
  }

  void onSent(Object command) {
    kindOf(command).inFlight++;
  }

  void onEnded(Object command, boolean isAnswered) {
    Kind kind = kindOf(command);
    kind.inFlight--;
    if (isAnswered) {
      kind.answered++;
      if (++answers == PERIOD) {
        answers = 0;
        for (Kind each : kinds.values()) {
          each.answeredBefore = each.answered;
          each.answered = 0;
        }
      }
    }
  }
}
