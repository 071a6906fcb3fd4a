package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.StartRefusedException;
import io.github.multipaxos.node.base.Stop;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One machine: its disk, its clocks, and the process that runs on it, if any.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class SimulatedNode<C, R> {

  private static final long MICROS = 1_000;
  private static final long MILLIS = 1_000_000;

  /**
   * Space for the records that are written after each of two snapshots became due, and for the
   * snapshots themselves, which are small here.
   */
  private static final long MOST_BYTES_TOO_LATE = 128 << 10;

  /** The share of joining nodes that are witnesses. */
  private static final double WITNESSES = 0.3;

  /** The share of turns that apply what they have chosen, on a machine that is fast. */
  private static final double INLINE = 0.5;

  /** Two windows of votes, and one window of decrees for which a leader has counted votes. */
  private static final int MOST_WINDOWS_HELD = 3;

  private final World<C, R> world;
  private final NodeId id;
  private final Members members;
  private final boolean isJoining;
  private final boolean isWitness;
  private final RandomSource random;
  private final Storage storage;
  private final SimulatedClock clock;
  private final DurableMemory memory;
  private final DiskReplacement<C, R> diskReplacement;
  private final RestoreFaults restores;
  private final long applyNanos;
  private @Nullable SimulatedProcess<C, R> process;
  private Runnable afterInstalling = () -> {};
  private long pausedUntilNanos;
  private final long commandNanos;
  private long slowUntilNanos;
  private long slowness = 1;
  private long readsFailUntilNanos;
  private boolean mayFail;
  private boolean isFaultFree;
  private boolean isRetired;
  private boolean isRejected;

  /**
   * Creates a machine whose node has not been started.
   *
   * @param members the members with which the node is always started
   * @param isJoining whether the node joins later, rather than being one of the first members
   */
  SimulatedNode(
      World<C, R> world, NodeId id, Members members, boolean isJoining, RandomSource random) {
    this.world = world;
    this.id = id;
    this.members = members;
    this.isJoining = isJoining;
    this.isWitness = isJoining && random.chance(WITNESSES);
    this.random = random;
    this.storage =
        Tiers.storage(
            world.plan().line().tier(), world.timeline(), random.fork(), world.faults(), id);
    double rate = 1 + LeaseTimes.drift(world.faults()) * (2 * random.fraction() - 1);
    this.clock = new SimulatedClock(world.timeline(), rate, random.nextLong() >> random.below(40));
    this.memory = new DurableMemory(id, world.global(), world.steps());
    this.diskReplacement = new DiskReplacement<>(world, this, random);
    this.restores = new RestoreFaults(world, id);
    this.applyNanos =
        (long) (random.fraction() * 100 * MILLIS * world.faults().degree(Fault.SLOW_APPLY));
    // A draw from the machine's own source would change all other draws of a seed.
    RandomSource speed = new RandomSource(37 * world.plan().line().seed() + id.value());
    double slowest = speed.chance(0.5) ? 100 * MILLIS * world.faults().degree(Fault.SLOW_APPLY) : 0;
    this.commandNanos = (long) (speed.fraction() * slowest);
  }

  NodeId id() {
    return id;
  }

  /** Returns the members with which the node is started, including itself. */
  Members members() {
    return members;
  }

  /** Returns the first members of the cluster; empty if the node joins later. */
  Set<NodeId> firstVoters() {
    return isJoining ? Set.of() : new TreeSet<>(members.ids());
  }

  /** Returns whether the node is not one of the first members. */
  boolean isJoining() {
    return isJoining;
  }

  /** Returns whether the node is started without a state machine. */
  boolean isWitness() {
    return isWitness;
  }

  Storage storage() {
    return storage;
  }

  SimulatedClock clock() {
    return clock;
  }

  RestoreFaults restores() {
    return restores;
  }

  DurableMemory memory() {
    return memory;
  }

  DiskReplacement<C, R> diskReplacement() {
    return diskReplacement;
  }

  Optional<SimulatedProcess<C, R>> process() {
    return Optional.ofNullable(process);
  }

  boolean isUp() {
    return process != null;
  }

  boolean isLeading() {
    return process != null && process.role() == Role.LEADER;
  }

  long pausedUntilNanos() {
    return pausedUntilNanos;
  }

  /** Draws how long an iteration takes. */
  long costNanos() {
    long factor = world.timeline().nanos() < slowUntilNanos ? slowness : 1;
    return factor * random.between(5 * MICROS, 30 * MICROS);
  }

  /** Draws how long a chosen decree waits to be applied. */
  long applyNanos() {
    return random.between(0, 50 * MICROS) + (applyNanos == 0 ? 0 : random.below(applyNanos));
  }

  /** Returns how long this machine is busy with so many commands; at most a second. */
  long busyNanos(long commands) {
    return isFaultFree ? 0 : Math.min(commands * commandNanos, 1000 * MILLIS);
  }

  /**
   * Draws whether an iteration of the protocol also applies what it has chosen. A node does that
   * while its state machine is fast.
   */
  boolean appliesInline() {
    boolean appliesInline = applyNanos == 0 && random.chance(INLINE);
    world.coverage().mark("applied " + (appliesInline ? "during" : "after") + " the iteration");
    return appliesInline;
  }

  /** Starts a process, unless one is running or the machine has been retired. */
  void start() {
    if (process != null || isRetired) {
      return;
    }
    pausedUntilNanos = 0;
    world.observer().onProcessStart(id);
    try {
      process = new SimulatedProcess<>(world, this);
      world.trace().add(id, "restart");
    } catch (IOException e) {
      onDidNotStart(e);
    }
  }

  private void onDidNotStart(IOException e) {
    world.trace().add(id, "does not start: " + e.getMessage());
    Stop.Kind kind = StartRefusedException.kindOf(e);
    if (world.votingRights().hasForgotten(id) && kind == Stop.Kind.REJECTED) {
      world.coverage().mark("rejected node not started");
      onRejected();
      return;
    }
    boolean isRepaired = isDamage(e) && storage.repairLog();
    if (isRepaired) {
      world.coverage().mark("corrupt log refused");
    }
    SimulationFailure.require(
        mayFail
            || storage.isPowerLost()
            || isRepaired
            || (world.votingRights().hasForgotten(id) && isOfAnotherDirectory(kind))
            || isUpgradedAfter(kind),
        "I18",
        "node %s does not start on a healthy disk: %s",
        id,
        e.getMessage());
    world.network().kill(id);
    storage.crash(storage.isPowerLost());
    mayFail = false;
    startAfter(random.tailed(100 * MILLIS, 500 * MILLIS));
  }

  /** Returns whether a log has refused to open because it is damaged. */
  static boolean isDamage(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof DamagedLogException || isDamage(failure.getCause()));
  }

  private boolean isUpgradedAfter(Stop.Kind kind) {
    return world.releases().isReplaced(id, kind, world.epochs().latest().versions());
  }

  private static boolean isOfAnotherDirectory(Stop.Kind kind) {
    return kind == Stop.Kind.OTHER_DIRECTORY || kind == Stop.Kind.SECOND_CLUSTER;
  }

  /** Closes the node, if it runs, and then ends its process. */
  void endClose() {
    if (process != null && process.isClosing()) {
      world.coverage().mark("node closed");
      process.endClose();
      crash(false);
    }
  }

  void startAfter(long nanos) {
    world.timeline().after(nanos, this::start);
  }

  /** Kills the process. Everything that was not on its disk is lost. */
  void crash(boolean isPowerLost) {
    if (process != null) {
      world.trace().add(id, "crash");
      world.observer().onProcessEnd(id);
      world.leases().onEnd(id);
      SimulatedProcess<C, R> ended = process;
      process = null;
      mayFail = false;
      ended.end();
      world.network().kill(id);
      storage.crash(isPowerLost);
    }
  }

  /**
   * Checks invariant I18 when the node has stopped itself. It may do so only because its disk
   * failed, or because its disk lacks promises that it has made.
   */
  void onHalted(Stop stop) {
    String reason = stop.reason();
    world.coverage().mark("node halted");
    world.trace().add(id, "stops: " + reason);
    boolean isRefused = stop.kind() == Stop.Kind.REJECTED || stop.isSecondCluster();
    boolean hasForgotten = world.votingRights().hasForgotten(id);
    boolean isMisplaced = hasForgotten && isOfAnotherDirectory(stop.kind());
    if (diskReplacement.wasUnmounted() && (isRefused || isMisplaced)) {
      // Its own disk is refused too, by a peer that does not know the configuration yet.
      world.coverage().mark(hasForgotten ? "empty mount point refused" : "mounted disk refused");
      crash(false);
      startAfter(random.tailed(100 * MILLIS, 500 * MILLIS));
      return;
    }
    if (hasForgotten && (isRefused || isMisplaced)) {
      world.coverage().mark("rejected node halted");
      onRejected();
      return;
    }
    SimulationFailure.require(
        mayFail || storage.isPowerLost() || isUpgradedAfter(stop.kind()),
        "I18",
        "node %s stopped: %s",
        id,
        reason);
    mayFail = false;
    crash(storage.isPowerLost());
    startAfter(random.tailed(100 * MILLIS, 500 * MILLIS));
  }

  private void onRejected() {
    isRejected = true;
    world.network().kill(id);
    retire();
  }

  /**
   * Replays old messages to a new leader. Messages for an earlier leader are most likely to cause
   * harm at this time.
   */
  void onLeads() {
    if (!isFaultFree && random.chance(world.faults().degree(Fault.REPLAY))) {
      world.network().replayTo(id);
    }
  }

  /** Sets what happens whenever the node has installed the snapshot of a peer. */
  void afterInstalling(Runnable task) {
    afterInstalling = task;
  }

  void onInstalls() {
    afterInstalling.run();
  }

  /**
   * Returns whether the node has stopped because its peers remember promises that it has forgotten.
   */
  boolean isRejected() {
    return isRejected;
  }

  /**
   * Checks invariant I16: while there are no faults, the directory contains two snapshots and the
   * log since the older one, as the configuration says.
   */
  void requireBoundedDisk() {
    long snapshotBytes = world.config().snapshotBytes();
    long most = 2 * snapshotBytes + MOST_BYTES_TOO_LATE;
    SimulationFailure.require(
        !world.faults().areNone() || storage.growingBytes() <= most,
        "I16",
        "node %s uses %s bytes of its disk, more than the limit of %s with a snapshot every %s"
            + " bytes",
        id,
        storage.growingBytes(),
        most,
        snapshotBytes);
  }

  /**
   * Checks invariant I22: however far a node is behind, the decrees that it holds in memory are
   * bounded by the window.
   */
  void requireBoundedMemory(long heldBytes) {
    long most = MOST_WINDOWS_HELD * world.config().windowBytes();
    SimulationFailure.require(
        heldBytes <= most,
        "I22",
        "node %s holds %s bytes of decrees in memory, more than the limit of %s",
        id,
        heldBytes,
        most);
  }

  /** Makes the log unreadable until {@code untilNanos}. */
  void failReads(long untilNanos) {
    readsFailUntilNanos = Math.max(readsFailUntilNanos, untilNanos);
  }

  /** Returns whether the log can be read now. */
  boolean isReadable() {
    return world.timeline().nanos() >= readsFailUntilNanos;
  }

  /** Lets the process stop, because its restore is made to fail. */
  void expectFailure() {
    mayFail = true;
  }

  /** Makes the next write or sync of the disk fail. */
  void failDisk() {
    mayFail = true;
    storage.failNext();
  }

  /**
   * Corrupts a snapshot while the node is down. Only a minority of the nodes is ever affected, so
   * that the others can continue without them: data that is corrupt on all nodes is lost.
   */
  void rotSnapshot() {
    if (mayRot()) {
      crash(true);
      if (storage.rotSnapshot()) {
        world.coverage().mark("snapshot corrupted");
      }
      startAfter(random.tailed(20 * MILLIS, 500 * MILLIS));
    }
  }

  /** As {@link #rotSnapshot}, for the log. */
  void rotLog() {
    if (mayRot()) {
      crash(true);
      if (storage.rotLog()) {
        world.trace().add(id, "its log is corrupted");
        world.coverage().mark("log corrupted");
      }
      startAfter(random.tailed(20 * MILLIS, 500 * MILLIS));
    }
  }

  /**
   * Returns whether the data on this machine may be corrupted. If members change, that is one
   * machine only, so that it is in the minority of any set of members.
   */
  boolean mayRot() {
    int minority = (world.size() - 1) / 2;
    return id.value() <= (world.faults().has(Fault.MEMBERSHIP_CHANGE) ? 1 : minority)
        && minority > 0;
  }

  /** Pauses the process until {@code untilNanos}, while its clocks run. */
  void pause(long untilNanos) {
    pausedUntilNanos = Math.max(pausedUntilNanos, untilNanos);
  }

  /**
   * Makes everything that the process does take {@code factor} times as long, until {@code
   * untilNanos}.
   */
  void slow(long factor, long untilNanos) {
    slowness = factor;
    slowUntilNanos = untilNanos;
  }

  /** Ends all faults of this machine permanently, and starts its process. */
  void disableFaults() {
    isFaultFree = true;
    restores.disable();
    diskReplacement.mount();
    pausedUntilNanos = 0;
    slowUntilNanos = 0;
    readsFailUntilNanos = 0;
    storage.disableFaults();
    if (process != null) {
      process.resume();
    }
    endClose();
    start();
  }

  /** Returns whether the process has ended permanently. */
  boolean isRetired() {
    return isRetired;
  }

  /** Ends the process permanently. */
  void retire() {
    crash(true);
    isRetired = true;
  }
}
