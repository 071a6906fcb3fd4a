package io.github.multipaxos.node.base;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when application code runs on a thread of this node: the state machine, a query, or a
 * callback of a future. Application code must not wait there for a future that the node returned,
 * because the blocked thread may be the one that has to complete the future. When application code
 * returns, the thread's context class loader is restored and its interrupt flag is cleared. A
 * pending interrupt would close the log's file channels at the next I/O.
 */
public final class UserCode {

  /** Spares the nodes of a process without a host the lookup of {@link HostedWork}. */
  private static volatile boolean hasHosts;

  private final NodeSettings<?, ?> node;
  private final Consumer<Future<?>> beforeWaiting;
  private final Activity stateMachine = new Activity();
  private final Activity queries = new Activity();
  private final Activity callbacks = new Activity();
  private final Activity snapshots = new Activity();
  private final Activity restores = new Activity();
  private final Activity iterations = new Activity();

  /**
   * The stack trace of the first proposal or read attempted inside the state machine or a query.
   */
  private final AtomicReference<@Nullable Throwable> proposedInside = new AtomicReference<>();

  private boolean hasReportedProposedInside; // used only by the watchdog thread

  public UserCode(NodeSettings<?, ?> node) {
    this(node, future -> {});
  }

  /**
   * Creates the instance of a node without threads.
   *
   * @param beforeWaiting does the node's work on a thread that is about to wait for it
   */
  public UserCode(NodeSettings<?, ?> node, Consumer<Future<?>> beforeWaiting) {
    this.node = node;
    this.beforeWaiting = beforeWaiting;
  }

  /** Called before a thread that may wait for a future of the node asks for its result. */
  public void beforeWaiting(Future<?> future) {
    if (!future.isDone()) {
      beforeWaiting.accept(future);
    }
  }

  static void expectHosts() {
    hasHosts = true;
  }

  /** Returns the tracker for calls to the state machine. */
  public Activity stateMachine() {
    return stateMachine;
  }

  /** Returns the tracker for queries. */
  public Activity queries() {
    return queries;
  }

  /**
   * Returns the tracker for the callbacks of proposals and reads. These callbacks run on the thread
   * that applies the commands.
   */
  public Activity callbacks() {
    return callbacks;
  }

  /** Returns the tracker for the application code that writes a snapshot. */
  public Activity snapshots() {
    return snapshots;
  }

  /**
   * Returns the tracker for the reading of a snapshot, during which the state machine is called.
   */
  public Activity restores() {
    return restores;
  }

  /**
   * Returns the tracker for the protocol thread's loop iterations. An iteration may also run
   * application callbacks.
   */
  public Activity iterations() {
    return iterations;
  }

  /**
   * Returns whether the calling thread is an internal thread of the node or of a host, on which
   * waiting for one of the node's futures could deadlock.
   */
  public boolean isOnNodeThread() {
    return iterations.isCurrent()
        || Thread.currentThread() instanceof NodeThread thread && thread.isOf(node)
        || hasHosts && HostedWork.isCurrent();
  }

  /** Returns where a future of this node must be completed; null if on the calling thread. */
  public @Nullable Executor callbackExecutor() {
    return hasHosts ? HostedWork.callbacksOf(this) : null;
  }

  /**
   * Returns whether the calling thread is inside the state machine or a query, of this node or of
   * any on a host, where proposals and reads are forbidden. Records the stack trace of the first
   * violation.
   */
  public boolean proposesInside() {
    return isInsideOwn() || hasHosts && HostedWork.proposesInside();
  }

  boolean isInsideOwn() {
    boolean isInside = stateMachine.isCurrent() || queries.isCurrent();
    if (isInside && proposedInside.get() == null) { // avoids a write for each proposal
      proposedInside.set(new IllegalStateException("proposed here"));
    }
    return isInside;
  }

  /**
   * Returns the stack trace of the first proposal or read attempted inside the state machine or a
   * query; null if there is none, or if an earlier call has returned it.
   */
  public @Nullable Throwable takeProposedInside() {
    Throwable first = hasReportedProposedInside ? null : proposedInside.get();
    hasReportedProposedInside |= first != null;
    return first;
  }

  /**
   * Returns the calling thread's context class loader, so that {@link #clean} can restore it later.
   */
  public static @Nullable ClassLoader contextClassLoader() {
    return Thread.currentThread().getContextClassLoader();
  }

  /**
   * On one of the node's own threads, clears the interrupt flag and restores the context class
   * loader. Does nothing on other threads.
   */
  public void clean(@Nullable ClassLoader before) {
    if (isOnNodeThread()) {
      cleanThread(before);
    }
  }

  /** Clears the interrupt flag of the calling thread and restores its context class loader. */
  public static void cleanThread(@Nullable ClassLoader before) {
    Thread.interrupted();
    if (contextClassLoader() != before) {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
