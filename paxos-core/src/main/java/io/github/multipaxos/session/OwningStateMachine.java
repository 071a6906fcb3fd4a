package io.github.multipaxos.session;

import io.github.multipaxos.Moment;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;

/**
 * A state machine in which sessions own things, such as locks, and lose them when they end. Wrap it
 * in {@link OwningSessions}. All methods follow the rules of {@link StateMachine#apply}.
 *
 * <p>An outage of the cluster, or a jump of its clocks, uses up only half a second of a session's
 * time to live. In a test, you therefore cannot expire a session with {@code
 * TestCluster.advanceTime}. Give the client a short time to live, and {@code isolate} its member,
 * so that it cannot renew the session. Create such a client with {@code
 * replica.endpoint().client(ClientOptions.defaults().withTtl(ttl))}.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public interface OwningStateMachine<C, R> extends StateMachine<C, R> {

  /**
   * Applies a command of a session, exactly once. The default ignores the session, and calls the
   * method that commands without a session go to.
   */
  default R apply(C command, SessionId session, Moment at) {
    return apply(command, at);
  }

  /**
   * Called once for each session when it ends. No command of it follows. A {@code TableMachine}
   * repeats a call that it has undone.
   *
   * @param hasExpired true if its client fell silent, and false if the client closed it
   */
  default void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {}

  /**
   * Returns whether a session may go on; asked before each of its commands and keep-alives. While
   * the answer is no, its client is told that it has expired, and it is not renewed. It ends when
   * its time to live is over, so what it owns passes on only after the client has stopped relying
   * on it. Once the answer is no, it must stay so.
   */
  default boolean mayRenew(SessionId session, Moment at) {
    return true;
  }

  /**
   * Returns a limit below {@link SessionLimits#maxCachedBytes} for the results of all sessions.
   * Unlike that one, it may change with the {@linkplain Moment#commandVersion command version}.
   */
  default long maxCachedResultBytes(Moment at) {
    return Long.MAX_VALUE;
  }

  /**
   * Called before every command, and when {@link #nextDeadlineMillis} is due on an idle cluster.
   * This is the place to poll {@link Timers}.
   */
  default void onTime(Moment at) {}

  /**
   * Returns when {@link #onTime} has work next, by the replicated clock; or {@link Timers#NONE}.
   */
  default long nextDeadlineMillis() {
    return Timers.NONE;
  }
}
