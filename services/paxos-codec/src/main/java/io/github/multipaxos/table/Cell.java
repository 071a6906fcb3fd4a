package io.github.multipaxos.table;

import java.util.Optional;

/**
 * One value or none, as a component of the state of a {@code TableMachine}. The value is kept like
 * that of a {@link Table}: to change it, set it again.
 *
 * @param <V> the type of the value
 */
public interface Cell<V> {

  /** Returns a decoded copy of the value; empty in a new cluster. */
  Optional<V> get();

  /**
   * Replaces the value.
   *
   * @throws IllegalArgumentException if a restart could not bring the value back
   */
  void set(V value);

  /** Removes the value. */
  void clear();
}
