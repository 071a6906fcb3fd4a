package io.github.multipaxos.testkit.check.history;

import org.jspecify.annotations.Nullable;

/**
 * The invocation of an operation, as a history file contains it.
 *
 * @param op the kind of operation
 * @param key the part of the state that the operation concerns
 * @param value the argument, or null if there is none
 * @param line the line of the invocation, or 0 if the history was not read from a file
 */
public record Call(String op, String key, @Nullable Object value, long line) {

  /** Returns a text such as {@code write k 1 (line 12)}. */
  @Override
  public String toString() {
    return op
        + (key.isEmpty() ? "" : " " + key)
        + (value == null ? "" : " " + Texts.brief(value))
        + Texts.line(line);
  }
}
