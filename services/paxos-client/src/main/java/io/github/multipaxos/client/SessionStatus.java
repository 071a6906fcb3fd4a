package io.github.multipaxos.client;

/** What a client knows about its session. */
public enum SessionStatus {
  /** The cluster has not confirmed the session yet. Commands wait. */
  OPENING,

  /** The session cannot have expired, unless a clock is faulty. */
  SAFE,

  /**
   * The session may have expired, because no renewal was confirmed in time. Do not rely on what it
   * owns. An answer of the cluster makes it safe again, or ends it.
   */
  JEOPARDY,

  /** The session has expired, was closed, or was given up after the grace period. Final. */
  ENDED
}
