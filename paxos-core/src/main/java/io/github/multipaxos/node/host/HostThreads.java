package io.github.multipaxos.node.host;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.node.group.HostResources;
import io.github.multipaxos.node.observe.EventLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts the {@link Workers} of a replica, and shuts the replica down in an order that loses no log
 * record and completes every pending future.
 */
final class HostThreads {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** The shutdown's timeout for joining each thread, which may be stuck in application code. */
  static final Duration THREAD_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The maximum time that a caller waits for the shutdown. It is long enough for {@link #shutDown}
   * to finish even if the wait for each thread times out.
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
  private final FailStop failStop;
  private final Workers workers;
  private final EventPublisher publisher;
  private final @Nullable Tenancy<?> tenancy;

  HostThreads(
      Replica<?, ?> host, Workers workers, EventPublisher publisher, @Nullable Tenancy<?> tenancy) {
    this.host = host;
    this.group = host.group();
    this.settings = host.settings();
    this.failStop = host.resources().failStop();
    this.workers = workers;
    this.publisher = publisher;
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
    checks.add(group::failOverdue);
    checks.add(group::answerIfReady);
    checks.add(
        () ->
            noLeaderAlarm.check(
                group.statusView(),
                !resources.links().admission().awaited().isEmpty(),
                nanos.getAsLong()));
    return checks;
  }

  /**
   * Starts the work.
   *
   * @param atEnd runs after the shutdown
   */
  void start(Runnable atEnd) {
    workers.start(
        host,
        checks(),
        () -> {
          try {
            shutDown();
          } finally {
            atEnd.run();
          }
        });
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

  /**
   * Shuts the node down, beginning with the components that create work. The transport is closed
   * before the log, so that the node stops sending even if closing the log blocks.
   */
  private void shutDown() {
    group.refuseOperations(failStop.reasonForCallers().orElse("the node is closed"));
    end("protocol", workers::endProtocol);
    group.afterLastStep();
    end("apply", workers::endApplying);
    host.closeTransport();
    end("reader", limit -> workers.end(Scheduler.Lane.READER, limit));
    end("snapshots", limit -> workers.end(Scheduler.Lane.SNAPSHOTS, limit));
    host.closeLog();
    group.failAll(failStop.reasonForCallers().orElse("the node closed"));
    end("callbacks", workers::endCallbacks);
    NodeEvent.Stopped last = new NodeEvent.Stopped(failStop.reason());
    EventLogger.write(last);
    if (tenancy == null) {
      AsyncLogger.flush(LOG_FLUSH_TIMEOUT); // first, because a listener may end the process
    } else {
      AsyncLogger.flushQueued(failStop.hasFailed() ? LOG_FLUSH_TIMEOUT : Duration.ZERO);
      tenancy.onStopped(failStop);
    }
    publisher.close(last);
    end("events", workers::endEvents);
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
