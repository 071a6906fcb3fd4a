package io.github.multipaxos.node;

import io.github.multipaxos.Backup;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.NodeStatus;
import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.protocol.Event;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A running node: its components and their threads.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class ThreadedNode<C, R> implements AutoCloseable {

  private final NodeParts<C, R> parts;
  private final PendingLeadershipTransfer transfer;
  private final NodeThreads threads;
  private final EventPublisher publisher;

  /**
   * Opens the log, starts the threads and starts listening. If it throws an exception, nothing is
   * left running.
   *
   * @throws IOException if the log cannot be opened or the node cannot listen on its address
   */
  public static <C, R> ThreadedNode<C, R> start(NodeSettings<C, R> settings) throws IOException {
    FailStop failStop = new FailStop();
    ExecutorService reader =
        Executors.newSingleThreadExecutor(
            task -> NodeThreads.thread(settings, failStop, "reader", task));
    ExecutorService writer =
        Executors.newSingleThreadExecutor(
            task -> NodeThreads.thread(settings, failStop, "snapshots", task));
    EventPublisher publisher = new EventPublisher(settings.listener(), failStop);
    PendingLeadershipTransfer transfer = new PendingLeadershipTransfer();
    FlightJournal journal = new FlightJournal(new FlightRecording(settings));
    Environment environment =
        new Environment(
            failStop,
            reader,
            writer,
            event -> { // on the protocol thread or a thread of the transport
              NodeLog.write(event);
              publisher.publish(event);
              transfer.observe(event);
              journal.observe(event);
            },
            (core, inputs, effects) ->
                effects
                    .notices()
                    .forEach(
                        notice -> {
                          NodeLog.write(notice);
                          transfer.observe(notice);
                          journal.observe(notice);
                        }),
            () -> true);
    NodeParts<C, R> parts = open(settings, environment);
    NodeThreads threads =
        new NodeThreads(new NodeThreads.Parts(parts, transfer, publisher, reader, writer));
    parts.ticks().start();
    threads.start();
    ThreadedNode<C, R> node = new ThreadedNode<>(parts, transfer, threads, publisher);
    node.awaitListening();
    return node;
  }

  /**
   * Waits while a first member listens before it votes (rule N13), so that this time does not count
   * against the timeouts of the first operations. It does not wait if other first members are
   * missing: the caller may be about to start them. The wait is limited, because a node whose log
   * is stalled counts no ticks.
   */
  private void awaitListening() throws IOException {
    FoundingGuard founding = parts.founding();
    boolean isAlone = founding.listensAlone();
    long begun = System.nanoTime();
    long redial = parts.settings().transport().redialTime().toNanos();
    long limit = 4 * redial;
    while ((founding.listensAlone()
            || founding.onlyListens()
            || (founding.isListening() && System.nanoTime() - begun < redial / 5))
        && !parts.failStop().hasFailed()
        && !Thread.currentThread().isInterrupted()
        && System.nanoTime() - begun < limit) {
      LockSupport.parkNanos(this, 2_000_000);
    }
    Optional<String> failure = parts.failStop().reason();
    if (isAlone && failure.isPresent()) {
      close();
      throw new IOException(failure.get());
    }
  }

  private static <C, R> NodeParts<C, R> open(NodeSettings<C, R> settings, Environment environment)
      throws IOException {
    try {
      return NodeParts.open(settings, environment);
    } catch (IOException | RuntimeException e) {
      AsyncLogger.flush(NodeThreads.LOG_FLUSH_TIMEOUT);
      throw e;
    }
  }

  private ThreadedNode(
      NodeParts<C, R> parts,
      PendingLeadershipTransfer transfer,
      NodeThreads threads,
      EventPublisher publisher) {
    this.publisher = publisher;
    this.parts = parts;
    this.transfer = transfer;
    this.threads = threads;
  }

  /** Proposes a command; see {@code PaxosNode}. */
  public CompletableFuture<R> propose(C command, Duration timeout) {
    ClientOperations<C, R> operations = parts.clientOperations();
    FlightEvents.OperationEvent event = operations.stopwatch().recording().proposal();
    return recorded(event, operations.propose(command, timeout));
  }

  /** Runs a query; see {@code PaxosNode}. */
  public <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout) {
    ClientOperations<C, R> operations = parts.clientOperations();
    FlightEvents.OperationEvent event = operations.stopwatch().recording().read();
    return recorded(
        event, operations.read(consistency, query, timeout, parts.applier()::submitLocal));
  }

  private static <T> CompletableFuture<T> recorded(
      FlightEvents.@Nullable OperationEvent event, CompletableFuture<T> future) {
    if (event != null) {
      event.endWith(future);
    }
    return future;
  }

  /** Transfers leadership; see {@code PaxosNode}. */
  public CompletableFuture<Void> transferLeadership(NodeId target) {
    RejectedException refusal = parts.clientOperations().limiter().refusal();
    if (refusal != null) {
      return CompletableFuture.failedFuture(refusal);
    }
    ClusterConfiguration members = parts.epochs().configuration();
    MembershipStatus memberStatus = MembershipStatus.of(parts.identity().node(), members);
    if (memberStatus.isRemoved()) {
      return CompletableFuture.failedFuture(memberStatus.removed());
    }
    StatusView.View view = parts.statusView().view();
    if (view.role() != Role.LEADER) {
      return CompletableFuture.failedFuture(notLeading(view));
    }
    if (!members.membership().mayLead(target)) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException(
              "node "
                  + target
                  + " is not among the members that may lead, "
                  + members.membership().leaders()));
    }
    if (target.equals(parts.identity().node())) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> future = transfer.await(target, view.ballot());
    parts.inbox().put(new Event.TransferLeadership(target));
    return NodeFuture.of(future, parts.clientOperations().userCode())
        .orTimeout(parts.settings().config().operationTimeout().toNanos(), TimeUnit.NANOSECONDS)
        .exceptionallyCompose(e -> CompletableFuture.failedFuture(transferFailure(target, e)));
  }

  private RejectedException notLeading(StatusView.View view) {
    String leader =
        view.leaderNode().map(it -> "; node " + it + " does").orElse(", and knows no leader");
    return new RejectedException(
        RejectionReason.NOT_LEADING,
        "node "
            + parts.identity().node()
            + " does not lead"
            + leader
            + ". Request the transfer on the leader");
  }

  private static Throwable transferFailure(NodeId target, Throwable cause) {
    return cause instanceof TimeoutException
        ? new RejectedException(
            RejectionReason.DEADLINE,
            "node " + target + " did not become leader in time; check that it is running")
        : cause;
  }

  /** Returns the latest committed cluster configuration on this node. */
  public ClusterConfiguration members() {
    return parts.epochs().configuration();
  }

  /** Changes the members; see {@code PaxosNode}. */
  public CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    RejectedException refusal = parts.clientOperations().limiter().refusal();
    return refusal == null
        ? NodeFuture.of(parts.epochs().change(change), parts.clientOperations().userCode())
        : CompletableFuture.failedFuture(refusal);
  }

  /** Takes a snapshot; see {@code PaxosNode}. */
  public CompletableFuture<Long> snapshot() {
    if (parts.settings().isWitness()) {
      return CompletableFuture.failedFuture(parts.clientOperations().noStateMachine());
    }
    RejectedException refusal = parts.clientOperations().limiter().refusal();
    return refusal == null
        ? NodeFuture.of(parts.applier().takeSnapshot(), parts.clientOperations().userCode())
        : CompletableFuture.failedFuture(refusal);
  }

  /** Writes a backup to a file; see {@code PaxosNode}. */
  public CompletableFuture<Long> backup(Path file) {
    return backup(
        in -> {
          try (in) {
            return Backup.save(in, file).slot();
          }
        });
  }

  /** Takes a backup of the replicated state. The caller must close the stream. */
  public CompletableFuture<InputStream> backup() {
    return backup(in -> in);
  }

  /**
   * Performs a linearizable read and then takes a snapshot, so that the backup contains every
   * command whose result was returned before this call.
   */
  private <T> CompletableFuture<T> backup(BackupTask.BackupConsumer<T> receiver) {
    return read(Consistency.LINEARIZABLE, at -> at, parts.settings().config().operationTimeout())
        .thenCompose(at -> snapshot())
        .thenCompose(slot -> startBackupTask(slot, receiver));
  }

  private <T> CompletableFuture<T> startBackupTask(
      long slot, BackupTask.BackupConsumer<T> receiver) {
    CompletableFuture<T> result = new CompletableFuture<>();
    BackupTask<T> task =
        new BackupTask<>(
            parts.settings().log().snapshots(), parts.identity(), slot, receiver, result);
    NodeThreads.thread(parts.settings(), parts.failStop(), "backup", task).start();
    return result;
  }

  /** Returns a future that completes once the node is ready; see {@code PaxosNode}. */
  public CompletableFuture<Void> whenReady() {
    return threads.ready().add(new NodeFuture<>(parts.clientOperations().userCode()));
  }

  /** Adds a listener; see {@code PaxosNode}. */
  public void addListener(NodeListener listener) {
    publisher.add(listener);
  }

  /** Registers a callback for latency measurements; see {@code PaxosNode}. */
  public void addTimings(NodeTimings timings) {
    parts.clientOperations().stopwatch().add(timings);
  }

  /** Returns what an operator should change in the options of the node; see {@code PaxosNode}. */
  public List<String> warnings() {
    return FoundingOptions.warnings(parts.settings(), members());
  }

  /** Returns the current status of the node. */
  public NodeStatus status() {
    return parts.status();
  }

  /**
   * Stops accepting operations, transfers leadership, waits up to the configured time for
   * operations in flight, fails the remaining ones, and closes the log and the transport. If called
   * on one of the node's own threads, starts the shutdown and returns at once, without transferring
   * leadership or waiting for operations.
   */
  @Override
  public void close() {
    parts.clientOperations().limiter().close("node " + parts.identity().node() + " is closing");
    if (threads.isOwn(Thread.currentThread())) {
      threads.close();
      return;
    }
    parts.inbox().put(new Event.TransferLeadership(NodeId.NOBODY, parts.statusView().absent()));
    long endNanos = System.nanoTime() + parts.settings().config().closeTimeout().toNanos();
    while (!isDone() && System.nanoTime() < endNanos) {
      LockSupport.parkNanos(this, 2_000_000);
    }
    threads.close();
    threads.join();
  }

  /** Waits until the node has stopped; see {@code PaxosNode}. */
  public Optional<String> awaitStop() throws InterruptedException {
    threads.awaitEnd();
    return parts.failStop().reason();
  }

  private boolean isDone() {
    return parts.failStop().hasFailed()
        || threads.hasEnded()
        || (needsNoTransfer() && parts.clientOperations().isIdle());
  }

  /**
   * Returns whether the shutdown can proceed without a leadership transfer, because this node is
   * not the leader or no other node can lead.
   */
  private boolean needsNoTransfer() {
    return parts.statusView().view().role() != Role.LEADER
        || parts.epochs().configuration().membership().leaders().size() == 1;
  }
}
