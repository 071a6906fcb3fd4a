package io.github.multipaxos.replica;

import org.jspecify.annotations.Nullable;

/**
 * Says that a release must not be deployed on the data that {@link TestCluster#from} has replayed:
 * it cannot read the data, a command stops it, or it reaches another state. The message is the
 * whole report. The cause is the exception of the application, if there is one.
 */
public final class ReplayError extends AssertionError {

  private static final long serialVersionUID = 1L;

  private final transient Replay<?> replay;

  /** Is called by the library. */
  public ReplayError(Replay<?> replay, @Nullable Throwable cause) {
    super(replay.toString(), cause);
    this.replay = replay;
  }

  /** Returns what the replay has found. */
  public Replay<?> replay() {
    return replay;
  }
}
