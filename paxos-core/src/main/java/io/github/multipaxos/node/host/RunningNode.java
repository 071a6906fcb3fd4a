package io.github.multipaxos.node.host;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.Registration;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.LogContext;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.node.observe.EventLogger;
import io.github.multipaxos.node.observe.FlightJournal;
import io.github.multipaxos.node.observe.FlightRecording;
import io.github.multipaxos.node.observe.NoticeLevels;
import io.github.multipaxos.node.storage.BackupTask;
import io.github.multipaxos.protocol.step.GrantMark;
import io.github.multipaxos.protocol.step.Notice;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * What a {@code PaxosNode} stands on: a {@link Replica} with one {@link Group}, its listeners and
 * its leader tasks. A {@link ThreadedNode} executes it on threads, and a {@link SteppedNode} when a
 * simulator says so.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public abstract class RunningNode<C, R> implements AutoCloseable {

  /** Starts the node of a builder. */
  public interface Launcher {
    <C, R> RunningNode<C, R> start(NodeSettings<C, R> settings, @Nullable Tenancy<?> tenancy)
        throws IOException;
  }

  /** The kinds of work, in the order in which the shutdown ends them. */
  enum Stage {
    PROTOCOL,
    APPLY,
    READER,
    SNAPSHOTS,
    CALLBACKS,
    EVENTS
  }

  final Replica<C, R> host;
  final Group<C, R> group;
  final FailStop failStop;
  final LeaderTasks tasks;
  final @Nullable Tenancy<?> tenancy;
  private final EventPublisher publisher;
  private final Object ending = new Object();
  private boolean isEnding; // guarded by ending
  private volatile @Nullable Runnable successor;

  RunningNode(
      Replica<C, R> host,
      EventPublisher publisher,
      Executor taskThreads,
      @Nullable Tenancy<?> tenancy) {
    this.host = host;
    this.group = host.group();
    this.failStop = host.resources().failStop();
    this.publisher = publisher;
    this.tenancy = tenancy;
    this.tasks = new LeaderTasks(group.terms(), group.stepper()::isRunning, taskThreads);
    if (tenancy != null) {
      group.delayReadinessWhile(() -> tenancy.guest().isJoining() || tasks.isSuspended());
    }
  }

  /** Opens a replica whose events and notices are logged, recorded and published. */
  static <C, R> Replica<C, R> open(
      NodeSettings<C, R> settings,
      @Nullable Tenancy<?> tenancy,
      FailStop failStop,
      UserCode userCode,
      Scheduler scheduler,
      EventPublisher publisher,
      UnaryOperator<StepObserver> around)
      throws IOException {
    FlightJournal journal = new FlightJournal(new FlightRecording(settings));
    NoticeLevels levels = new NoticeLevels();
    Consumer<NodeEvent> events =
        event -> { // on the protocol thread or a thread of the transport
          if (tenancy == null) {
            EventLogger.write(event);
          } else { // the port of a host logs the connections of the groups that share it
            Level level = scheduler.isShared() ? Level.DEBUG : Level.INFO;
            LogContext.run(tenancy.group(), () -> EventLogger.write(event, level));
          }
          levels.observe(event);
          publisher.publish(event);
          journal.observe(event);
        };
    Consumer<Notice> notices =
        notice -> {
          EventLogger.write(notice, levels.next(notice));
          journal.observe(notice);
        };
    StepObserver observer = (core, inputs, effects) -> effects.notices().forEach(notices);
    try {
      Guest<?> guest = tenancy == null ? Guest.NONE : tenancy.guest();
      return Replica.open(
          settings, failStop, userCode, scheduler, events, around.apply(observer), guest);
    } catch (IOException | RuntimeException e) {
      AsyncLogger.flush(HostThreads.LOG_FLUSH_TIMEOUT);
      throw e;
    }
  }

  /** Proposes a command; see {@code PaxosNode}. */
  public final CompletableFuture<R> propose(
      C command, Duration timeout, boolean isUrgent, @Nullable GrantMark mark) {
    return group.propose(command, timeout, isUrgent, mark);
  }

  /** Runs a query; see {@code PaxosNode}. */
  public final <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout, boolean isUrgent) {
    return group.read(consistency, query, timeout, isUrgent);
  }

  /** Transfers leadership; see {@code PaxosNode}. */
  public final CompletableFuture<Void> transferLeadership(NodeId target) {
    return group.transferLeadership(target);
  }

  /** Returns the latest committed cluster configuration on this node. */
  public final ClusterConfiguration members() {
    return group.epochs().configuration();
  }

  /** Changes the members; see {@code PaxosNode}. */
  public final CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    return group.changeMembers(change);
  }

  /** Takes a snapshot; see {@code PaxosNode}. */
  public final CompletableFuture<Long> snapshot() {
    return group.snapshot();
  }

  /** Erases old data on all members; see {@code PaxosNode}. */
  public final CompletableFuture<Erasure> erase(ErasureOptions options) {
    return group.erase(options);
  }

  /** Writes a backup to a file; see {@code PaxosNode}. */
  public final CompletableFuture<Long> backup(Path file) {
    return group.backup(BackupTask.savingTo(file));
  }

  /** Takes a backup of the replicated state. The caller must close the stream. */
  public final CompletableFuture<InputStream> backup() {
    return group.backup(in -> in);
  }

  /** Returns a future that completes once the node is ready; see {@code PaxosNode}. */
  public final CompletableFuture<Void> whenReady() {
    return group.whenReady();
  }

  /** Runs a task while this node leads; see {@code PaxosNode}. */
  public final Registration whileLeading(LeaderTask task) {
    return tasks.add(task);
  }

  /** Adds a listener; see {@code PaxosNode}. */
  public final void addListener(NodeListener listener) {
    publisher.add(listener);
  }

  /** Registers a callback for latency measurements; see {@code PaxosNode}. */
  public final void addTimings(NodeTimings timings) {
    host.resources().stopwatch().add(timings);
  }

  /** Returns what an operator should change in the options of the node; see {@code PaxosNode}. */
  public final List<String> warnings() {
    return host.warnings();
  }

  /** Returns the name of the group; see {@code PaxosNode}. */
  public final Optional<String> groupName() {
    return Optional.ofNullable(tenancy).map(Tenancy::group);
  }

  /** Returns the current status of the node. */
  public final NodeStatus status() {
    return group.status();
  }

  public final Details details() {
    return group.details();
  }

  /** Closes the node; see {@code PaxosNode}. */
  @Override
  public abstract void close();

  /** Waits until the node has stopped; see {@code PaxosNode}. */
  public abstract Optional<String> awaitStop() throws InterruptedException;

  /** Returns whether the node has shut down. */
  public abstract boolean hasEnded();

  /** Starts the shutdown, without a transfer of leadership, and returns at once. */
  abstract void beginShutdown();

  /**
   * Makes the shutdown end with a task, in place of all that tells the application and the host.
   * Returns false if the shutdown has begun.
   */
  final boolean giveWay(Runnable then) {
    synchronized (ending) {
      if (!isEnding) {
        successor = then;
      }
    }
    return hasGivenWay();
  }

  final boolean hasGivenWay() {
    return successor != null;
  }

  // The phases of closing, which a host takes all its nodes through together

  final void stopTasks() {
    tasks.stop();
  }

  final void awaitTasks() {
    tasks.close();
  }

  final void handOver() {
    refuseOperations();
    group.handOverLeadership();
  }

  final void refuseOperations() {
    group.refuseOperations("node " + host.settings().self() + " is closing");
  }

  final boolean isDone() {
    if (failStop.hasFailed() || hasEnded()) {
      return true;
    }
    boolean isReady = group.isReadyToStop();
    return group.snapshotAtStop(isReady) && isReady;
  }

  /**
   * Shuts the node down in an order that loses no log record and completes every pending future,
   * beginning with the components that create work. The transport is closed before the log, so that
   * the node stops sending even if closing the log blocks.
   *
   * @param end finishes the work of a stage
   */
  final void shutDown(Consumer<Stage> end) {
    synchronized (ending) {
      isEnding = true;
    }
    group.refuseOperations(failStop.reasonForCallers().orElse("the node is closed"));
    end.accept(Stage.PROTOCOL);
    group.afterLastStep();
    end.accept(Stage.APPLY);
    group.afterLastApply();
    host.closeTransport();
    end.accept(Stage.READER);
    end.accept(Stage.SNAPSHOTS);
    host.closeLog();
    group.failAll(failStop.reasonForCallers().orElse("the node closed"));
    Runnable next = successor;
    if (next != null) {
      end.accept(Stage.CALLBACKS);
      publisher.close();
      end.accept(Stage.EVENTS);
      next.run();
      return;
    }
    group.endWatches(failStop.reasonForCallers().orElse("the node closed"));
    end.accept(Stage.CALLBACKS);
    NodeEvent.Stopped last = new NodeEvent.Stopped(failStop.reason());
    EventLogger.write(last);
    if (tenancy == null) {
      // First, because a listener may end the process.
      AsyncLogger.flush(HostThreads.LOG_FLUSH_TIMEOUT);
    } else {
      AsyncLogger.flushQueued(failStop.hasFailed() ? HostThreads.LOG_FLUSH_TIMEOUT : Duration.ZERO);
      tenancy.onStopped(last);
    }
    publisher.close(last);
    end.accept(Stage.EVENTS);
  }

  /** Stops the node because another group of its host has failed (rule N13). */
  public final void failWithHost(Stop why) {
    failStop.failWithHost(why);
  }

  /** Returns why the node has failed. */
  public final Optional<Stop> stop() {
    return failStop.stop();
  }
}
