package io.github.multipaxos.wrapper;

import org.jspecify.annotations.Nullable;

/**
 * A sum of hashes for each component of the rows of one table, at any depth (rule RL4). It follows
 * from the stored bytes alone. Immutable.
 */
public interface ComponentSums {

  /**
   * Returns the sums after a row has changed. Null stands for no row.
   *
   * @param key a hash of the row's key
   */
  ComponentSums after(long key, byte @Nullable [] old, byte @Nullable [] value);

  /** Returns the sums of the same table without rows. */
  ComponentSums cleared();

  /** Returns the sum of a component, by its position in the shape of the rows. */
  int get(int position);
}
