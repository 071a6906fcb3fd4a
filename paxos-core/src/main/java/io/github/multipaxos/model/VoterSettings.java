package io.github.multipaxos.model;

/**
 * The settings of a voter: whether it is a witness, its voting weight, and its priority as a
 * leader.
 *
 * @param isWitness whether the member only votes and keeps the log. A witness has no state machine,
 *     answers no reads, and never leads
 * @param weight how many votes the member has, 1 to {@link #MAX_WEIGHT}
 * @param priority the leader priority, 0 to {@link #MAX_PRIORITY}. Leadership is transferred to the
 *     member with the highest priority when that member is reachable and caught up
 */
public record VoterSettings(boolean isWitness, int weight, int priority) {

  /** The highest voting weight of one member. */
  public static final int MAX_WEIGHT = 100;

  /** The highest leader priority that a voter can have. */
  public static final int MAX_PRIORITY = 100;

  /** The default settings: a voter with a state machine, one vote, and the lowest priority. */
  public static final VoterSettings DEFAULT = new VoterSettings(false, 1, 0);

  /** The settings of a witness with one vote. */
  public static final VoterSettings WITNESS = new VoterSettings(true, 1, 0);

  /** Checks that weight and priority are within their limits, and that a witness has priority 0. */
  public VoterSettings {
    if (weight < 1 || weight > MAX_WEIGHT) {
      throw new IllegalArgumentException(
          "a member has 1 to " + MAX_WEIGHT + " votes, was " + weight);
    }
    if (priority < 0 || priority > MAX_PRIORITY) {
      throw new IllegalArgumentException(
          "a priority is 0 to " + MAX_PRIORITY + ", was " + priority);
    }
    if (isWitness && priority != 0) {
      throw new IllegalArgumentException(
          "a witness never leads, so it cannot have the priority " + priority);
    }
  }
}
