package io.github.multipaxos.wrapper;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node does for a state machine whose calls are transactions. One request can make several
 * calls: its due timers, the ends of sessions, and its command. Used by the thread that applies.
 */
public interface Calls {

  /** The {@link Sampler} of such a state machine implements this too. */
  interface Maker {
    /** Called before the first request. */
    void attach(Calls calls, Capacity capacity);

    /** Returns the estimated size of the tables. Called between two requests. */
    long bytes();

    /**
     * Returns the limit that the heap sets for the tables if they have reached it, or else 0.
     *
     * @param isInForce false if the call only tells the other groups of the process the size
     */
    long reachedDefaultLimit(boolean isInForce);

    /** Drops what may quote deleted data. Called at the end of a slot (rule SV8). */
    void onErasure();

    /**
     * Returns the highest command version at which a request has found the state empty, so that the
     * migrations up to it have nothing to do. Called by any thread.
     */
    int emptyVersion();

    /** Returns whether the application has no rows. Called by any thread. */
    boolean isEmpty();

    /** Returns the migrations that the release declares. Called by any thread. */
    List<MigrationName> declaredMigrations();

    /**
     * Returns for each migration that has begun the slot in which it has finished, or 0. Called by
     * any thread.
     */
    SortedMap<MigrationName, Long> begunMigrations();

    /** Has the tables, which are still empty, keep their rows below a directory (rule ST1). */
    void moveToDisk(Path home, long memoryBytes) throws IOException;

    /** Returns null while the tables are in the heap. */
    @Nullable DiskTables disk();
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

  /** Returns the size of the large stack. */
  long stackBytes();

  /** Runs a task that does not throw on a new thread with the large stack, and waits for it. */
  void onLargeStack(Runnable task);

  /** Returns whether rule BD7 applies to the present slot. */
  boolean mustTimersAdvance();

  /** Returns whether a timer that rule BD7 has moved may fire again in the same request. */
  boolean mayTimersRepeat();

  /** Returns whether the present slot stores idempotency keys as from level 13 on (rule SV7). */
  boolean hasKeyRows();

  /** Returns whether the cluster rejects the commands with a retry key. Called by any thread. */
  boolean isSkipped(ByteBuffer retryKey);

  /** Returns the threads for typed queries. */
  QueryPool queries();
}
