package io.github.multipaxos.replica;

import io.github.multipaxos.Grant;
import java.util.NavigableMap;

/**
 * Passes the rows of an outbox to another system; see {@link Replica#deliver}.
 *
 * @param <V> the type of the rows
 * @since 0.1.0
 */
@FunctionalInterface
public interface Delivery<V> {

  /**
   * Delivers some rows, and returns once the receiver has stored them all. Rows may come again,
   * also from two members at once, so the receiver must drop each key that is not above the highest
   * that it has stored.
   *
   * @param batch the first rows of the outbox, read-only. They are at least one, and otherwise have
   *     at most 256 KiB. They are at most 1,000, or 100 if the application has its own command to
   *     remove them
   * @param grant the term of the leader. When it ends, this thread is interrupted
   * @throws Exception to get the first half of these rows again after a second
   */
  void deliver(NavigableMap<Long, V> batch, Grant grant) throws Exception;
}
