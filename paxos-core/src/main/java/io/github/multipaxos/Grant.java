package io.github.multipaxos;

import java.util.concurrent.CompletableFuture;

/**
 * The right to act alone: as the leader, or as the holder of a lock. Thread-safe.
 *
 * <p>A process can be paused at any point, also right after {@link #isValid} has returned true, and
 * wake up when another one has the right. Only the {@link #token} protects against that: send it
 * with every write, and have the resource refuse a token below the highest that it has seen.
 */
public interface Grant extends AutoCloseable {

  /** Returns the fencing token, which is higher than that of every earlier grant of this right. */
  long token();

  /** Returns whether this process still has the right, as far as it can tell. Never blocks. */
  boolean isValid();

  /**
   * Returns a future that completes when the right is taken away for good. It never completes if
   * the grant is closed first.
   */
  CompletableFuture<Void> lost();

  /** Makes this grant invalid at once, and releases what it holds in the background. */
  @Override
  void close();
}
