package io.github.multipaxos.replica.simulation;

/**
 * The defects that the search finds, and that are not repaired yet. It counts each, and goes on
 * where it can. To demand a repair, delete its constant, and report a plain violation where it was
 * used.
 */
enum Known {
  REMOVED_TABLE("V2", "a removed empty table ends the comparison of values"),
  ADDED_COMMAND("V1", "an added command ends the comparison of results");

  private final String invariant;
  private final String what;

  Known(String invariant, String what) {
    this.invariant = invariant;
    this.what = what;
  }

  @Override
  public String toString() {
    return invariant + ": " + what;
  }
}
