package io.github.multipaxos.node.host;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.NodeThread;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.node.group.HostResources;
import io.github.multipaxos.node.observe.EventLogger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts the threads of a host, and shuts the host down in an order that loses no log record and
 * completes every pending future.
 */
final class HostThreads {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** The shutdown's timeout for joining each thread, which may be stuck in application code. */
  private static final Duration THREAD_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The maximum time that a caller waits for the shutdown. It is long enough for {@link #shutDown}
   * to finish even if the wait for each thread times out.
   */
  private static final Duration SHUTDOWN_TIMEOUT = THREAD_TIMEOUT.multipliedBy(8);

  /**
   * The maximum time that the shutdown waits for the logger to flush its queued lines, which would
   * be lost if the process exited right after the shutdown.
   */
  static final Duration LOG_FLUSH_TIMEOUT = Duration.ofSeconds(1);

  private final Replica<?, ?> host;
  private final Group<?, ?> group;
  private final NodeSettings<?, ?> settings;
  private final FailStop failStop;
  private final ThreadScheduler scheduler;
  private final EventPublisher publisher;
  private final Watchdog watchdog;
  private final @Nullable ScheduledExecutorService ownProtocol;
  private final Thread applyThread;
  private final Thread publisherThread;
  private final Thread watchdogThread;

  HostThreads(Replica<?, ?> host, ThreadScheduler scheduler, EventPublisher publisher) {
    this.host = host;
    this.group = host.group();
    this.settings = host.settings();
    this.failStop = host.resources().failStop();
    this.scheduler = scheduler;
    this.publisher = publisher;
    this.watchdog = new Watchdog(failStop, checks(group, host.resources()), this::shutDown);
    this.ownProtocol =
        settings.transport().eventLoop().isPresent()
            ? null
            : Executors.newSingleThreadScheduledExecutor(
                task -> scheduler.thread("protocol", task));
    this.applyThread = scheduler.thread("apply", () -> scheduler.applyLoop().run(host.group()));
    this.publisherThread = // not a NodeThread, because a listener may wait for the node
        scheduler.supervised(new Thread(publisher, settings.threadName("events")), "events");
    this.watchdogThread = scheduler.thread("watch", watchdog);
  }

  private static List<Runnable> checks(Group<?, ?> group, HostResources resources) {
    UserCodeWatch userCodeWatch =
        new UserCodeWatch(
            resources.userCode(),
            group::appliedThrough,
            System::nanoTime,
            (message, cause) -> LOG.warn(message, cause));
    NoLeaderAlarm noLeaderAlarm = new NoLeaderAlarm(System.nanoTime());
    PauseAlarm pauseAlarm = new PauseAlarm(LOG::warn);
    return List.of(
        () -> pauseAlarm.check(System.nanoTime()),
        userCodeWatch::check,
        group::failOverdue,
        group::answerIfReady,
        group::verifyFiles,
        () ->
            noLeaderAlarm.check(
                group.statusView(),
                !resources.links().admission().awaited().isEmpty(),
                System.nanoTime()));
  }

  void start() {
    publisherThread.start();
    applyThread.start();
    startProtocol();
    watchdogThread.start();
  }

  /**
   * Starts the protocol, on the event loop of the transport if it has one. Sharing the event loop
   * saves a context switch for each received message.
   */
  private void startProtocol() {
    ScheduledExecutorService on =
        ownProtocol != null ? ownProtocol : settings.transport().eventLoop().orElseThrow();
    HostResources resources = host.resources();
    Activity iterations = resources.userCode().iterations();
    scheduler.stepLoop().start(host, iterations, on, resources.ticks(), settings.config().tick());
  }

  /** Returns whether the calling thread is one of those that the shutdown waits for. */
  boolean isCurrent() {
    Thread thread = Thread.currentThread();
    return scheduler.stepLoop().isCurrent()
        || thread.equals(publisherThread)
        || (thread instanceof NodeThread own && own.isOf(settings));
  }

  /** Starts the shutdown, and returns at once. */
  void close() {
    watchdog.close();
    LockSupport.unpark(watchdogThread);
  }

  /**
   * Waits up to 40 seconds until the node has shut down. An interrupt restarts the wait instead of
   * ending it, because the caller may rely on the node's files and port being released.
   */
  void join() {
    boolean isInterrupted = Thread.interrupted();
    joinFor(watchdogThread, SHUTDOWN_TIMEOUT);
    while (watchdogThread.isAlive() && Thread.interrupted()) {
      isInterrupted = true;
      joinFor(watchdogThread, SHUTDOWN_TIMEOUT);
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the node has shut down, whether it was closed or has failed. */
  void awaitEnd() throws InterruptedException {
    if (isCurrent()) {
      throw new IllegalStateException(
          "awaitStop() was called from a callback, a query or a listener of the node, which could"
              + " then never stop; call it from a thread of your own");
    }
    watchdogThread.join();
  }

  boolean hasEnded() {
    return !watchdogThread.isAlive();
  }

  /**
   * Shuts the node down, beginning with the components that create work. The transport is closed
   * before the log, so that the node stops sending even if closing the log blocks.
   */
  private void shutDown() {
    group.refuseOperations(failStop.reasonForCallers().orElse("the node is closed"));
    closeProtocol();
    group.afterLastStep();
    scheduler.applyLoop().close();
    joinFor(applyThread, THREAD_TIMEOUT);
    host.closeTransport();
    end(scheduler.reader(), "reader");
    end(scheduler.snapshots(), "snapshots");
    host.closeLog();
    group.failAll(failStop.reasonForCallers().orElse("the node closed"));
    NodeEvent.Stopped last = new NodeEvent.Stopped(failStop.reason());
    EventLogger.write(last);
    AsyncLogger.flush(LOG_FLUSH_TIMEOUT); // first, because a listener may end the process
    publisher.close(last);
    joinFor(publisherThread, THREAD_TIMEOUT);
  }

  private void closeProtocol() {
    try {
      if (!scheduler.stepLoop().close(THREAD_TIMEOUT)) {
        LOG.warn("the protocol thread did not finish in time, the shutdown continues");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (ownProtocol != null) {
      end(ownProtocol, "protocol");
    }
  }

  private void end(ExecutorService executor, String threadRole) {
    executor.shutdown();
    try {
      if (!executor.awaitTermination(THREAD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn(
            "a thread did not end in time, the shutdown continues name={}",
            settings.threadName(threadRole));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void joinFor(Thread thread, Duration timeout) {
    try {
      thread.join(timeout.toMillis());
      if (thread.isAlive() && !thread.equals(Thread.currentThread())) {
        LOG.warn("a thread did not end in time, the shutdown continues name={}", thread.getName());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
