package io.github.multipaxos;

import org.jspecify.annotations.Nullable;

/**
 * Receives the durations that a node measures, in nanoseconds. {@code NodeMetrics} in {@code
 * paxos-operations} turns them into metrics.
 *
 * <p>The methods are called on the node's own threads, concurrently and up to a million times per
 * second. They must return at once. If a method throws an exception, the node stops reporting to
 * this object.
 */
public interface NodeTimings {

  /**
   * Called when a proposal has succeeded or failed. Up to 32 successful proposals that are applied
   * together share one end time, so this method may be called shortly after the future has
   * completed. The duration then includes applying the rest of that group and running its
   * callbacks.
   *
   * @param nanos the time from the call to the result
   * @param failure why it failed; null if it succeeded
   */
  void proposed(long nanos, @Nullable Throwable failure);

  /**
   * Called when a read has succeeded or failed.
   *
   * @param nanos the time from the call to the result
   * @param failure why it failed; null if it succeeded
   */
  void read(long nanos, @Nullable Throwable failure);

  /**
   * Reports how long appended records were queued before the log began to write them, typically
   * behind an earlier sync. Called after the records have become durable.
   *
   * @param nanos the time from the append to the start of the write
   */
  void waitedForLog(long nanos);

  /**
   * Called when the log has written records and made them durable. One call may cover many records,
   * because those appended during one write are batched into the next.
   *
   * @param nanos the time from the start of the write to the end of the sync
   * @param bytes the number of bytes written
   */
  void synced(long nanos, long bytes);

  /**
   * Reports how long a chosen slot waited to be applied. The values are samples: while the node
   * measures the wait of one slot, it does not measure the slots queued behind it.
   *
   * @param nanos how long the slot was queued, after this node had learnt that it was chosen
   */
  void waitedForApply(long nanos);

  /**
   * Called when the state machine has applied a slot, or several slots while the node catches up.
   *
   * @param nanos the time that the state machine took, excluding queueing time
   */
  void applied(long nanos);
}
