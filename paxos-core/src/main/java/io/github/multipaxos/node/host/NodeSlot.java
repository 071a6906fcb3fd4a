package io.github.multipaxos.node.host;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.collection.SortedSets;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.client.ClientOperations;
import io.github.multipaxos.node.group.LeaderTerms;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.node.peers.Lag;
import io.github.multipaxos.node.state.StartedMachines;
import io.github.multipaxos.protocol.step.GrantMark;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the replica of a {@code PaxosNode}. A host may fill the slot late, when its peers have told
 * it the id (rule F1), and may exchange a replica whose log is empty (rule F3). The application
 * sees one node: its operations wait, and its listeners, tasks and feeds carry over. Thread-safe.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class NodeSlot<C, R> {

  private final Supplier<NodeSettings<C, R>> options;
  private final Supplier<RunningNode.Launcher> launcher;
  private final @Nullable Tenancy<?> tenancy;
  private final Guest<?> guest;
  private final NodeSettings<C, R> first;
  private final HeldOperations<RunningNode<C, R>> held;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final List<Consumer<RunningNode<C, R>>> attached = new ArrayList<>(); // guarded by this
  private volatile @Nullable RunningNode<C, R> node;
  private volatile boolean isSettled;
  private volatile @Nullable String refusal;
  private volatile NodeEvent.@Nullable Stopped end; // only if it came without a replica
  private boolean isClosed; // this and the next two are guarded by this
  private boolean isBusy;
  private Optional<String> failureWhileBusy = Optional.empty();

  /**
   * Starts the replica, unless the host defers it.
   *
   * @param options reads the builder, to which the host gives another id, log and transport for
   *     each replica; so does {@code launcher}
   */
  public NodeSlot(
      Supplier<NodeSettings<C, R>> options,
      Supplier<RunningNode.Launcher> launcher,
      @Nullable Tenancy<?> tenancy)
      throws IOException {
    this.options = options;
    this.launcher = launcher;
    this.tenancy = tenancy;
    this.guest = tenancy == null ? Guest.NONE : tenancy.guest();
    this.first = options.get();
    this.held =
        new HeldOperations<>(
            first.config().maxPendingOperations(), guest::nanos, guest.callbacks());
    if (tenancy != null) {
      tenancy.listeners().add(first.listener());
    }
    if (guest.isDeferred()) {
      first.attachments().feeds().forEach(it -> it.driver().onRestore(new Moment(0, 0)));
    } else {
      guest.opening(this::storeDirectory);
      node = launcher.get().start(first, tenancy);
      isSettled = !guest.mayStartOver();
    }
    guest.placed(this);
  }

  // What the host calls, on one thread at a time

  /**
   * Starts a replica in the empty slot, and returns false if the node is closed. If it throws, the
   * caller must call {@link #fail}.
   */
  public boolean open() throws IOException {
    synchronized (this) {
      if (isClosed) {
        return false;
      }
      isBusy = true;
    }
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    RunningNode<C, R> started;
    try {
      thread.setContextClassLoader(loader); // for the threads of the replica
      guest.opening(this::storeDirectory);
      started =
          Objects.requireNonNull(tenancy).admit(() -> launcher.get().start(options.get(), tenancy));
    } catch (IOException | RuntimeException | Error e) {
      synchronized (this) {
        isBusy = false;
      }
      throw e;
    } finally {
      thread.setContextClassLoader(before);
    }
    held.release(started, this::attempt, () -> install(started));
    return true;
  }

  private synchronized void install(RunningNode<C, R> started) {
    node = started;
    isBusy = false;
    if (isClosed) {
      started.beginShutdown();
    } else {
      attached.forEach(it -> it.accept(started));
    }
    notifyAll();
  }

  /**
   * Closes the replica without telling the application, and then runs a task. Returns false if it
   * has stopped already, or if it has opened a store on disk, which can be opened only once.
   */
  public synchronized boolean vacate(Runnable then) {
    RunningNode<C, R> old = node;
    if (old == null
        || isClosed
        || first.attachments().store() != null
        || !old.giveWay(() -> onVacated(old, then))) {
      return false;
    }
    node = null;
    isBusy = true;
    held.holdAgain();
    old.beginShutdown();
    return true;
  }

  private void onVacated(RunningNode<C, R> old, Runnable then) {
    if (old.status().appliedSlot() == 0) {
      StartedMachines.removeUntouched(first.machine());
    }
    boolean isWanted;
    synchronized (this) {
      isBusy = false;
      isWanted = !isClosed;
    }
    if (isWanted) {
      then.run();
    } else {
      end(Optional.empty());
    }
  }

  /** Says that the replica will not be exchanged any more. */
  public synchronized void settle() {
    if (node != null) {
      isSettled = true;
      attached.clear();
    }
  }

  /** Lets a first member vote whose host {@linkplain Guest#holdsVote holds its vote}. */
  public void allowVoting() {
    RunningNode<C, R> now = node;
    if (now != null) {
      now.host.resources().links().founding().release();
    }
  }

  /** Takes {@link #allowVoting} back. Returns false if the replica may have voted (rule F3). */
  public boolean holdVote() {
    RunningNode<C, R> now = node;
    return now != null && now.host.resources().links().founding().holdAgain();
  }

  /** Returns the caller that keeps a first member of a fleet from voting (rule F3). */
  public Optional<NodeId> objector() {
    RunningNode<C, R> now = node;
    return now == null ? Optional.empty() : now.host.resources().links().founding().objector();
  }

  /**
   * Returns whether the replica waits for an operator to permit the founding (rule N16). One that
   * has its permit or needs none does not, even if it has yet to vote.
   */
  public boolean awaitsPermit() {
    RunningNode<C, R> now = node;
    return now != null && now.host.resources().links().founding().obstacle().isPresent();
  }

  /**
   * Rejects all commands and queries and ends the leader's tasks, or serves again if no reason is
   * given. The replica goes on voting, and can be backed up (rule F10).
   */
  public void refuseClients(Optional<String> why) {
    refusal = why.orElse(null);
    RunningNode<C, R> now = node;
    if (now != null) {
      now.tasks.suspend(why.isPresent());
    }
  }

  /** Stops the node, with its replica if it has one. */
  public void fail(String why) {
    RunningNode<C, R> now = node;
    if (now == null) {
      end(Optional.of(why));
    } else {
      now.failWithHost(Stop.other(why));
    }
  }

  /** Returns whether rule N13 has stopped the replica. */
  public boolean isSecondCluster() {
    RunningNode<C, R> now = node;
    return now != null && now.stop().filter(Stop::isSecondCluster).isPresent();
  }

  /** Returns the members, if the replica leads them and has had a decree chosen in their epoch. */
  public Optional<ClusterConfiguration> ledMembers() {
    RunningNode<C, R> now = node;
    long term = now == null ? LeaderTerms.NONE : now.group.terms().token();
    if (now == null || term == LeaderTerms.NONE) {
      return Optional.empty();
    }
    NodeStatus status = now.status();
    boolean isSame =
        status.ballot().epoch() == status.members().epoch() && now.group.terms().token() == term;
    return isSame ? Optional.of(status.members()) : Optional.empty();
  }

  /** Returns the members that the replica reaches only through another (rule K1). */
  public List<NodeId> relayed() {
    RunningNode<C, R> now = node;
    return now == null ? List.of() : now.host.resources().links().relays().relayed();
  }

  /** Returns why a member, which may be the replica itself, says that it lags (rule K5). */
  public Lag lagOf(NodeId member) {
    RunningNode<C, R> now = node;
    return now == null
        ? Lag.SILENT
        : now.host.resources().links().relays().delays().reading().lagOf(member);
  }

  /** Returns the level of the replica's cluster; empty if it has none yet (rule M12). */
  public OptionalInt level() {
    RunningNode<C, R> now = node;
    return now == null ? OptionalInt.empty() : now.host.level();
  }

  /** Stops a node that has no replica. One that is opening or closing stops when it is done. */
  public void end(Optional<String> failure) {
    NodeEvent.Stopped last;
    synchronized (this) {
      if (node != null || end != null) {
        return;
      }
      isClosed = true;
      last = new NodeEvent.Stopped(failureWhileBusy.or(() -> failure));
      if (isBusy) {
        failureWhileBusy = last.failure();
        return;
      }
      end = last;
      notifyAll();
    }
    String why = last.failure().orElse("the node is closed");
    held.close(() -> new RejectedException(ErrorCodes.STOPPED, why));
    first.attachments().feeds().forEach(it -> it.driver().onStop(why));
    Objects.requireNonNull(tenancy).onEnded(last);
  }

  /** Rejects the operations that have waited for a replica until their timeout. */
  public void failOverdue() {
    held.failOverdue(() -> guest.obstacle().orElse("it is about to start"));
  }

  /** Returns the directory of the application's store on disk, if it has named one. */
  public Optional<Path> storeDirectory() {
    return Optional.ofNullable(first.attachments().store()).flatMap(DiskState::ownDirectory);
  }

  // What the node calls

  /** Proposes a command; see {@code PaxosNode}. */
  public CompletableFuture<R> propose(C command, Duration timeout, boolean isUrgent) {
    return propose(command, timeout, isUrgent, null);
  }

  private CompletableFuture<R> propose(
      C command, Duration timeout, boolean isUrgent, @Nullable GrantMark mark) {
    RunningNode<C, R> now = node;
    String why = refusal;
    if (why != null) {
      return refused(why);
    }
    return isSettled && now != null
        ? now.propose(command, timeout, isUrgent, mark)
        : submit(timeout, (it, left) -> it.propose(command, left, isUrgent, mark));
  }

  /** Proposes one command in the place that it has got among those of its grant. */
  public interface Place<C, R> {
    /** Proposes the command. */
    CompletableFuture<R> propose(C command, Duration timeout);
  }

  /** Has {@code send} propose the next command of a grant. */
  public <T> CompletableFuture<T> under(
      Grant grant, Function<Place<C, R>, CompletableFuture<T>> send) {
    RunningNode<C, R> now = node;
    return now == null
        ? CompletableFuture.failedFuture(ClientOperations.grantEnded())
        : now.tasks.under(
            grant,
            mark -> send.apply((command, timeout) -> propose(command, timeout, false, mark)));
  }

  /** Runs a query; see {@code PaxosNode}. */
  public <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout, boolean isUrgent) {
    RunningNode<C, R> now = node;
    String why = refusal;
    if (why != null) {
      return refused(why);
    }
    return isSettled && now != null
        ? now.read(consistency, query, timeout, isUrgent)
        : submit(timeout, (it, left) -> it.read(consistency, query, left, isUrgent));
  }

  /** The reason is the one with which every caller, old or new, pauses and then tries again. */
  private static <T> CompletableFuture<T> refused(String why) {
    return CompletableFuture.failedFuture(
        new RejectedException(ErrorCodes.TWO_HISTORIES, why, Duration.ofSeconds(1)));
  }

  /** Runs an operation on the replica, for which it waits at most the timeout of operations. */
  public <T> CompletableFuture<T> call(Function<RunningNode<C, R>, CompletableFuture<T>> call) {
    return submit(first.config().operationTimeout(), (it, left) -> call.apply(it));
  }

  /** Returns a future that completes once the node is ready; see {@code PaxosNode}. */
  public CompletableFuture<Void> whenReady() {
    return submit(HeldOperations.FOR_EVER, (it, left) -> it.whenReady());
  }

  private <T> CompletableFuture<T> submit(
      Duration timeout, BiFunction<RunningNode<C, R>, Duration, CompletableFuture<T>> call) {
    RunningNode<C, R> now = node;
    if (now == null) {
      var operation = held.create(timeout, call, new CompletableFuture<>());
      resubmit(operation);
      return operation.result();
    }
    CompletableFuture<T> direct = call.apply(now, timeout);
    if (isSettled || (direct.isDone() && !now.hasGivenWay())) {
      return direct;
    }
    var operation = held.create(timeout, call, direct.<T>newIncompleteFuture());
    operation.follow(direct, now::hasGivenWay, () -> resubmit(operation));
    return operation.result();
  }

  private void resubmit(HeldOperations.Operation<RunningNode<C, R>, ?> operation) {
    while (!held.offer(operation)) {
      RunningNode<C, R> now;
      synchronized (this) { // waits for an exchange that has just begun or ended
        now = node;
      }
      if (now != null) {
        attempt(now, operation);
        return;
      }
    }
  }

  private void attempt(
      RunningNode<C, R> on, HeldOperations.Operation<RunningNode<C, R>, ?> operation) {
    held.run(operation, on, on::hasGivenWay, () -> resubmit(operation));
  }

  /** Runs a task while this node leads; see {@code PaxosNode}. */
  public Registration whileLeading(LeaderTask task) {
    List<Registration> registrations = new ArrayList<>(); // guarded by this
    Consumer<RunningNode<C, R>> register = it -> registrations.add(it.whileLeading(task));
    attach(register);
    return () -> {
      List<Registration> all;
      synchronized (this) {
        attached.remove(register);
        all = List.copyOf(registrations);
      }
      all.forEach(Registration::close);
    };
  }

  /** Registers a callback for latency measurements; see {@code PaxosNode}. */
  public void addTimings(NodeTimings timings) {
    attach(it -> it.addTimings(timings));
  }

  /** Has each replica log the warnings of the node, which include more than its own. */
  public void logWarnings(Supplier<List<NodeWarning>> warnings) {
    attach(it -> it.host.setWarningsToLog(warnings));
  }

  private synchronized void attach(Consumer<RunningNode<C, R>> attachment) {
    RunningNode<C, R> now = node;
    if (now != null) {
      attachment.accept(now);
    }
    if (!isSettled) {
      attached.add(attachment);
    }
  }

  /** Adds a listener; see {@code PaxosNode}. */
  public void addListener(NodeListener listener) {
    if (tenancy == null) {
      Objects.requireNonNull(node).addListener(listener);
    } else {
      tenancy.listeners().add(listener);
    }
  }

  /** Returns the latest committed cluster configuration on this node. */
  public ClusterConfiguration members() {
    RunningNode<C, R> now = node;
    return now == null ? ClusterConfiguration.UNKNOWN : now.members();
  }

  /** Returns what an operator should change in the options of the node; see {@code PaxosNode}. */
  public List<String> warnings() {
    RunningNode<C, R> now = node;
    return now == null || guest.isInFleet() ? List.of() : now.warnings();
  }

  /** Returns why the host keeps clients away from this node, or why the node founds no cluster. */
  public Optional<String> obstacle() {
    RunningNode<C, R> now = node;
    return guest
        .obstacle()
        .or(
            () ->
                now == null
                    ? Optional.empty()
                    : now.host.resources().links().founding().obstacle());
  }

  /** Returns why the node {@linkplain #refuseClients refuses clients}. */
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Returns the name of the group; see {@code PaxosNode}. */
  public Optional<String> groupName() {
    return Optional.ofNullable(tenancy).map(Tenancy::group);
  }

  /** Returns the current status of the node. */
  public NodeStatus status() {
    return details().status();
  }

  /** Returns the details of the replica, or else those of a node that knows nothing. */
  public Details details() {
    RunningNode<C, R> now = node;
    if (now != null) {
      return now.details();
    }
    NodeEvent.Stopped last = end;
    return Details.of(
        new NodeStatus(
            new Identity(first.cluster(), first.self(), 0, Boots.latest(1, 0)),
            last == null ? Role.FOLLOWER : Role.STOPPED,
            Optional.empty(),
            Ballot.NONE,
            0,
            0,
            0,
            0,
            Optional.empty(),
            held.size(),
            0,
            ClusterConfiguration.UNKNOWN,
            SortedMaps.empty(),
            SortedMaps.empty(),
            SortedSets.empty(),
            Duration.ZERO,
            Duration.ZERO,
            Optional.empty(),
            0,
            Optional.empty(),
            last == null ? Optional.empty() : last.failure()));
  }

  /** Waits until the node has stopped; see {@code PaxosNode}. */
  public Optional<String> awaitStop() throws InterruptedException {
    while (true) {
      RunningNode<C, R> now;
      synchronized (this) {
        for (now = node; now == null; now = node) {
          NodeEvent.Stopped last = end;
          if (last != null) {
            return last.failure();
          }
          wait();
        }
      }
      Optional<String> failure = now.awaitStop();
      if (!now.hasGivenWay()) {
        return failure;
      }
    }
  }

  /** Closes the node; see {@code PaxosNode}. */
  public void close() {
    RunningNode<C, R> now;
    synchronized (this) {
      isClosed = true;
      now = node;
    }
    if (now == null) {
      end(Optional.empty());
    } else {
      now.close();
    }
  }
}
