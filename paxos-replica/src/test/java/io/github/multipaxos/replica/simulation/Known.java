package io.github.multipaxos.replica.simulation;

/**
 * The defects that the search finds, and that are not repaired yet. It counts each, and goes on
 * where it can. To demand a repair, delete its constant, and report a plain violation where it was
 * used.
 */
enum Known {
  ;

  private final String invariant;
  private final String what;

  @SuppressWarnings("UnusedMethod") // No defect is known at present.
  Known(String invariant, String what) {
    this.invariant = invariant;
    this.what = what;
  }

  @Override
  public String toString() {
    return invariant + ": " + what;
  }
}
