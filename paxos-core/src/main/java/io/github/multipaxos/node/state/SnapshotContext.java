package io.github.multipaxos.node.state;

import org.jspecify.annotations.Nullable;

/**
 * What a node and {@code CborSnapshots} tell each other while the state machine's snapshot is
 * captured or written. It belongs to the thread, because the application's code is between them.
 */
public final class SnapshotContext {

  private static final ThreadLocal<SnapshotContext> CURRENT = new ThreadLocal<>();

  private final boolean hasNulls;

  SnapshotContext(boolean hasNulls) {
    this.hasNulls = hasNulls;
  }

  /** Returns the context of this thread, or null if no node is calling. */
  public static @Nullable SnapshotContext current() {
    return CURRENT.get();
  }

  /** Returns whether all members can read a null. */
  public boolean hasNulls() {
    return hasNulls;
  }

  void enter() {
    CURRENT.set(this);
  }

  static void leave() {
    CURRENT.remove();
  }
}
