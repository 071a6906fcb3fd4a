package io.github.multipaxos.log.file;

import java.time.Duration;

/**
 * Runs the writes and background tasks of a log. In production they run on dedicated threads, or on
 * those of a host. A simulator runs them on its only thread, at times that it chooses, and can
 * therefore repeat a run exactly.
 *
 * <p>Calls of the methods of {@link Work} never overlap, and each sees the effects of the previous
 * one.
 */
public interface LogScheduler {

  /** The time between two calls of {@link Work#checkFiles}. */
  Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /**
   * Starts the scheduler, which from then on calls {@code work} to write pending appends and to do
   * maintenance. Called once, when the log is open.
   *
   * @param name the base name of the log's threads
   */
  void start(String name, Work work);

  /**
   * Requests a write, because records were appended. Called often, by any thread; returns at once.
   */
  void wake();

  /**
   * Requests a write like {@link #wake}. The write may run on the calling thread, before this
   * method returns.
   */
  default void writeNow() {
    wake();
  }

  /**
   * Runs a task in the background, concurrently with writes. The task may be slow, so the scheduler
   * must not queue writes behind it.
   */
  void runInBackground(Runnable task);

  /**
   * Runs a task in the background after a delay. Does not run the task if the scheduler has stopped
   * by then.
   */
  void schedule(Duration delay, Runnable task);

  /**
   * Blocks the calling background task for {@code duration}, to leave disk bandwidth for appends.
   * Returns at once if the scheduler is stopping or shares its threads, and in simulations, where
   * tasks take no time.
   */
  default void pause(Duration duration) {}

  /**
   * Stops the scheduler, and returns when neither a write nor a task is running. The scheduler need
   * not drain the pending appends: after this call, the log writes any remaining ones on the thread
   * that closes it.
   */
  void stop();

  /** The operations of the log that a scheduler runs. */
  interface Work {

    /**
     * Writes the pending appends. Returns false if there were none, or if they could not be
     * written.
     */
    boolean writePending();

    /**
     * Called when nothing has been appended for a while. The log uses the idle time for small
     * maintenance writes, which would otherwise delay appends.
     */
    void onIdle();

    /**
     * Called periodically, whether the log is busy, idle or stalled. A simulator need not call it,
     * because no other program deletes its files.
     */
    default void checkFiles() {}
  }
}
