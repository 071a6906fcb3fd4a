package io.github.multipaxos.node.base;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the state machine or codec throws an exception, or if this node cannot apply a decree
 * or restore a snapshot. The node then stops.
 */
public final class StateMachineFailure extends Exception {
  private static final long serialVersionUID = 1L;

  public StateMachineFailure(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
