package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.node.base.NoStateMachine;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One process of a node, from its start to its end. Runs the parts of the real node as the node's
 * threads would.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class SimulatedProcess<C, R> {

  private static final long ANNOUNCE_NANOS = 200_000;
  private static final long WATCHDOG_NANOS = 500_000_000;
  private static final long RETRY_NANOS = 1_000_000;
  private static final long RESTORE_POLL_NANOS = 20_000_000;
  private static final int APPLY_ITERATIONS = 64;
  private static final ClusterId CLUSTER = new ClusterId("simulated");

  private final World<C, R> world;
  private final SimulatedNode<C, R> machine;
  private final CheckedStateMachine<C, R> stateMachine;
  private final SteppedNode<NumberedCommand<C>, PlacedResult<R>> node;
  private final WatchedTransport transport;
  private final DelayCheck delays;
  private final TransferCheck transfers;
  private final FoundingCheck founding;
  private final RestoreCheck restores;
  private final Deque<Runnable> deferred = new ArrayDeque<>();
  private final Deque<Runnable> pendingCallbacks = new ArrayDeque<>();
  private boolean isOver;
  private boolean isClosing;
  private long membershipRequests;
  private boolean isIterating;
  private boolean isIterationPlanned;
  private boolean isApplyPlanned;
  private boolean isInstalling;
  private long busyUntilNanos;
  private Role role = Role.FOLLOWER;
  private Ballot ballot = Ballot.NONE;
  private long leaderToken;

  /**
   * Starts a process.
   *
   * @throws IOException if the node does not start; the message states the reason
   */
  SimulatedProcess(World<C, R> world, SimulatedNode<C, R> machine) throws IOException {
    this.world = world;
    this.machine = machine;
    this.stateMachine = new CheckedStateMachine<>(world, machine.id());
    this.delays = new DelayCheck(machine.id(), world.config());
    this.founding = new FoundingCheck(machine.id(), world);
    this.transfers = new TransferCheck(machine.id(), world.config(), machine.clock());
    this.restores = new RestoreCheck(machine.id(), world.coverage());
    this.transport =
        new WatchedTransport(
            machine.id(),
            world.network().transport(machine.id()),
            machine.memory(),
            world,
            restores,
            this::wake);
    this.node = SteppedNode.start(settings(), this::read, this::observe, machine::appliesInline);
    tick();
    watch();
    if (!node.awaitsRestore()) {
      onStarted();
    } else if (!delaysRestore(this::endSlowStart)) {
      try {
        node.restore();
      } catch (IOException e) {
        isOver = true;
        throw e;
      }
      onStarted();
    }
  }

  /** Draws whether a restore takes time. If so, runs a task when that has passed. */
  private boolean delaysRestore(Runnable then) {
    machine.restores().begin();
    boolean isSlow = machine.restores().isUnderWay();
    if (isSlow) {
      awaitRestore(then);
    }
    return isSlow;
  }

  private void awaitRestore(Runnable then) {
    if (machine.restores().isUnderWay()) {
      after(RESTORE_POLL_NANOS, () -> awaitRestore(then));
      return;
    }
    if (machine.restores().fails()) {
      world.coverage().mark("restore failed");
      machine.expectFailure();
      stateMachine.failRestore();
    }
    then.run();
  }

  private void endSlowStart() {
    try {
      node.restore();
      onStarted();
    } catch (IOException e) {
      machine.onHalted(Stop.other(String.valueOf(e.getMessage())));
    }
  }

  private void onStarted() {
    planApply();
    if (!machine.isWitness()) {
      world.feeds().watch(machine.id(), this);
    }
  }

  private Attachments<NumberedCommand<C>> attachments() {
    return machine.isWitness()
        ? Attachments.none()
        : new Attachments<>(
            world.wakeUps().of(stateMachine.machine()),
            world.feeds().feedsOf(stateMachine.machine()));
  }

  private NodeSettings<NumberedCommand<C>, PlacedResult<R>> settings() {
    NoStateMachine<NumberedCommand<C>, PlacedResult<R>> nothing = new NoStateMachine<>();
    return new NodeSettings<>(
        CLUSTER,
        machine.id(),
        machine.members(),
        machine.isJoining(),
        machine.isWitness() ? nothing : stateMachine,
        machine.isWitness() ? nothing : world.codec(),
        new WatchedLog(
            machine.id(),
            machine.storage(),
            machine.memory(),
            world,
            this::callBack,
            machine::isReadable),
        transport,
        world.config(),
        event -> world.coverage().mark("event " + event.getClass().getSimpleName()),
        machine.clock(),
        Levels.upTo(world.releases().of(machine.id()).level()),
        false,
        attachments(),
        NodeSettings.suspectsSilenceByDefault(world.config()));
  }

  SteppedNode<NumberedCommand<C>, PlacedResult<R>> node() {
    return node;
  }

  CheckedStateMachine<C, R> stateMachine() {
    return stateMachine;
  }

  /** Returns how much true time passes while the machine's clock advances by {@code nanos}. */
  long trueNanos(long nanos) {
    return machine.clock().trueNanos(nanos);
  }

  Role role() {
    return role;
  }

  boolean isOver() {
    return isOver;
  }

  /** Asks the node to transfer leadership; to {@link NodeId#NOBODY} for a member of its choice. */
  void transferLeadership(NodeId target) {
    if (target.equals(NodeId.NOBODY)) {
      node.handOverLeadership();
    } else {
      transfers.request(node, target, world.coverage()::mark);
    }
    wake();
  }

  /** Makes the transport report for a few ticks that the process of a peer has ended. */
  void hint(NodeId peer) {
    transport.beginHint(peer);
    after(4 * world.config().tick().toNanos(), () -> transport.endHint(peer));
  }

  /** Asks the node to change the members, as {@code PaxosNode} does. */
  CompletableFuture<ClusterConfiguration> changeMembers(
      Function<ClusterConfiguration, WantedMembers> change) {
    CompletableFuture<ClusterConfiguration> changed =
        node.changeMembers(
            current -> {
              membershipRequests++;
              return change.apply(current);
            });
    wake();
    return changed;
  }

  /** Returns how many membership requests the node has numbered since it was started. */
  long membershipRequests() {
    return membershipRequests;
  }

  /** Begins to close the node: it accepts no more operations. */
  void beginClose() {
    isClosing = true;
    node.beginClose();
    wake();
  }

  /** Answers the operations in flight, unless the process is busy until it ends. */
  void endClose() {
    node.endClose();
    wake();
  }

  /** Returns whether the node accepts no more operations, and must be restarted. */
  boolean isClosing() {
    return isClosing;
  }

  /** Ends the process abruptly, without closing the node. */
  void end() {
    isOver = true;
    node.crash("the process is gone");
    observeTerm();
  }

  // Scheduling

  /** Runs a task in this process after some true time. */
  void after(long nanos, Runnable task) {
    world.timeline().after(nanos, () -> whenRunning(task));
  }

  /** Runs a task, or defers it while the process is paused. Deferred tasks keep their order. */
  private void whenRunning(Runnable task) {
    if (isOver) {
      return;
    }
    if (!isPaused() && deferred.isEmpty()) {
      task.run();
      return;
    }
    deferred.add(task);
    if (deferred.size() == 1) {
      resume();
    }
  }

  private boolean isPaused() {
    return machine.pausedUntilNanos() > world.timeline().nanos();
  }

  /** Runs the deferred tasks, unless the process is still paused. */
  void resume() {
    if (isPaused()) {
      world.timeline().after(machine.pausedUntilNanos() - world.timeline().nanos(), this::resume);
      return;
    }
    for (int waiting = deferred.size(); waiting > 0 && !isOver; waiting--) {
      deferred.remove().run();
    }
  }

  /**
   * Runs a callback of the log, at once if the log calls during an iteration. Callbacks keep their
   * order, even if the process is paused.
   */
  private void callBack(Runnable callback) {
    if (isOver) {
      return;
    }
    pendingCallbacks.add(callback);
    if (pendingCallbacks.size() == 1) {
      if (isIterating) {
        world.coverage().mark("log synced during the iteration");
        callBackAll();
      } else {
        whenRunning(this::callBackAll);
      }
    }
  }

  private void callBackAll() {
    while (!pendingCallbacks.isEmpty() && !isOver) {
      pendingCallbacks.peek().run();
      pendingCallbacks.remove();
    }
    wake();
  }

  private void read(Runnable task) {
    after(machine.costNanos(), () -> check(task));
  }

  /** Runs or plans an iteration, because the inbox has events or time has passed. */
  void wake() {
    if (isOver || isIterationPlanned || isIterating) { // the log may call back during an iteration
      return;
    }
    long wait = busyUntilNanos - world.timeline().nanos();
    if (wait > 0 || isPaused()) {
      isIterationPlanned = true;
      after(
          wait,
          () -> {
            isIterationPlanned = false;
            iterate();
          });
    } else {
      iterate();
    }
  }

  private void iterate() {
    isIterating = true;
    world.steps().beginIteration(machine.id());
    restores.beforeStep(node);
    check(node::runOnce);
    world.steps().endIteration();
    isIterating = false;
    busyUntilNanos = world.timeline().nanos() + machine.costNanos();
    if (!isOver && node.hasEvents()) {
      wake();
    }
    planApply();
    planAnnouncement();
  }

  /** The timer is late on every other node, so that followers also lag by a whole tick. */
  private void planAnnouncement() {
    if (machine.id().value() % 2 == 0 && node.isAnnouncementHeld()) {
      after(ANNOUNCE_NANOS, () -> check(node::announce));
    }
  }

  private void tick() {
    after(
        machine.clock().trueNanos(node.nanosUntilNextTick()),
        () -> {
          wake();
          tick();
        });
  }

  private void watch() {
    after(
        WATCHDOG_NANOS,
        () -> {
          check(node::failOverdue);
          transfers.check();
          restores.checkReadiness(node);
          machine.requireBoundedDisk();
          watch();
        });
  }

  void planApply() {
    if (!isOver && !isApplyPlanned && !node.isUpToDate()) {
      applyAfter(machine.applyNanos());
    }
  }

  private void apply() {
    if (machine.restores().isUnderWay() && isInstalling) {
      return;
    }
    for (int i = 0; i < APPLY_ITERATIONS && !isOver; i++) {
      if (delaysInstall()) {
        return;
      }
      long before = stateMachine.applied();
      if (!applyOne()) {
        if (!isOver && !node.isUpToDate()) {
          applyAfter(RETRY_NANOS);
        }
        return;
      }
      long busyNanos = machine.busyNanos(stateMachine.applied() - before);
      if (busyNanos > 0 && !isOver) {
        applyAfter(busyNanos);
        return;
      }
    }
    planApply();
  }

  private void applyAfter(long nanos) {
    isApplyPlanned = true;
    after(
        nanos,
        () -> {
          isApplyPlanned = false;
          apply();
        });
  }

  /** Holds the apply thread for the time that the restore of a fetched snapshot takes. */
  private boolean delaysInstall() {
    boolean wasInstalling = isInstalling;
    isInstalling = node.isRestoring();
    if (isInstalling && !wasInstalling && delaysRestore(this::endSlowInstall)) {
      isApplyPlanned = true;
      return true;
    }
    return false;
  }

  private void endSlowInstall() {
    isApplyPlanned = false;
    apply();
  }

  private boolean applyOne() {
    boolean[] hasApplied = new boolean[1];
    check(() -> hasApplied[0] = node.apply());
    return hasApplied[0];
  }

  /** Runs a piece of work, and checks whether it made the node stop. */
  private void check(Runnable work) {
    try {
      work.run();
    } catch (SimulationFailure e) {
      throw e;
    } catch (RuntimeException e) {
      throw new SimulationFailure("I18", "node " + machine.id() + " throws " + e.getMessage(), e);
    }
    observeTerm();
    Optional<Stop> failure = node.stop();
    if (failure.isPresent() && !isOver) {
      machine.onHalted(failure.get());
    }
  }

  // Checks

  private void observeTerm() {
    long ended = leaderToken;
    leaderToken = node.leaderToken();
    if (leaderToken != ended && ended != 0) {
      world.observer().onTermEnd(machine.id(), ended);
    }
    if (leaderToken != ended && leaderToken != 0) {
      world.leaderTokens().onTerm(machine.id(), ballot, leaderToken);
      founding.onServes(ballot);
      world.observer().onTermStart(machine.id(), leaderToken);
    }
  }

  private void observeLease(ProtocolCore core, Effects effects) {
    if (!world.config().leaseDuration().isZero()) {
      long now = world.timeline().nanos();
      long left = machine.clock().trueNanos(node.nanosUntil(core.leaseEndTick()));
      world.leases().onStep(machine.id(), now, now + left);
      world.coverage().mark("read under a lease", effects.leasedReads().size());
    }
  }

  private void observe(ProtocolCore core, List<Event> events, Effects effects) {
    role = core.role();
    ballot = core.leader();
    observeLease(core, effects);
    world.steps().onStep(machine.id(), effects);
    machine.memory().requirePromised(core.promised());
    machine.requireBoundedMemory(core.heldBytes());
    founding.onStep(effects);
    restores.onStep(effects);
    for (Event event : events) {
      if (event instanceof Event.PeerGone gone) {
        boolean isUp =
            world.nodes().stream().anyMatch(it -> it.id().equals(gone.peer()) && it.isUp());
        world.coverage().mark(isUp ? "false hint" : "true hint");
      } else if (event instanceof Event.Pace pace && !pace.equals(Event.Pace.UNLIMITED)) {
        world.coverage().mark(role == Role.LEADER ? "leader paced" : "follower would pace");
      }
    }
    delays.onStep(events, effects, core.chosenThrough());
    for (Effects.ChosenDecree chosen : effects.chosen()) {
      world.trace().add(machine.id(), chosen);
      world.steps().onChosen(machine.id(), chosen);
      world.global().requireChosen(machine.id(), chosen.slot(), chosen.decree());
    }
    for (Notice notice : effects.notices()) {
      world.trace().add(machine.id(), notice);
      world.coverage().mark("notice " + notice.getClass().getSimpleName());
      if (notice instanceof Notice.Leads) {
        machine.onLeads();
      } else if (notice instanceof Notice.Installs) {
        machine.onInstalls();
      }
    }
  }
}
