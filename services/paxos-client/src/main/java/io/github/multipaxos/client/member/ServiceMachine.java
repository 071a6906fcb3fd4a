package io.github.multipaxos.client.member;

import io.github.multipaxos.Moment;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Publishing;

/**
 * A state machine that clients can query and watch.
 *
 * <p>A client can send any request that passes the service's validator, as a command or as a query.
 * For one that makes no sense as a command, {@code apply} must return an error result. If the
 * result is a {@link io.github.multipaxos.client.RefusedException}, the client throws it.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
public interface ServiceMachine<C, R, E> extends OwningStateMachine<C, R>, Publishing<E> {

  /**
   * Answers a query with an immutable result, and changes nothing. An exception refuses the query,
   * and does not stop the node.
   */
  R query(C query, Moment at);

  /** Returns the feed to which {@code apply} publishes; the same one at every call. */
  @Override
  Feed<E> feed();

  /**
   * Returns whether clients need a watch of this prefix for their own work, as they need the one by
   * which locks are granted. Two such watches of a connection count against no limit, and are
   * served before its others. Called by any thread, so it must not read the state.
   */
  default boolean isEssentialWatch(String prefix) {
    return false;
  }
}
