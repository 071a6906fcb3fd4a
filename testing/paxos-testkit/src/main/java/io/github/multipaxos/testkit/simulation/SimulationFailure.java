package io.github.multipaxos.testkit.simulation;

import org.jspecify.annotations.Nullable;

/** Thrown if a simulated cluster violates an invariant. */
public final class SimulationFailure extends AssertionError {

  private static final long serialVersionUID = 1L;

  private final String invariant;
  private String logged = "";

  /**
   * Creates a failure.
   *
   * @param invariant the number of the violated invariant, such as {@code I1}
   * @param sentence what happened
   */
  public SimulationFailure(String invariant, String sentence) {
    this(invariant, sentence, null);
  }

  SimulationFailure(String invariant, String sentence, @Nullable Throwable cause) {
    super(invariant + ": " + sentence, cause);
    this.invariant = invariant;
  }

  private SimulationFailure(SimulationFailure failure, String text) {
    super(text, failure);
    this.invariant = failure.invariant;
  }

  /** Returns the same failure with a longer message. */
  SimulationFailure explained(String text) {
    return new SimulationFailure(this, text);
  }

  /** Attaches the last warnings and errors of the nodes. */
  void setLogged(String logged) {
    this.logged = logged;
  }

  String logged() {
    return logged;
  }

  /** Returns the number of the violated invariant. */
  public String invariant() {
    return invariant;
  }

  static void require(
      boolean holds, String invariant, String sentence, @Nullable Object... values) {
    if (!holds) {
      throw new SimulationFailure(invariant, String.format(sentence, values));
    }
  }
}
