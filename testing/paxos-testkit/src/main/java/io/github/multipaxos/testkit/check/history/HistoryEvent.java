package io.github.multipaxos.testkit.check.history;

import org.jspecify.annotations.Nullable;

/**
 * One line of a history file.
 *
 * @param process the client; has at most one operation in flight
 * @param type what happened to the operation
 * @param op the kind of operation, such as {@code write}
 * @param key the part of the state that the operation concerns; empty if the line has none
 * @param value the argument or the answer: a {@code Long}, {@code Boolean} or {@code String}, a
 *     {@code List} of such values, or null. A number that is not a {@code Long} is a {@code
 *     BigDecimal} without trailing zeros
 * @param nanos the time, on a monotonic clock that all lines share
 */
public record HistoryEvent(
    int process, Type type, String op, String key, @Nullable Object value, long nanos) {

  /** The types of events. */
  public enum Type {
    /** The operation begins. */
    INVOKE,
    /** The operation took effect and returned this value. */
    OK,
    /** The operation certainly did not take effect and never will. */
    FAIL,
    /** The outcome is unknown: the operation may have taken effect, or may do so later. */
    INFO
  }
}
