package io.github.multipaxos.log;

import java.time.Duration;

/**
 * Runs the writes and background tasks of a log. In production they run on threads of their own. A
 * simulator runs them on its only thread, at times that it chooses, and can therefore repeat a run
 * exactly.
 *
 * <p>Calls of {@link Work#writePending} and {@link Work#onIdle} never overlap, and each sees the
 * effects of the previous one.
 */
public interface LogScheduler {

  /**
   * Starts to run the log's writes. Called once, when the log is open.
   *
   * @param name the name for threads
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

  /** Runs a task soon, in parallel to writes. The task may take long; no write waits for it. */
  void runInBackground(Runnable task);

  /**
   * Runs a task in the background after a delay. Does not run the task if the scheduler has stopped
   * by then.
   */
  void schedule(Duration delay, Runnable task);

  /**
   * Pauses a background task, so that writes have the disk to themselves. Returns at once when the
   * scheduler stops, and in schedulers in which tasks take no time.
   */
  default void pause(Duration duration) {}

  /**
   * Runs writes until none is pending, and then stops. Returns when neither a write nor a task is
   * running. Appends that are still pending after that are written by the log itself.
   */
  void stop();

  /** The operations of the log that a scheduler runs. */
  interface Work {

    /** Writes the pending appends. Returns false if there were none. */
    boolean writePending();

    /**
     * Called when nothing was appended for a while. Small maintenance writes then delay no append.
     */
    void onIdle();
  }
}
