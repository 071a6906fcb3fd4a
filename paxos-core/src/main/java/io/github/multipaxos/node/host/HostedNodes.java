package io.github.multipaxos.node.host;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.Stop;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The nodes that run on a host, and what happens to all of them together. Thread-safe. */
final class HostedNodes {

  /** One round in so many lets a node look for files to verify, even while others have some. */
  private static final int ROUNDS_PER_SEARCH = 4;

  /** Further restores wait for a turn, because each needs a processor and memory. */
  private static final int MAX_RESTORES = 8;

  private final Semaphore restores = new Semaphore(MAX_RESTORES, true);
  private final AtomicReference<@Nullable Stop> fatal = new AtomicReference<>();
  private final FailStop ofWatchdog = new FailStop("", this::failAll);

  /** An array, so that all nodes can be stopped when no memory is left. */
  private volatile ThreadedNode<?, ?>[] running = new ThreadedNode<?, ?>[0];

  private boolean isClosed; // this and the next are guarded by this
  private int starting;
  private int rounds; // this and the next two are used by the watchdog only
  private int verifying;
  private int searching;

  /** Runs the start of a node, unless the host has stopped. */
  <T> T admit(String group, Tenancy.Start<T> start) throws IOException {
    synchronized (this) {
      Stop why = fatal.get();
      if (isClosed || why != null) {
        throw new IllegalStateException(
            "cannot start the group "
                + group
                + (why == null ? ": its host is closed" : ": " + why.reason()));
      }
      starting++;
    }
    try {
      return start.run();
    } finally {
      synchronized (this) {
        starting--;
      }
    }
  }

  /** Adds a node whose threads have started. */
  void add(ThreadedNode<?, ?> node) {
    boolean isLate;
    synchronized (this) {
      if (node.hasStopped()) { // a node with its own watchdog may be that quick
        return;
      }
      ThreadedNode<?, ?>[] more = Arrays.copyOf(running, running.length + 1);
      more[running.length] = node;
      running = more;
      isLate = isClosed;
      AsyncLogger.countGroups(1);
    }
    Stop why = fatal.get(); // read after adding, so that either this call or failAll stops it
    if (why != null) {
      node.failWithHost(why);
    }
    if (isLate) {
      node.beginShutdown();
    }
  }

  /** Restores the state machine of a starting node, which votes while it waits for its turn. */
  void restore(HostThreads node) throws IOException {
    restores.acquireUninterruptibly();
    try {
      node.restore();
    } finally {
      restores.release();
    }
  }

  /** Returns how many starts wait for their restores. */
  int restoring() {
    return (int) Arrays.stream(running).filter(it -> it.group().awaitsRestore()).count();
  }

  /** Removes a node, after which nothing that is shared refers to it. */
  synchronized void remove(ThreadedNode<?, ?> node) {
    int before = running.length;
    running = Arrays.stream(running).filter(it -> !it.equals(node)).toArray(ThreadedNode[]::new);
    AsyncLogger.countGroups(running.length - before);
  }

  /** Stops all nodes, because of the failure of one (rule N13). Called by any thread. */
  void failAll(Stop why) {
    if (fatal.compareAndSet(null, why)) {
      for (ThreadedNode<?, ?> node : running) {
        node.failWithHost(why);
      }
    }
  }

  /** Stops all nodes, because the watchdog that they depend on has thrown. */
  void onError(Throwable error) {
    ofWatchdog.onError("watch", error);
    ofWatchdog.stop().ifPresent(this::failAll);
  }

  /** Returns why all nodes were stopped; null if they were not. */
  @Nullable Stop fatal() {
    return fatal.get();
  }

  void onRound() {
    ThreadedNode<?, ?>[] all = running;
    for (ThreadedNode<?, ?> node : all) {
      node.onRound();
    }
    verifyFiles(all);
  }

  /** Lets one node verify a piece, so that a host reads no faster than a lone node. */
  private void verifyFiles(ThreadedNode<?, ?>[] all) {
    for (int i = ++rounds % ROUNDS_PER_SEARCH == 0 ? 0 : all.length; i > 0; i--) {
      verifying = (verifying + 1) % all.length;
      if (all[verifying].group().isVerifyingFiles() && all[verifying].group().verifyFiles()) {
        return;
      }
    }
    for (int i = all.length; i > 0; i--) {
      searching = (searching + 1) % all.length;
      if (all[searching].group().verifyFiles()) {
        return;
      }
    }
  }

  boolean isCurrent() {
    return Arrays.stream(running).anyMatch(ThreadedNode::isCurrent);
  }

  private synchronized List<ThreadedNode<?, ?>> refuseFurtherNodes() {
    isClosed = true;
    return List.of(running);
  }

  /** Starts the shutdown of all nodes, and returns at once. */
  void beginClosing() {
    refuseFurtherNodes().forEach(ThreadedNode::beginShutdown);
  }

  /** Takes all nodes through each phase of closing together, so that no timeout adds up. */
  void close(Duration closeTimeout) {
    List<ThreadedNode<?, ?>> all = refuseFurtherNodes();
    all.forEach(ThreadedNode::stopTasks);
    long began = System.nanoTime();
    for (ThreadedNode<?, ?> node : all) {
      if (System.nanoTime() - began < HostThreads.THREAD_TIMEOUT.toNanos()) {
        node.awaitTasks();
      }
    }
    all.forEach(ThreadedNode::handOver);
    List<ThreadedNode<?, ?>> busy = new ArrayList<>(all);
    await(
        closeTimeout,
        () -> {
          busy.removeIf(ThreadedNode::isDone);
          return busy.isEmpty();
        });
    all.forEach(ThreadedNode::beginShutdown);
    await(
        HostThreads.SHUTDOWN_TIMEOUT,
        () -> isEmpty() && all.stream().allMatch(ThreadedNode::hasEnded));
  }

  private synchronized boolean isEmpty() {
    return starting == 0 && running.length == 0;
  }

  /** An interrupt does not end the wait, because the caller may rely on released files. */
  private void await(Duration limit, BooleanSupplier isOver) {
    boolean isInterrupted = false;
    long began = System.nanoTime();
    while (!isOver.getAsBoolean() && System.nanoTime() - began < limit.toNanos()) {
      isInterrupted |= Thread.interrupted();
      LockSupport.parkNanos(this, 2_000_000);
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
