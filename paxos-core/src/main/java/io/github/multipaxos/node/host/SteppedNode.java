package io.github.multipaxos.node.host;

import io.github.multipaxos.NodeListener;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.task.TaskRun;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node without threads, for simulators. It runs the same {@link Replica} as a {@link
 * ThreadedNode}, but each piece of work runs only when the simulator calls the corresponding
 * method. All methods that do work are called by one thread.
 *
 * <p>Unexpected exceptions (those caused by neither the disk nor the state machine) propagate to
 * the caller, so that the simulator detects the bug. A {@link ThreadedNode} would stop instead.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class SteppedNode<C, R> extends RunningNode<C, R> {

  /** Takes the place of the threads for a node that is used through {@code PaxosNode}. */
  public interface Driver extends Scheduler {

    /** Returns the executor that calls the listeners, later and in order. */
    default Executor listeners() {
      return task -> {};
    }

    /** Returns the executor of leader tasks, which block. */
    default Executor taskThreads() {
      return TaskRun.ownThread("paxos-stepped-task");
    }

    /** Runs the tasks that wait in the background lanes and for the listeners. */
    default void drain() {}

    /** Lets the nodes work until a condition holds, for at most so much of their time. */
    default void runUntil(BooleanSupplier isOver, Duration limit) {}

    /** Lets the nodes work until a condition holds for which the caller would wait for ever. */
    default void await(BooleanSupplier isOver) {}
  }

  private final Driver driver;
  private volatile boolean isClosed;
  private volatile boolean hasEnded;

  private SteppedNode(
      Replica<C, R> host, Driver driver, EventPublisher publisher, @Nullable Tenancy<?> tenancy) {
    super(host, publisher, driver.taskThreads(), tenancy);
    this.driver = driver;
  }

  /** Wakes nobody: the simulator asks {@link #hasEvents} and {@link #isUpToDate}. */
  private record SteppedScheduler(Executor executor, BooleanSupplier inline) implements Driver {
    @Override
    public void stepReady() {}

    @Override
    public void applyReady() {}

    @Override
    public Executor background(Lane lane) {
      return executor;
    }

    @Override
    public boolean appliesInline() {
      return inline.getAsBoolean();
    }

    @Override
    public void onUnexpected(Throwable thrown) {
      if (thrown instanceof Error error) {
        throw error;
      }
      throw thrown instanceof RuntimeException e ? e : new IllegalStateException(thrown);
    }
  }

  /**
   * Starts a node that logs no events, and calls its listener at once. If it {@link
   * #awaitsRestore}, the simulator must call {@link #restore}.
   *
   * @param reader runs the tasks for which a {@link ThreadedNode} has background threads
   * @param observer is called after each step of the protocol core
   * @param appliesInline called in each iteration that has work for the applier. If {@code
   *     appliesInline} returns true, the iteration runs the applier itself, as a {@link
   *     ThreadedNode} with a fast state machine does; otherwise the applier runs only when the
   *     simulator calls {@link #apply}
   * @throws IOException if the log cannot be opened or the node cannot listen on its address
   */
  public static <C, R> SteppedNode<C, R> start(
      NodeSettings<C, R> settings,
      Executor reader,
      StepObserver observer,
      BooleanSupplier appliesInline)
      throws IOException {
    Driver driver = new SteppedScheduler(reader, appliesInline);
    FailStop failStop = new FailStop();
    NodeListener listener = settings.listener();
    Replica<C, R> host =
        Replica.open(
            settings,
            failStop,
            new UserCode(settings),
            driver,
            listener::onEvent,
            observer,
            Guest.NONE);
    return new SteppedNode<>(host, driver, new EventPublisher(listener, failStop), null);
  }

  /**
   * Starts a node for a {@code PaxosNode}. Unlike a {@link ThreadedNode}, it does not wait while it
   * listens for an existing cluster.
   *
   * @throws IOException if the log cannot be opened or the node cannot listen on its address
   */
  public static <C, R> SteppedNode<C, R> start(
      NodeSettings<C, R> settings,
      @Nullable Tenancy<?> tenancy,
      Driver driver,
      StepObserver observer)
      throws IOException {
    FailStop failStop = tenancy == null ? new FailStop() : tenancy.newFailStop();
    UserCode userCode = new UserCode(settings, future -> driver.await(future::isDone));
    EventPublisher publisher = EventPublisher.of(settings.listener(), tenancy, failStop);
    publisher.deliverOn(driver.listeners());
    Replica<C, R> host =
        open(settings, tenancy, failStop, userCode, driver, publisher, observer::andThen);
    return new SteppedNode<>(host, driver, publisher, tenancy);
  }

  /**
   * Does work as one of the node's threads: a callback cannot wait for the node meanwhile, and an
   * exception fails the node before it propagates.
   */
  public void run(Runnable work) {
    try {
      host.resources().userCode().iterations().run(work);
    } catch (SafetyViolation e) {
      failStop.fail(String.valueOf(e.getMessage()), e);
      throw e;
    } catch (RuntimeException | Error e) {
      failStop.onError("protocol", e);
      throw e;
    }
  }

  /** Transfers leadership, if this node leads, to a member that this node selects. */
  public void handOverLeadership() {
    group.handOverLeadership();
  }

  /** Returns whether events are waiting for the next call of {@link #runOnce}. */
  public boolean hasEvents() {
    return host.hasEvents();
  }

  /** Runs one iteration of the protocol with the current tick and the events in the inbox. */
  public void runOnce() {
    host.step();
  }

  /** Returns whether the commit index waits for a proposal to carry it to the followers. */
  public boolean isAnnouncementHeld() {
    return host.isAnnouncementHeld();
  }

  /** Sends the commit index by itself, as the timer of a {@link ThreadedNode} does. */
  public void announce() {
    host.announce();
  }

  /** Returns whether the start has left the state machine to {@link #restore}. */
  public boolean awaitsRestore() {
    return group.awaitsRestore();
  }

  /** Returns whether an own or a fetched snapshot has yet to be restored. */
  public boolean isRestoring() {
    return group.isRestoring();
  }

  /**
   * Restores the state machine, as the thread that starts a {@link ThreadedNode} does.
   *
   * @throws IOException if the start fails. The caller must then end the node
   */
  public void restore() throws IOException {
    group.restore();
  }

  /** Runs the applier once. Returns false if the applier had no work that was ready to run. */
  public boolean apply() {
    return group.apply();
  }

  /** Returns whether this node has applied everything that it knows to be chosen. */
  public boolean isUpToDate() {
    return group.isUpToDate();
  }

  /** Fails the operations whose deadline has passed, as the watchdog thread does. */
  public void failOverdue() {
    group.failOverdue();
  }

  /** Completes the futures of {@link #whenReady} if the node is ready, as the watchdog does. */
  public void answerIfReady() {
    group.logIfReady();
    group.answerIfReady();
  }

  /** Verifies a little more of the files in snapshots, as the watchdog does. */
  public void verifyFiles() {
    group.verifyFiles();
  }

  /** Returns the time until the next tick, in nanoseconds of the node's own clock. */
  public long nanosUntilNextTick() {
    return host.resources().ticks().nanosUntilNext();
  }

  /** Returns the time until the given tick begins, in nanoseconds of the node's own clock. */
  public long nanosUntil(long tick) {
    return host.resources().ticks().nanosUntil(tick);
  }

  /** Returns the token that a leader task would have now; 0 if none would run. */
  public long leaderToken() {
    return group.terms().token();
  }

  /** Returns the identity of the node, including its boot count. */
  public Identity identity() {
    return host.resources().identity();
  }

  /**
   * Returns the cause of the node's failure, or empty if it has not failed. The caller must stop a
   * failed node.
   */
  public Optional<String> failure() {
    return host.resources().failStop().reason();
  }

  /**
   * Begins to close the node, as {@code PaxosNode} does: accepts no more operations, and transfers
   * leadership.
   */
  public void beginClose() {
    group.refuseOperations("the node is closing");
    group.handOverLeadership();
  }

  /**
   * Queues the shutdown event. The next call of {@link #runOnce} fails all operations in flight;
   * that call must be the last one.
   */
  public void endClose() {
    group.put(new Event.Closing());
  }

  /**
   * Simulates a crash of the process: fails all operations in flight, without closing the log or
   * the transport.
   */
  public void crash(String why) {
    hasEnded = true;
    group.failAll(why);
    group.endWatches(why);
  }

  /** Closes the node as a {@link ThreadedNode} does, while the driver lets the time pass. */
  @Override
  public void close() {
    boolean mayWait = !hasEnded && !host.resources().userCode().isOnNodeThread();
    if (mayWait) {
      driver.runUntil(tasks::tryClose, HostThreads.THREAD_TIMEOUT);
      handOver();
      driver.runUntil(this::isDone, host.settings().config().closeTimeout());
    }
    beginShutdown();
    if (mayWait) {
      driver.runUntil(this::hasEnded, HostThreads.SHUTDOWN_TIMEOUT);
    }
  }

  @Override
  void beginShutdown() {
    refuseOperations();
    isClosed = true;
    driver.stepReady();
  }

  /** Returns whether the node has failed or was closed, so that {@link #shutDown} is due. */
  public boolean mustShutDown() {
    return isClosed || failStop.hasFailed();
  }

  /** Finishes the node's work, and closes its log and its transport. */
  public void shutDown() {
    hasEnded = true;
    shutDown(this::finish);
  }

  private void finish(Stage stage) {
    if (stage == Stage.PROTOCOL && !failStop.hasFailed()) {
      try {
        run(host::lastStep);
      } catch (RuntimeException e) {
        // The node has failed, and says so in its last event.
      }
    } else if (stage == Stage.APPLY) {
      while (driver.appliesInline() && apply()) {
        // Decrees that are queued are still applied.
      }
    } else {
      driver.drain();
    }
  }

  @Override
  public Optional<String> awaitStop() {
    driver.await(this::hasEnded);
    return failure();
  }

  @Override
  public boolean hasEnded() {
    return hasEnded;
  }
}
