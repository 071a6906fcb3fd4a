package io.github.multipaxos.wrapper;

import java.nio.ByteBuffer;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * What a node does for a state machine whose calls are transactions. One request can make several
 * calls: its due timers, the ends of sessions, and its command. Used by the thread that applies.
 */
public interface Calls {

  /** The {@linkplain MachineParts part} of such a state machine that makes its calls. */
  interface Maker {
    /** Called before the first request. */
    void attach(Calls calls, Capacity capacity);

    /** Shows the requests that are applied next. It changes nothing, and only saves time. */
    default void expect(Collection<?> requests) {}

    /** Drops what may quote deleted data. Called at the end of a slot (rule SV8). */
    void onErasure();
  }

  /**
   * Begins the next call of the present request.
   *
   * @param handler describes a call that is not the request's command; otherwise null
   * @return false if the call must fail without running (rule BD11)
   */
  boolean begin(@Nullable String handler);

  /** Ends the call. One that stops the node is not ended, so that the report can name it. */
  void end();

  /** Logs that the present call has overflowed the large stack too, with its name. */
  void onSecondOverflow();

  /** Runs a task that does not throw on a new thread with the large stack, and waits for it. */
  void onLargeStack(Runnable task);

  /** Returns whether rule BD7 applies to the present slot. */
  boolean mustTimersAdvance();

  /** Returns whether a timer that rule BD7 has moved may fire again in the same request. */
  boolean mayTimersRepeat();

  /** Returns whether timers take turns with the commands in the present slot (rule BD12). */
  default boolean hasTimerTurns() {
    return false;
  }

  /** Returns whether the present slot stores idempotency keys as from level 13 on (rule SV7). */
  boolean hasKeyRows();

  /** Returns whether the present slot has the rules of level 15 for rows, results and handlers. */
  default boolean isLossless() {
    return true;
  }

  /** Returns whether the cluster rejects the commands with a retry key. Called by any thread. */
  boolean isSkipped(ByteBuffer retryKey);

  /** Returns the settings that bound the tables. */
  TableLimits limits();
}
