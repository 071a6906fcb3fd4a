package io.github.multipaxos.wrapper;

import io.github.multipaxos.watch.Feed;

/** A state machine with a feed of its own, which the simulator watches unasked. */
public interface Publishing<E> {
  /** Returns the feed. */
  Feed<E> feed();
}
