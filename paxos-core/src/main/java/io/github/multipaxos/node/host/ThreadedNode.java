package io.github.multipaxos.node.host;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.NodeStatus;
import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.Registration;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.LogContext;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.group.Group;
import io.github.multipaxos.node.identity.FoundingGuard;
import io.github.multipaxos.node.observe.EventLogger;
import io.github.multipaxos.node.observe.FlightJournal;
import io.github.multipaxos.node.observe.FlightRecording;
import io.github.multipaxos.node.storage.BackupTask;
import io.github.multipaxos.protocol.step.Notice;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * A running node: a {@link Replica} with one {@link Group}, and the threads that execute it.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class ThreadedNode<C, R> implements AutoCloseable {

  private final Replica<C, R> host;
  private final Group<C, R> group;
  private final FailStop failStop;
  private final Workers workers;
  private final HostThreads threads;
  private final EventPublisher publisher;
  private final LeaderTasks tasks;
  private final @Nullable Tenancy<?> tenancy;
  private volatile boolean hasStopped;

  /**
   * Opens the log, starts the threads and starts listening. If it throws an exception, nothing is
   * left running.
   *
   * @param tenancy the node's place on a host, if it has one. The start then does not wait while
   *     the node listens for an existing cluster, which would add up over the groups
   * @throws IOException if the log cannot be opened or the node cannot listen on its address
   */
  public static <C, R> ThreadedNode<C, R> start(
      NodeSettings<C, R> settings, @Nullable Tenancy<?> tenancy) throws IOException {
    FailStop failStop =
        tenancy == null
            ? new FailStop()
            : new FailStop(tenancy.group(), tenancy.host().nodes()::failAll);
    UserCode userCode = new UserCode(settings);
    EventPublisher publisher = new EventPublisher(settings.listener(), failStop);
    Workers workers =
        tenancy == null
            ? new ThreadScheduler(settings, failStop, publisher, null)
            : tenancy.workers(settings, failStop, userCode, publisher);
    FlightJournal journal = new FlightJournal(new FlightRecording(settings));
    Consumer<NodeEvent> events =
        event -> { // on the protocol thread or a thread of the transport
          if (tenancy == null) {
            EventLogger.write(event);
          } else { // the port of a host logs the connections of the groups that share it
            Level level = workers.isShared() ? Level.DEBUG : Level.INFO;
            LogContext.run(tenancy.group(), () -> EventLogger.write(event, level));
          }
          publisher.publish(event);
          journal.observe(event);
        };
    Consumer<Notice> notices =
        notice -> {
          EventLogger.write(notice);
          journal.observe(notice);
        };
    StepObserver observer = (core, inputs, effects) -> effects.notices().forEach(notices);
    Replica<C, R> host;
    try {
      boolean mayBeNew = tenancy != null && tenancy.mayBeNew();
      host = Replica.open(settings, failStop, userCode, workers, events, observer, mayBeNew);
    } catch (IOException | RuntimeException e) {
      AsyncLogger.flush(HostThreads.LOG_FLUSH_TIMEOUT);
      throw e;
    }
    ThreadedNode<C, R> node = new ThreadedNode<>(host, workers, publisher, tenancy);
    node.threads.start(node::leave);
    if (tenancy == null) {
      node.awaitListening();
    } else {
      tenancy.host().nodes().add(node);
    }
    return node;
  }

  private void leave() {
    hasStopped = true;
    if (tenancy != null) {
      tenancy.host().nodes().remove(this);
    }
  }

  private ThreadedNode(
      Replica<C, R> host, Workers workers, EventPublisher publisher, @Nullable Tenancy<?> tenancy) {
    this.workers = workers;
    this.tenancy = tenancy;
    this.host = host;
    this.group = host.group();
    this.failStop = host.resources().failStop();
    this.threads = new HostThreads(host, workers, publisher, tenancy);
    this.publisher = publisher;
    this.tasks =
        new LeaderTasks(
            group.terms(), group.stepper()::isRunning, host.settings().threadName("task"));
  }

  /** Waits as long as {@link FoundingGuard#delaysStart} says. Throws if a lone member stops. */
  private void awaitListening() throws IOException {
    FoundingGuard founding = host.resources().links().founding();
    boolean isAlone = founding.listensAlone();
    long begun = System.nanoTime();
    while (founding.delaysStart(System.nanoTime() - begun)
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(this, 2_000_000);
    }
    Optional<String> failure = failStop.reason();
    if (isAlone && failure.isPresent()) {
      close();
      throw new IOException(failure.get());
    }
  }

  /** Proposes a command; see {@code PaxosNode}. */
  public CompletableFuture<R> propose(C command, Duration timeout) {
    return group.propose(command, timeout);
  }

  /** Runs a query; see {@code PaxosNode}. */
  public <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout) {
    return group.read(consistency, query, timeout);
  }

  /** Transfers leadership; see {@code PaxosNode}. */
  public CompletableFuture<Void> transferLeadership(NodeId target) {
    return group.transferLeadership(target);
  }

  /** Returns the latest committed cluster configuration on this node. */
  public ClusterConfiguration members() {
    return group.epochs().configuration();
  }

  /** Changes the members; see {@code PaxosNode}. */
  public CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    return group.changeMembers(change);
  }

  /** Takes a snapshot; see {@code PaxosNode}. */
  public CompletableFuture<Long> snapshot() {
    return group.snapshot();
  }

  /** Writes a backup to a file; see {@code PaxosNode}. */
  public CompletableFuture<Long> backup(Path file) {
    return group.backup(BackupTask.savingTo(file));
  }

  /** Takes a backup of the replicated state. The caller must close the stream. */
  public CompletableFuture<InputStream> backup() {
    return group.backup(in -> in);
  }

  /** Returns a future that completes once the node is ready; see {@code PaxosNode}. */
  public CompletableFuture<Void> whenReady() {
    return group.whenReady();
  }

  /** Runs a task while this node leads; see {@code PaxosNode}. */
  public Registration whileLeading(LeaderTask task) {
    return tasks.add(task);
  }

  /** Adds a listener; see {@code PaxosNode}. */
  public void addListener(NodeListener listener) {
    publisher.add(listener);
  }

  /** Registers a callback for latency measurements; see {@code PaxosNode}. */
  public void addTimings(NodeTimings timings) {
    host.resources().stopwatch().add(timings);
  }

  /** Returns what an operator should change in the options of the node; see {@code PaxosNode}. */
  public List<String> warnings() {
    return host.warnings();
  }

  /** Returns the name of the group; see {@code PaxosNode}. */
  public Optional<String> groupName() {
    return Optional.ofNullable(tenancy).map(Tenancy::group);
  }

  /** Returns the current status of the node. */
  public NodeStatus status() {
    return group.status();
  }

  public NodeDetails details() {
    return group.details();
  }

  /**
   * Stops accepting operations, transfers leadership, waits up to the configured time for
   * operations in flight, fails the remaining ones, and closes the log and the transport. If called
   * on one of the node's own threads, starts the shutdown and returns at once, without transferring
   * leadership or waiting for operations.
   */
  @Override
  public void close() {
    if (isCurrent()) {
      beginShutdown();
      return;
    }
    awaitTasks(); // first, so that they have returned when the next leader starts its own
    handOver();
    long endNanos = System.nanoTime() + host.settings().config().closeTimeout().toNanos();
    while (!isDone() && System.nanoTime() < endNanos) {
      LockSupport.parkNanos(this, 2_000_000);
    }
    beginShutdown();
    threads.join();
  }

  /** Waits until the node has stopped; see {@code PaxosNode}. */
  public Optional<String> awaitStop() throws InterruptedException {
    threads.awaitEnd();
    return failStop.reason();
  }

  // The phases of closing, which a host takes all its nodes through together

  void stopTasks() {
    tasks.stop();
  }

  void awaitTasks() {
    tasks.close();
  }

  void handOver() {
    refuseOperations();
    group.handOverLeadership();
  }

  private void refuseOperations() {
    group.refuseOperations("node " + host.settings().self() + " is closing");
  }

  boolean isDone() {
    return failStop.hasFailed() || hasEnded() || group.isReadyToStop();
  }

  void beginShutdown() {
    refuseOperations();
    workers.close();
  }

  /** Returns whether the shutdown has run, although its thread may not have ended yet. */
  boolean hasStopped() {
    return hasStopped;
  }

  boolean hasEnded() {
    return workers.hasEnded();
  }

  // What else a host calls

  boolean isCurrent() {
    return workers.isCurrent();
  }

  void onRound() {
    workers.onRound();
  }

  void failWithHost(String why) {
    failStop.failWithHost(why);
  }

  Group<C, R> group() {
    return group;
  }
}
