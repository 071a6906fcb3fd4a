package io.github.multipaxos.testkit.check.history;

import org.jspecify.annotations.Nullable;

/**
 * The answer to an operation, as a history file contains it.
 *
 * @param value the value of the answer, or null if there is none
 * @param line the line of the answer, or 0 if the history was not read from a file
 */
public record Answer(@Nullable Object value, long line) {

  /** Returns a text such as {@code 1 (line 13)}. */
  @Override
  public String toString() {
    return (value == null ? "ok" : Texts.brief(value)) + Texts.line(line);
  }
}
