package io.github.multipaxos.node.host;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.node.group.HostResources;
import io.github.multipaxos.node.observe.WarningLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Starts the {@link Workers} of a replica with their periodic checks, and waits for their end. */
final class HostThreads {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** The shutdown's timeout for joining each thread, which may be stuck in application code. */
  static final Duration THREAD_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The maximum time that a caller waits for the shutdown. It is long enough for the shutdown to
   * finish even if the wait for each thread times out.
   */
  static final Duration SHUTDOWN_TIMEOUT = THREAD_TIMEOUT.multipliedBy(8);

  /**
   * The maximum time that the shutdown waits for the logger to flush its queued lines, which would
   * be lost if the process exited right after the shutdown.
   */
  static final Duration LOG_FLUSH_TIMEOUT = Duration.ofSeconds(1);

  private final Replica<?, ?> host;
  private final Group<?, ?> group;
  private final NodeSettings<?, ?> settings;
  private final Workers workers;
  private final ReentrantLock restoring = new ReentrantLock();
  private final @Nullable Tenancy<?> tenancy;

  HostThreads(Replica<?, ?> host, Workers workers, @Nullable Tenancy<?> tenancy) {
    this.host = host;
    this.group = host.group();
    this.settings = host.settings();
    this.workers = workers;
    this.tenancy = tenancy;
  }

  private List<Runnable> checks() {
    HostResources resources = host.resources();
    LongSupplier nanos =
        tenancy != null && workers.isShared() ? tenancy.host()::roundNanos : System::nanoTime;
    UserCodeWatch userCodeWatch =
        new UserCodeWatch(
            resources.userCode(),
            group::appliedThrough,
            nanos,
            (message, cause) -> LOG.warn(message, cause));
    NoLeaderAlarm noLeaderAlarm = new NoLeaderAlarm(System.nanoTime());
    List<Runnable> checks = new ArrayList<>();
    if (tenancy == null) { // a host does these once for all its nodes
      PauseAlarm pauseAlarm = new PauseAlarm(LOG::warn);
      checks.add(() -> pauseAlarm.check(System.nanoTime()));
      checks.add(group::verifyFiles);
    }
    checks.add(userCodeWatch::check);
    checks.add(group::checkForHang);
    checks.add(group::failOverdue);
    checks.add(
        () -> {
          if (tenancy == null || tenancy.guest().obstacle().isEmpty()) {
            group.logIfReady();
          }
        });
    checks.add(group::answerIfReady);
    checks.add(
        () -> {
          if (!group.awaitsRestore()) { // all members may be restoring
            noLeaderAlarm.check(
                group.statusView(),
                !resources.links().admission().awaited().isEmpty(),
                resources.links().founding().obstacle().or(group.epochs()::obstacle),
                nanos.getAsLong());
          }
        });
    Duration period = Duration.ofSeconds(workers.isShared() ? 5 : 1); // a host may have many groups
    WarningLog warningLog = new WarningLog(LOG, host::warningsToLog, period, System.nanoTime());
    checks.add(() -> warningLog.check(nanos.getAsLong()));
    return checks;
  }

  /**
   * Starts the work.
   *
   * @param shutDown runs once, when the replica has failed or is closed
   */
  void start(Runnable shutDown) {
    workers.start(host, checks(), shutDown);
  }

  /**
   * Waits up to 40 seconds until the node has shut down. An interrupt restarts the wait instead of
   * ending it, because the caller may rely on the node's files and port being released.
   */
  void join() {
    boolean isInterrupted = Thread.interrupted();
    end("watch", limit -> workers.awaitEnd(SHUTDOWN_TIMEOUT.toNanos()));
    while (!workers.hasEnded() && Thread.interrupted()) {
      isInterrupted = true;
      end("watch", limit -> workers.awaitEnd(SHUTDOWN_TIMEOUT.toNanos()));
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the node has shut down, whether it was closed or has failed. */
  void awaitEnd() throws InterruptedException {
    if (workers.isCurrent()) {
      throw new IllegalStateException(
          "awaitStop() was called from a callback, a query or a listener of the node, which could"
              + " then never stop; call it from a thread of your own");
    }
    while (!workers.awaitEnd(SHUTDOWN_TIMEOUT.toNanos())) {
      // The node still runs.
    }
  }

  /** Ends the threads of a stage, or gives up on them. */
  void end(RunningNode.Stage stage) {
    end(
        stage.name().toLowerCase(Locale.ROOT),
        switch (stage) {
          case PROTOCOL -> workers::endProtocol;
          case APPLY -> limit -> workers.endApplying(limit) && endRestoring(limit);
          case READER -> limit -> workers.end(Scheduler.Lane.READER, limit);
          case SNAPSHOTS -> limit -> workers.end(Scheduler.Lane.SNAPSHOTS, limit);
          case CALLBACKS -> workers::endCallbacks;
          case EVENTS -> workers::endEvents;
        });
  }

  /** Restores the state machine on the calling thread, for which a shutdown then waits too. */
  void restore() throws IOException {
    restoring.lock();
    try {
      group.restore();
    } finally {
      restoring.unlock();
    }
    workers.applyReady();
  }

  private boolean endRestoring(Duration limit) throws InterruptedException {
    boolean hasEnded = restoring.tryLock(limit.toNanos(), TimeUnit.NANOSECONDS);
    if (hasEnded) {
      restoring.unlock();
    }
    return hasEnded;
  }

  private interface Ending {
    boolean await(Duration limit) throws InterruptedException;
  }

  private void end(String threadRole, Ending ending) {
    try {
      if (!ending.await(THREAD_TIMEOUT)) {
        LOG.warn(
            "a thread did not end in time, the shutdown continues name={}",
            settings.threadName(threadRole));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
