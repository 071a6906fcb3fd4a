package io.github.multipaxos.node.host;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.HostedWork;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.NodeThread;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Executes the work of a group on threads of its own. */
final class ThreadScheduler implements Workers {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final NodeSettings<?, ?> settings;
  private final FailStop failStop;
  private final StepLoop stepLoop;
  private final ApplyLoop applyLoop;
  private final ExecutorService reader;
  private final ExecutorService snapshots;
  private final Thread publisherThread;
  private final @Nullable HostedWork work;
  private volatile @Nullable Started started;

  private record Started(
      @Nullable ScheduledExecutorService ownProtocol,
      Thread applyThread,
      Watchdog watchdog,
      Thread watchdogThread) {}

  /**
   * Creates a scheduler. Its background threads start with their first tasks.
   *
   * @param work marks the threads if the node belongs to a host
   */
  ThreadScheduler(
      NodeSettings<?, ?> settings,
      FailStop failStop,
      EventPublisher publisher,
      @Nullable HostedWork work) {
    this.work = work;
    this.settings = settings;
    this.failStop = failStop;
    this.stepLoop = new StepLoop(failStop);
    this.applyLoop = new ApplyLoop(failStop);
    this.reader = Executors.newSingleThreadExecutor(task -> thread("reader", task));
    this.snapshots = Executors.newSingleThreadExecutor(task -> thread("snapshots", task));
    this.publisherThread = // not a NodeThread, because a listener may wait for the node
        supervised(new Thread(publisher, settings.threadName("events")), "events");
  }

  /**
   * Runs the protocol on the event loop of the transport if it has one. Sharing the event loop
   * saves a context switch for each received message.
   */
  @Override
  public void start(Replica<?, ?> replica, List<Runnable> checks, Runnable shutDown) {
    Optional<ScheduledExecutorService> loop = settings.transport().eventLoop();
    ScheduledExecutorService protocol =
        loop.isPresent()
            ? loop.get()
            : Executors.newSingleThreadScheduledExecutor(task -> thread("protocol", task));
    Watchdog watchdog = new Watchdog(failStop, checks, shutDown);
    Started threads =
        new Started(
            loop.isPresent() ? null : protocol,
            thread("apply", () -> applyLoop.run(replica.group())),
            watchdog,
            thread("watch", watchdog));
    started = threads;
    publisherThread.start();
    threads.applyThread().start();
    stepLoop.start(
        work == null ? replica : MarkedSteps.of(replica, work),
        replica.resources().userCode().iterations(),
        protocol,
        replica.resources().ticks(),
        settings.config().tick());
    threads.watchdogThread().start();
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

  private Started started() {
    return Objects.requireNonNull(started);
  }

  @Override
  public boolean isCurrent() {
    Thread thread = Thread.currentThread();
    return stepLoop.isCurrent()
        || thread.equals(publisherThread)
        || (thread instanceof NodeThread own && own.isOf(settings))
        || (work != null && HostedWork.isCurrent());
  }

  @Override
  public void close() {
    started().watchdog().close();
    LockSupport.unpark(started().watchdogThread());
  }

  @Override
  public boolean endProtocol(Duration limit) throws InterruptedException {
    ScheduledExecutorService own = started().ownProtocol();
    boolean hasEnded = stepLoop.close(limit);
    return (own == null || end(own, limit)) && hasEnded;
  }

  @Override
  public boolean endApplying(Duration limit) throws InterruptedException {
    applyLoop.close();
    return join(started().applyThread(), limit.toNanos());
  }

  @Override
  public boolean end(Lane lane, Duration limit) throws InterruptedException {
    return end(lane == Lane.READER ? reader : snapshots, limit);
  }

  private static boolean end(ExecutorService executor, Duration limit) throws InterruptedException {
    executor.shutdown();
    return executor.awaitTermination(limit.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public boolean endCallbacks(Duration limit) {
    return true; // they have run on the threads that completed the futures
  }

  @Override
  public boolean endEvents(Duration limit) throws InterruptedException {
    return join(publisherThread, limit.toNanos());
  }

  @Override
  public boolean awaitEnd(long nanos) throws InterruptedException {
    return join(started().watchdogThread(), nanos);
  }

  private static boolean join(Thread thread, long nanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.timedJoin(thread, nanos);
    return !thread.isAlive();
  }

  @Override
  public boolean hasEnded() {
    return !started().watchdogThread().isAlive();
  }

  /** Creates an internal thread of the node, on which waiting for its futures is forbidden. */
  private Thread thread(String threadRole, Runnable task) {
    HostedWork mark = work;
    Runnable marked = mark == null ? task : () -> mark.run(task);
    return supervised(new NodeThread(settings, threadRole, marked), threadRole);
  }

  /**
   * Makes the thread a daemon thread, and installs a handler that stops the node on an uncaught
   * {@link Error}.
   */
  private Thread supervised(Thread thread, String threadRole) {
    thread.setUncaughtExceptionHandler((ended, e) -> onUncaught(failStop, threadRole, e));
    thread.setDaemon(true);
    return thread;
  }

  static void onUncaught(FailStop failStop, String threadRole, Throwable thrown) {
    if (thrown instanceof Error) {
      failStop.onError(threadRole, thrown);
    } else {
      LOG.error("a task failed thread={}", threadRole, thrown);
    }
  }
}
