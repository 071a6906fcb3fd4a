package io.github.multipaxos.benchmarks.bank;

/** The points of a commit at which a transfer can be paused. */
public enum Step {
  FIRST_PREPARE("the first prepare"),
  ALL_PREPARES("both prepares"),
  DECISION("the decision"),
  FIRST_COMMIT("the first commit");

  private final String text;

  Step(String text) {
    this.text = text;
  }

  /** Returns whether a transaction that got this far must commit. */
  public boolean isDecided() {
    return this == DECISION || this == FIRST_COMMIT;
  }

  /** Returns the words that follow "after". */
  public String text() {
    return text;
  }
}
