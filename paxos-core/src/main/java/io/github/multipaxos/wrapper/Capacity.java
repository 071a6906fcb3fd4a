package io.github.multipaxos.wrapper;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What a node tells those who try commands before they propose them (rule BD5). Thread-safe. */
public interface Capacity {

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

  /** Returns the setting {@code operation-timeout}. */
  Duration defaultTimeout();
}
