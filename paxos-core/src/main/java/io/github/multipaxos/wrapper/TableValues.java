package io.github.multipaxos.wrapper;

import org.jspecify.annotations.Nullable;

/**
 * Says what one component of a state with tables adds to the digest (rule RL4).
 *
 * @param table the stored name of a table, a cell, deadlines or tokens, or {@link #WHOLE_STATE}
 * @param sum the sum of the hashes of its rows, which is 0 if it is empty
 * @param components null if the rows have no components
 */
public record TableValues(String table, long sum, @Nullable ComponentSums components) {

  /** A state without tables counts as a table with this name, whose only row it is. */
  public static final String WHOLE_STATE = "state";

  /** Returns the sum of a component, by its position in the shape of the rows. */
  public int sumAt(int position) {
    return components == null ? (int) sum : components.get(position);
  }
}
