package io.github.multipaxos.node.host;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeStatus;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.protocol.step.Event;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A node without threads, for simulators. It runs the same {@link Replica} as a {@link
 * ThreadedNode}, but each piece of work runs only when the simulator calls the corresponding
 * method. All methods are called by one thread.
 *
 * <p>Unexpected exceptions (those caused by neither the disk nor the state machine) propagate to
 * the caller, so that the simulator detects the bug. A {@link ThreadedNode} would stop instead.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class SteppedNode<C, R> {

  private final Replica<C, R> host;
  private final Group<C, R> group;

  private SteppedNode(Replica<C, R> host) {
    this.host = host;
    this.group = host.group();
  }

  /** Wakes nobody: the simulator asks {@link #hasEvents} and {@link #isUpToDate}. */
  private record SteppedScheduler(Executor executor, BooleanSupplier inline) implements Scheduler {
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
   * Opens the log and starts listening.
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
    Scheduler scheduler = new SteppedScheduler(reader, appliesInline);
    return new SteppedNode<>(
        Replica.open(
            settings,
            new FailStop(),
            new UserCode(settings),
            scheduler,
            settings.listener()::onEvent,
            observer,
            false));
  }

  /** Proposes a command, as {@code PaxosNode} does. */
  public CompletableFuture<R> propose(C command, Duration timeout) {
    return group.propose(command, timeout);
  }

  /** Runs a query, as {@code PaxosNode} does. */
  public <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout) {
    return group.read(consistency, query, timeout);
  }

  /** Transfers leadership, as {@code PaxosNode} does. */
  public CompletableFuture<Void> transferLeadership(NodeId target) {
    return group.transferLeadership(target);
  }

  /** Transfers leadership, if this node leads, to a member that this node selects. */
  public void handOverLeadership() {
    group.handOverLeadership();
  }

  /** Changes the members, as {@code PaxosNode} does. */
  public CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    return group.changeMembers(change);
  }

  /** Takes a snapshot, as {@code PaxosNode} does. */
  public CompletableFuture<Long> snapshot() {
    return group.snapshot();
  }

  /** Takes a backup, as {@code PaxosNode} does. The caller must close the stream. */
  public CompletableFuture<InputStream> backup() {
    return group.backup(in -> in);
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

  /** Returns the current status of the node. */
  public NodeStatus status() {
    return group.status();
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
    group.failAll(why);
  }
}
