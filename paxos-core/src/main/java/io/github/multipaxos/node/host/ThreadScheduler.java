package io.github.multipaxos.node.host;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.NodeThread;
import io.github.multipaxos.node.base.Scheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;

/** Executes the work of a group on the threads that {@link HostThreads} starts and ends. */
final class ThreadScheduler implements Scheduler {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final NodeSettings<?, ?> settings;
  private final FailStop failStop;
  private final StepLoop stepLoop;
  private final ApplyLoop applyLoop;
  private final ExecutorService reader;
  private final ExecutorService snapshots;

  /** Creates a scheduler. Its background threads start with their first tasks. */
  ThreadScheduler(NodeSettings<?, ?> settings, FailStop failStop) {
    this.settings = settings;
    this.failStop = failStop;
    this.stepLoop = new StepLoop(failStop);
    this.applyLoop = new ApplyLoop(failStop);
    this.reader = Executors.newSingleThreadExecutor(task -> thread("reader", task));
    this.snapshots = Executors.newSingleThreadExecutor(task -> thread("snapshots", task));
  }

  @Override
  public void stepReady() {
    stepLoop.wake();
  }

  @Override
  public void applyReady() {
    applyLoop.wake();
  }

  @Override
  public Executor background(Lane lane) {
    return switch (lane) {
      case READER -> reader;
      case SNAPSHOTS -> snapshots;
      case BACKUP -> task -> thread("backup", task).start();
    };
  }

  @Override
  public boolean appliesInline() {
    return true;
  }

  @Override
  public void onUnexpected(Throwable thrown) {
    // The failure is logged already, and the watchdog shuts the node down.
  }

  StepLoop stepLoop() {
    return stepLoop;
  }

  ApplyLoop applyLoop() {
    return applyLoop;
  }

  ExecutorService reader() {
    return reader;
  }

  ExecutorService snapshots() {
    return snapshots;
  }

  /** Creates an internal thread of the node, on which waiting for its futures is forbidden. */
  Thread thread(String threadRole, Runnable task) {
    return supervised(new NodeThread(settings, threadRole, task), threadRole);
  }

  /**
   * Makes the thread a daemon thread, and installs a handler that stops the node on an uncaught
   * {@link Error}.
   */
  Thread supervised(Thread thread, String threadRole) {
    thread.setUncaughtExceptionHandler((ended, e) -> onUncaught(threadRole, e));
    thread.setDaemon(true);
    return thread;
  }

  private void onUncaught(String threadRole, Throwable thrown) {
    if (thrown instanceof Error) {
      failStop.onError(threadRole, thrown);
    } else {
      LOG.error("a task failed thread={}", threadRole, thrown);
    }
  }
}
