package io.github.multipaxos.node.host;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.concurrent.SharedPool;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.HostedWork;
import io.github.multipaxos.node.base.SharedLimits;
import io.github.multipaxos.node.base.Stop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The threads that the replicas of a host share: pools for applying, reading, snapshots and
 * listeners, and one watchdog. Their number does not depend on that of the replicas. Thread-safe.
 */
public final class SharedThreads implements AutoCloseable {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int MAX_APPLYING_THREADS = 8;

  private final String name;
  private final Duration closeTimeout;
  private final SharedLimits limits;
  private final Consumer<String> onFatal;
  private final HostedNodes nodes = new HostedNodes();
  private final PauseAlarm pauseAlarm = new PauseAlarm(LOG::warn);
  private final List<SharedPool> pools = new CopyOnWriteArrayList<>();
  private final List<Thread> timerThreads = new CopyOnWriteArrayList<>();
  private final SharedPool applying;
  private final SharedPool reading;
  private final SharedPool snapshots;
  private final SharedPool listeners;
  private final SharedPool closing;
  private final ScheduledExecutorService watchdog;
  private final ScheduledExecutorService loop;
  private boolean hasReportedFatal; // this and the next two are used by the watchdog only
  private long round;
  private long roundNanos = System.nanoTime();

  /**
   * Starts the watchdog. The other threads start on demand.
   *
   * @param name follows {@code paxos-} in the names of the threads
   * @param config has the close timeout, and the limits on the operations of all groups together
   * @param onFatal called once if a node runs out of memory or is stopped by rule N13, when all
   *     nodes have been failed; must not block
   */
  public SharedThreads(String name, PaxosConfig config, Consumer<String> onFatal) {
    this.name = "paxos-" + name + "-";
    this.closeTimeout = config.closeTimeout();
    this.limits = new SharedLimits(config.maxPendingOperations(), config.maxPendingBytes());
    this.onFatal = onFatal;
    int cores = Runtime.getRuntime().availableProcessors();
    applying = eagerPool("apply", Math.max(2, Math.min(cores, MAX_APPLYING_THREADS)));
    reading = pool("reader", 1);
    snapshots = eagerPool("snapshots", 1);
    listeners = eagerPool("events", 1);
    closing = eagerPool("closing", 2);
    watchdog = newTimer("watch");
    loop = newTimer("protocol");
    long period = Watchdog.PERIOD_NANOS;
    var _ = watchdog.scheduleWithFixedDelay(this::watch, period, period, TimeUnit.NANOSECONDS);
  }

  private ScheduledExecutorService newTimer(String threadRole) {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread thread = new Thread(null, task, name + threadRole, 0, false);
              thread.setDaemon(true);
              timerThreads.add(thread);
              return thread;
            });
    timer.setRemoveOnCancelPolicy(true); // or a closed replica would stay reachable
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return timer;
  }

  /** Like {@link #pool}, for the application's code. */
  public SharedPool eagerPool(String threadRole, int threads) {
    return watched(SharedPool.forApplicationCode(name + threadRole, threads));
  }

  /** Returns a further pool, which the watchdog lets grow and {@link #close} closes. */
  public SharedPool pool(String threadRole, int threads) {
    return watched(new SharedPool(name + threadRole, threads));
  }

  private SharedPool watched(SharedPool pool) {
    pools.add(pool);
    return pool;
  }

  /** Returns the watchdog's thread. Its tasks must never block, and only this class ends it. */
  public ScheduledExecutorService timer() {
    return watchdog;
  }

  /** Returns the place for a node that runs on the pools, and steps on its transport's loop. */
  public <N> Tenancy<N> tenancy(String group, Guest<N> guest) {
    return new Tenancy<>(this, group, true, guest);
  }

  /**
   * Returns the place for a node with threads of its own. It applies and syncs on the event loop of
   * its transport, which must therefore serve no other node.
   */
  public <N> Tenancy<N> tenancyApart(String group, Guest<N> guest) {
    return new Tenancy<>(this, group, false, guest);
  }

  private void watch() {
    try {
      round++;
      roundNanos = System.nanoTime();
      pauseAlarm.check(roundNanos);
      nodes.onRound();
      pools.forEach(SharedPool::check);
      AsyncLogger.writeSummaries(roundNanos);
      Stop fatal = nodes.fatal();
      if (fatal != null && !hasReportedFatal) {
        hasReportedFatal = true;
        onFatal.accept(fatal.reason());
      }
    } catch (Throwable e) { // the rounds must go on, because they shut the nodes down
      nodes.onError(e);
    }
  }

  /** Fails all nodes, and refuses further ones. */
  public void failAll(Stop why) {
    nodes.failAll(why);
  }

  /** Returns why all nodes were failed. It is known up to a round before the call of onFatal. */
  public Optional<Stop> fatal() {
    return Optional.ofNullable(nodes.fatal());
  }

  /** Returns how many nodes vote already, while their starts wait for their restores. */
  public int restoring() {
    return nodes.restoring();
  }

  /** Returns whether the caller is on a thread that closing would have to wait for. */
  public boolean isCurrent() {
    return HostedWork.isCurrent()
        || timerThreads.contains(Thread.currentThread())
        || pools.stream().anyMatch(SharedPool::isCurrent)
        || nodes.isCurrent();
  }

  /**
   * Closes all nodes at once, within one close timeout, and refuses further ones. If {@link
   * #isCurrent}, only starts their shutdown, without a transfer of leadership.
   */
  public void closeNodes() {
    if (isCurrent()) {
      nodes.beginClosing();
    } else {
      nodes.close(closeTimeout);
    }
  }

  /** Closes the nodes and ends the threads. If {@link #isCurrent}, does so on a new thread. */
  @Override
  public void close() {
    if (isCurrent()) {
      Thread closer = new Thread(this::close, name + "close");
      closer.setDaemon(true);
      closer.start();
      return;
    }
    closeNodes();
    boolean isInterrupted = Thread.interrupted();
    pools.forEach(SharedPool::close);
    loop.shutdown();
    watchdog.shutdown();
    try {
      for (Thread thread : timerThreads) {
        thread.join(HostThreads.THREAD_TIMEOUT.toMillis());
      }
    } catch (InterruptedException e) {
      isInterrupted = true;
    }
    AsyncLogger.flush(HostThreads.LOG_FLUSH_TIMEOUT);
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  <T> T admit(String group, Tenancy.Start<T> start) throws IOException {
    return nodes.admit(group, start);
  }

  HostedNodes nodes() {
    return nodes;
  }

  SharedLimits limits() {
    return limits;
  }

  SharedPool applying() {
    return applying;
  }

  SharedPool reading() {
    return reading;
  }

  SharedPool snapshots() {
    return snapshots;
  }

  SharedPool listeners() {
    return listeners;
  }

  SharedPool closing() {
    return closing;
  }

  /** Returns the loop for the replicas whose transports have none. */
  ScheduledExecutorService loop() {
    return loop;
  }

  /** Returns the number of the watchdog's round. Called by the watchdog. */
  long round() {
    return round;
  }

  /** Returns when that round began, which saves each replica the readings of the clock. */
  long roundNanos() {
    return roundNanos;
  }
}
