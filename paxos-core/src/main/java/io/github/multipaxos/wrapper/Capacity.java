package io.github.multipaxos.wrapper;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a node tells those who try commands before they propose them (rule BD5). Thread-safe. */
public interface Capacity {

  /** The {@linkplain MachineParts part} of a state machine that measures its tables. */
  interface Gauge {
    /** Returns the estimated size of the tables. Called between two requests. */
    long bytes();

    /**
     * Returns the limit that the heap sets for the tables if they have reached it, or else 0.
     *
     * @param ownLimit the setting {@code tables.max-bytes}, or {@link Long#MAX_VALUE} without it.
     *     With 0, or a limit that protects the heap, the call only tells the other groups the size
     */
    long reachedHeapLimit(long ownLimit);

    /**
     * Returns what makes room, such as "remove rows". Called by any thread.
     *
     * @param isForHeap whether the tables of all groups of the process count
     */
    String remedy(boolean isForHeap);

    /**
     * Returns why tables could exhaust the heap before they reach that limit, if they could. Only
     * the first caller in a process gets the answer, because all groups share the heap.
     */
    Optional<String> takeBlindSpot();
  }

  /** Returns which member is full, and what to do about it; null if all have room. */
  @Nullable String whyFull();

  /** Called inside the read of each trial, which shows that the member has caught up. */
  void onTrial();

  /** Returns whether the tables have gone on growing in spite of the trials. */
  boolean isOverrun();

  /** Returns whether the calling thread is in a state machine or a query, and must not propose. */
  boolean isInside();

  /** Reads the node's monotonic clock. */
  long nanos();

  /** Reads the node's wall clock. */
  long wallMillis();

  /** Returns the setting {@code operation-timeout}. */
  Duration defaultTimeout();
}
