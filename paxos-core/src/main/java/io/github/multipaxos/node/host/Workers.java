package io.github.multipaxos.node.host;

import io.github.multipaxos.node.base.Scheduler;
import java.time.Duration;
import java.util.List;

/**
 * The threads that execute one replica: its own, or those of a host. {@link HostThreads} calls the
 * {@code end…} methods in its order. Each waits for a limited time, since application code may be
 * stuck, and returns whether the work has ended.
 */
interface Workers extends Scheduler {

  /**
   * Starts the work.
   *
   * @param checks to run about ten times a second, whatever the other threads do
   * @param shutDown to run once, when the replica has failed or {@link #close} was called
   */
  void start(Replica<?, ?> replica, List<Runnable> checks, Runnable shutDown);

  /** Called in each round of a host's watchdog. */
  default void onRound() {}

  /** Returns whether the calling thread is one that the shutdown may wait for. */
  boolean isCurrent();

  /** Starts the shutdown, and returns at once. */
  void close();

  /** Takes the last step. */
  boolean endProtocol(Duration limit) throws InterruptedException;

  /** Applies the decrees that are queued. */
  boolean endApplying(Duration limit) throws InterruptedException;

  /** Finishes the tasks of {@link Lane#READER} or {@link Lane#SNAPSHOTS}. */
  boolean end(Lane lane, Duration limit) throws InterruptedException;

  /** Runs the callbacks of the futures that were completed. */
  boolean endCallbacks(Duration limit) throws InterruptedException;

  /** Delivers the events of the closed publisher. */
  boolean endEvents(Duration limit) throws InterruptedException;

  /** Waits until the shutdown has finished. */
  boolean awaitEnd(long nanos) throws InterruptedException;

  boolean hasEnded();
}
