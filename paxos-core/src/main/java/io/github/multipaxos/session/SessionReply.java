package io.github.multipaxos.session;

/**
 * The reply of a {@link SessionMachine} to a {@link SessionCommand}.
 *
 * @param <R> the application's result type
 */
public sealed interface SessionReply<R> {

  /**
   * The command was applied, either by this attempt or by an earlier one.
   *
   * @param result the result that the application's state machine returned when it applied the
   *     command
   * @param <R> the result type
   */
  record Applied<R>(R result) implements SessionReply<R> {}

  /**
   * The command was applied by an earlier attempt, but its result is no longer stored: it was
   * larger than {@link SessionLimits#maxResultBytes}, was dropped to make room for later results,
   * or its codec has failed. The command was not applied again.
   *
   * @param <R> the result type
   */
  record ResultDropped<R>() implements SessionReply<R> {}

  /**
   * The session was opened.
   *
   * @param session the id of the session
   * @param ttlMillis the time to live after each command, in milliseconds
   * @param maxInFlightCommands the session's in-flight limit: a sequence number may exceed the last
   *     acknowledged one by at most this much
   * @param <R> the result type
   */
  record Opened<R>(SessionId session, long ttlMillis, int maxInFlightCommands)
      implements SessionReply<R> {}

  /**
   * The time to live of the session was renewed.
   *
   * @param <R> the result type
   */
  record KeptAlive<R>() implements SessionReply<R> {}

  /**
   * The session was closed.
   *
   * @param <R> the result type
   */
  record Closed<R>() implements SessionReply<R> {}

  /**
   * The command was not applied by this attempt. An earlier attempt with the same sequence number
   * may have been applied.
   *
   * @param reason why the command was rejected
   * @param <R> the result type
   */
  record Rejected<R>(RejectionCause reason) implements SessionReply<R> {}

  /** Why a command of a session was rejected. */
  enum RejectionCause {
    /** The session does not exist: it has expired, was closed, or was never opened. */
    EXPIRED,
    /** The client has acknowledged this sequence number, so its result is no longer stored. */
    ALREADY_ACKNOWLEDGED,
    /**
     * The sequence number exceeds the last acknowledged one by more than {@link
     * SessionLimits#maxInFlightCommands}.
     */
    TOO_MANY_IN_FLIGHT,
    /**
     * No session can be opened, because the number of open sessions has reached {@link
     * SessionLimits#maxSessions}.
     */
    TOO_MANY_SESSIONS
  }
}
