package io.github.multipaxos.node;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeStatus;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.protocol.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * A node without threads, for simulators. It has the same components as a {@link ThreadedNode}, but
 * each of them runs only when the simulator calls the corresponding method. All methods are called
 * by one thread.
 *
 * <p>Unexpected exceptions (those caused by neither the disk nor the state machine) propagate to
 * the caller, so that the simulator detects the bug. A {@link ThreadedNode} would stop instead.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class SteppedNode<C, R> {

  private final NodeParts<C, R> parts;

  private SteppedNode(NodeParts<C, R> parts) {
    this.parts = parts;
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
    NodeParts<C, R> parts =
        NodeParts.open(
            settings,
            new Environment(
                new FailStop(),
                reader,
                reader,
                settings.listener()::onEvent,
                observer,
                appliesInline));
    parts.ticks().start();
    return new SteppedNode<>(parts);
  }

  /** Proposes a command, as {@code PaxosNode} does. */
  public CompletableFuture<R> propose(C command, Duration timeout) {
    return parts.clientOperations().propose(command, timeout);
  }

  /** Runs a query, as {@code PaxosNode} does. */
  public <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout) {
    return parts.clientOperations().read(consistency, query, timeout, parts.applier()::submitLocal);
  }

  /**
   * Starts a leadership transfer if this node leads. If {@code target} is {@link NodeId#NOBODY},
   * this node selects the new leader.
   */
  public void transferLeadership(NodeId target) {
    parts.inbox().put(new Event.TransferLeadership(target, parts.statusView().absent()));
  }

  /** Changes the members, as {@code PaxosNode} does. */
  public CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    return parts.epochs().change(change);
  }

  /** Takes a snapshot, as {@code PaxosNode} does. */
  public CompletableFuture<Long> snapshot() {
    return parts.applier().takeSnapshot();
  }

  /** Returns whether events are waiting for the next call of {@link #runOnce}. */
  public boolean hasEvents() {
    return parts.protocol().hasEvents();
  }

  /** Runs one iteration of the protocol with the current tick and the events in the inbox. */
  public void runOnce() {
    parts.protocol().runOnce();
  }

  /** Runs the applier once. Returns false if the applier had no work that was ready to run. */
  public boolean apply() {
    try {
      return parts.applier().runOnce();
    } catch (StateMachineFailure e) {
      parts.failStop().fail(e.getMessage(), e.getCause());
    } catch (IOException e) {
      parts.failStop().fail("cannot apply from the log: " + e.getMessage(), e);
    }
    return false;
  }

  /** Returns whether this node has applied everything that it knows to be chosen. */
  public boolean isUpToDate() {
    return parts.applier().isUpToDate();
  }

  /** Fails the operations whose deadline has passed, as the watchdog thread does. */
  public void failOverdue() {
    parts.clientOperations().failOverdue();
  }

  /** Returns the time until the next tick, in nanoseconds of the node's own clock. */
  public long nanosUntilNextTick() {
    return parts.ticks().nanosUntilNext();
  }

  /** Returns the time until the given tick begins, in nanoseconds of the node's own clock. */
  public long nanosUntil(long tick) {
    return parts.ticks().nanosUntil(tick);
  }

  /** Returns the identity of the node, including its boot count. */
  public Identity identity() {
    return parts.identity();
  }

  /** Returns the current status of the node. */
  public NodeStatus status() {
    return parts.status();
  }

  /**
   * Returns the cause of the node's failure, or empty if it has not failed. The caller must stop a
   * failed node.
   */
  public Optional<String> failure() {
    return parts.failStop().reason();
  }

  /**
   * Begins to close the node, as {@code PaxosNode} does: accepts no more operations, and transfers
   * leadership.
   */
  public void beginClose() {
    parts.clientOperations().limiter().close("the node is closing");
    transferLeadership(NodeId.NOBODY);
  }

  /**
   * Queues the shutdown event. The next call of {@link #runOnce} fails all operations in flight;
   * that call must be the last one.
   */
  public void endClose() {
    parts.inbox().put(new Event.Closing());
  }

  /**
   * Simulates a crash of the process: fails all operations in flight, without closing the log or
   * the transport.
   */
  public void crash(String why) {
    parts.clientOperations().failAll(why);
    parts.epochs().close(why);
  }
}
