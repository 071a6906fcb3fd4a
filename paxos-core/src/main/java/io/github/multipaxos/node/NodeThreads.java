package io.github.multipaxos.node;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.protocol.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts the threads of a node, and shuts the node down in an order that loses no log record and
 * completes every pending future.
 */
final class NodeThreads {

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

  private final Parts parts;
  private final ReadyWaiters ready;
  private final Watchdog watchdog;
  private final @Nullable ScheduledExecutorService ownProtocol;
  private final Thread applyThread;
  private final Thread publisherThread;
  private final Thread watchdogThread;

  /** The components that are started and shut down together. */
  record Parts(
      NodeParts<?, ?> node,
      PendingLeadershipTransfer transfer,
      EventPublisher publisher,
      ExecutorService reader,
      ExecutorService writer) {
    NodeSettings<?, ?> settings() {
      return node.settings();
    }

    FailStop failStop() {
      return node.failStop();
    }
  }

  NodeThreads(Parts parts) {
    this.parts = parts;
    UserCodeWatch userCodeWatch =
        new UserCodeWatch(
            parts.node().clientOperations().userCode(),
            parts.node().applier()::appliedThrough,
            System::nanoTime,
            (message, cause) -> LOG.warn(message, cause));
    NoLeaderAlarm noLeaderAlarm = new NoLeaderAlarm(System.nanoTime());
    PauseAlarm pauseAlarm = new PauseAlarm(LOG::warn);
    this.ready = new ReadyWaiters(parts.node()::status);
    this.watchdog =
        new Watchdog(
            parts.failStop(),
            List.of(
                () -> pauseAlarm.check(System.nanoTime()),
                userCodeWatch::check,
                ready::check,
                parts.node().clientOperations()::failOverdue,
                () -> noLeaderAlarm.check(parts.node().statusView(), System.nanoTime())),
            this::shutDown);
    this.ownProtocol =
        parts.settings().transport().eventLoop().isPresent()
            ? null
            : Executors.newSingleThreadScheduledExecutor(
                task -> thread(parts.settings(), parts.failStop(), "protocol", task));
    this.applyThread =
        thread(
            parts.settings(),
            parts.failStop(),
            "apply",
            new ApplyLoop(parts.node().applier(), parts.node().inlineApply(), parts.failStop()));
    this.publisherThread = // not a NodeThread, because a listener may wait for the node
        supervised(
            new Thread(parts.publisher(), parts.settings().threadName("events")),
            parts.failStop(),
            "events");
    this.watchdogThread = thread(parts.settings(), parts.failStop(), "watch", watchdog);
  }

  /**
   * Creates an internal thread of the node, on which waiting for the node's futures is forbidden.
   */
  static Thread thread(
      NodeSettings<?, ?> settings, FailStop failStop, String threadRole, Runnable task) {
    return supervised(new NodeThread(settings, threadRole, task), failStop, threadRole);
  }

  /**
   * Makes the thread a daemon thread, and installs a handler that stops the node on an uncaught
   * {@link Error}.
   */
  private static Thread supervised(Thread thread, FailStop failStop, String threadRole) {
    thread.setUncaughtExceptionHandler((ended, e) -> onUncaught(failStop, threadRole, e));
    thread.setDaemon(true);
    return thread;
  }

  private static void onUncaught(FailStop failStop, String threadRole, Throwable thrown) {
    if (thrown instanceof Error) {
      failStop.onError(threadRole, thrown);
    } else {
      LOG.error("a task failed thread={}", threadRole, thrown);
    }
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
        ownProtocol != null ? ownProtocol : parts.settings().transport().eventLoop().orElseThrow();
    parts.node().protocol().start(on, parts.settings().config().tick());
  }

  ReadyWaiters ready() {
    return ready;
  }

  boolean isOwn(Thread thread) {
    return parts.node().protocol().isCurrent()
        || thread == publisherThread
        || thread instanceof NodeThread own && own.isOf(parts.settings());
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
    if (isOwn(Thread.currentThread())) {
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
    parts
        .node()
        .clientOperations()
        .limiter()
        .close(parts.failStop().reason().orElse("the node is closed"));
    closeProtocol();
    parts.node().statusView().stop();
    rejectQueuedProposals();
    parts.node().applier().close();
    joinFor(applyThread, THREAD_TIMEOUT);
    closeTransport();
    end(parts.reader(), "reader");
    end(parts.writer(), "snapshots");
    closeLog();
    String why = parts.failStop().reason().orElse("the node closed");
    parts.node().clientOperations().failAll(why);
    parts.node().epochs().close(why);
    parts.node().applier().failSnapshot(why);
    ready.close(why);
    parts.transfer().fail(RejectionReason.STOPPED, why);
    NodeEvent.Stopped last = new NodeEvent.Stopped(parts.failStop().reason());
    NodeLog.write(last);
    AsyncLogger.flush(LOG_FLUSH_TIMEOUT); // first, because a listener may end the process
    parts.publisher().close(last);
    joinFor(publisherThread, THREAD_TIMEOUT);
  }

  private void closeProtocol() {
    try {
      if (!parts.node().protocol().close(THREAD_TIMEOUT)) {
        LOG.warn("the protocol thread did not finish in time, the shutdown continues");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (ownProtocol != null) {
      end(ownProtocol, "protocol");
    }
  }

  private void rejectQueuedProposals() {
    List<Event> left = new ArrayList<>();
    do {
      left.clear();
      parts.node().inbox().drainTo(parts.settings().self(), left);
      left.forEach(
          event ->
              parts
                  .node()
                  .clientOperations()
                  .reject(event, "the node stopped before it processed this"));
    } while (!left.isEmpty());
  }

  private void end(ExecutorService executor, String threadRole) {
    executor.shutdown();
    try {
      if (!executor.awaitTermination(THREAD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn(
            "a thread did not end in time, the shutdown continues name={}",
            parts.settings().threadName(threadRole));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void closeTransport() {
    try {
      parts.settings().transport().close();
    } catch (RuntimeException e) { // pending futures must still be completed
      LOG.error("cannot close the transport reason={}", e.getMessage(), e);
    }
  }

  private void closeLog() {
    try {
      parts.settings().log().close();
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot close the log reason={}", e.getMessage(), e);
    }
  }

  private static void joinFor(Thread thread, Duration timeout) {
    try {
      thread.join(timeout.toMillis());
      if (thread.isAlive() && thread != Thread.currentThread()) {
        LOG.warn("a thread did not end in time, the shutdown continues name={}", thread.getName());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
