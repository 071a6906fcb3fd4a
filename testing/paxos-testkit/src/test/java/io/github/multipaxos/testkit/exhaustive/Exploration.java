package io.github.multipaxos.testkit.exhaustive;

import java.util.List;
import java.util.Optional;

/**
 * The result of an exploration.
 *
 * @param states the number of cluster states that were visited
 * @param transitions the number of steps between them
 * @param depth the largest distance of a visited state from the initial one, in steps
 * @param nodeStates the number of different states of single nodes among them
 * @param nextEpochStates the number of states in which a stop sign and a decree of the next epoch
 *     are chosen
 * @param nanos the duration in nanoseconds
 * @param isExhausted whether every state within the scope was visited
 * @param violation the violation that ended the exploration, if there was one
 */
public record Exploration(
    long states,
    long transitions,
    int depth,
    int nodeStates,
    long nextEpochStates,
    long nanos,
    boolean isExhausted,
    Optional<Violation> violation) {

  /**
   * A state in which a rule is violated.
   *
   * @param sentence a description of the violation
   * @param path the shortest sequence of steps that leads to the state, as lines of scenario files
   */
  public record Violation(String sentence, List<String> path) {
    /** Takes an unmodifiable copy of the path. */
    public Violation {
      path = List.copyOf(path);
    }
  }

  /** Returns the number of states visited per second. */
  public long statesPerSecond() {
    return (long) (states / Math.max(1e-9, nanos / 1e9));
  }
}
