package io.github.multipaxos.session;

import io.github.multipaxos.Codec;

/**
 * A command for a {@link SessionMachine}: a command of the application, with or without a session,
 * or an operation on a session.
 *
 * @param <C> the application's command type
 */
public sealed interface SessionCommand<C> {

  /**
   * Applies a command without a session. There is no deduplication: a command that is proposed
   * twice may be applied twice. The reply is {@link SessionReply.Applied}.
   *
   * @param command the application's command
   * @param <C> the command type
   */
  record Plain<C>(C command) implements SessionCommand<C> {}

  /**
   * Opens a session. The reply is {@link SessionReply.Opened}, or {@link SessionReply.Rejected} if
   * there are too many sessions. If this command is proposed twice, it opens two sessions, and the
   * unused one expires.
   *
   * @param ttlMillis how long the session lives after its last command, in milliseconds of the
   *     {@linkplain io.github.multipaxos.Moment#timeMillis() replicated clock}; at least 1, and
   *     reduced to {@link SessionLimits#maxTtlMillis()} if it is larger
   * @param <C> the command type
   */
  record Open<C>(long ttlMillis) implements SessionCommand<C> {
    /** Checks that the time to live is positive. */
    public Open {
      if (ttlMillis < 1) {
        throw new IllegalArgumentException(
            "ttlMillis of a session must be at least 1, was " + ttlMillis);
      }
    }
  }

  /**
   * Applies a command exactly once, no matter how often it is proposed with the same sequence
   * number.
   *
   * <p>The reply is {@link SessionReply.Applied} with the command's result (a retry gets the cached
   * result); {@link SessionReply.ResultDropped} if that result is no longer stored; or {@link
   * SessionReply.Rejected} if this attempt did not apply the command.
   *
   * @param session the id of the session
   * @param sequence the command's sequence number in the session, starting at 1. A number must
   *     never be used for a second command: that command would be treated as a retry and ignored
   * @param acknowledgedThrough acknowledges all commands up to this sequence number: the client no
   *     longer needs their results and will not retry them; 0 for none. Must be lower than {@code
   *     sequence}
   * @param command the application's command
   * @param <C> the command type
   */
  record Exec<C>(SessionId session, long sequence, long acknowledgedThrough, C command)
      implements SessionCommand<C> {
    /** Checks that {@code 0 <= acknowledgedThrough < sequence}. */
    public Exec {
      if (acknowledgedThrough < 0 || sequence <= acknowledgedThrough) {
        throw new IllegalArgumentException(
            "sequence must be higher than acknowledgedThrough, which must be at least 0; sequence was "
                + sequence
                + ", acknowledgedThrough was "
                + acknowledgedThrough);
      }
    }
  }

  /**
   * Renews the time to live of a session without applying an application command. The reply is
   * {@link SessionReply.KeptAlive}, or {@link SessionReply.Rejected} if the session has expired.
   *
   * @param session the id of the session
   * @param <C> the command type
   */
  record KeepAlive<C>(SessionId session) implements SessionCommand<C> {}

  /**
   * Closes a session and removes its state. The reply is {@link SessionReply.Closed}, or {@link
   * SessionReply.Rejected} if the session has expired.
   *
   * @param session the id of the session
   * @param <C> the command type
   */
  record Close<C>(SessionId session) implements SessionCommand<C> {}

  /**
   * Returns a codec for session commands that encodes the application's commands with {@code
   * commands}.
   */
  static <C> Codec<SessionCommand<C>> codec(Codec<C> commands) {
    return new SessionCodec<>(commands);
  }
}
