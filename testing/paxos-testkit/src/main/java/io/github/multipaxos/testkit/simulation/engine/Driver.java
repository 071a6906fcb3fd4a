package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.node.host.Tenancy;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs {@link PaxosNode}s on the calling thread and in virtual time, so that the same calls always
 * lead to the same run. Nothing happens, and no time passes, unless the caller waits: with a method
 * of this class, with {@code join} or {@code get} of a node's future, or by closing a node.
 *
 * <p>The nodes may use the driver's {@linkplain #newLog logs} and {@linkplain #network network},
 * which take no time unless {@link #delays} are set, or any others that work on its {@link
 * Timeline}.
 *
 * <p>A task may wait too; the node that it belongs to is blocked meanwhile. Other threads may only
 * use the nodes, {@link #execute} and {@link #after}.
 */
public final class Driver implements Executor, TimeSource {

  /** The time that the wall clocks show at the beginning. */
  public static final long BEGIN_MILLIS = 1_700_000_000_000L;

  static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final long MILLIS = 1_000_000;
  private static final long MAX_WORK_AT_ONE_TIME = 5_000_000;
  private static final int ROUNDS_FOR_THREADS = 10_000;

  private record Syncer(MemoryLog log, BooleanSupplier next) {}

  private final Timeline timeline;
  private final MemoryNetwork network = MemoryNetwork.stepped();
  private final Delays delays = new Delays();
  private final List<Syncer> syncers = new ArrayList<>();
  private final List<DrivenNode> nodes = new ArrayList<>();
  private final TaskThreads taskThreads = new TaskThreads();
  private final Queue<Runnable> fromOtherThreads = new ConcurrentLinkedQueue<>();
  private volatile Thread owner = Thread.currentThread();
  private Levels levels = Levels.OWN;
  private long wallShiftMillis;

  /** Creates a driver at time 0. */
  public Driver() {
    this(new Timeline());
  }

  /** Creates a driver that also runs the other tasks of a timeline. */
  public Driver(Timeline timeline) {
    this.timeline = timeline;
  }

  public Timeline timeline() {
    return timeline;
  }

  /** Returns a network whose messages this driver delivers. */
  public MemoryNetwork network() {
    return network;
  }

  /** Returns a log that this driver syncs, unless the disk's syncs are stalled. */
  public MemoryLog newLog(MemoryDisk disk) {
    MemoryLog log = MemoryLog.stepped(disk);
    syncers.add(new Syncer(log, log::syncNext));
    return log;
  }

  /** Returns a log whose syncs take as long as the {@link #delays} of a node say. */
  public MemoryLog newLog(int id, MemoryDisk disk) {
    MemoryLog log = MemoryLog.stepped(disk);
    syncers.add(new Syncer(log, new TimedLog(this, id, log)::syncNext));
    return log;
  }

  /** Syncs the log of an ended process no more, so that a run with many restarts stays quick. */
  public void forget(MemoryLog log) {
    execute(() -> syncers.removeIf(it -> it.log.equals(log)));
  }

  /** Returns a transport on the {@link #network} that obeys the {@link #delays}. */
  public Transport newTransport() {
    return new DelayedTransport(this, network.newTransport());
  }

  /** Returns the delays of links and syncs, which the caller may change at any time. */
  public Delays delays() {
    return delays;
  }

  /** Makes a builder start its node on this driver, and returns the process of that node. */
  public DrivenNode place(PaxosNode.Builder<?, ?> builder) {
    owner = Thread.currentThread();
    DrivenNode process = new DrivenNode(this);
    process.serveAt(levels);
    NodeBuilder.of(builder).launchWith(process::launch);
    return process;
  }

  /** Lets the nodes that are placed from now on stand in for another release. */
  public void serveAt(Levels others) {
    levels = others;
  }

  /**
   * Places a builder whose node is a group of a host.
   *
   * @param stopHost stops all groups of that host for a reason (rule N13)
   */
  public DrivenNode place(
      PaxosNode.Builder<?, ?> builder,
      String group,
      Guest<PaxosNode<?, ?>> guest,
      Consumer<Stop> stopHost) {
    NodeBuilder.of(builder).placeIn(Tenancy.simulated(group, guest, stopHost));
    return place(builder);
  }

  void onStarted(DrivenNode process) {
    nodes.removeIf(it -> !it.isRunning());
    nodes.add(process);
  }

  boolean isRunning(NodeId id) {
    return nodes.stream().anyMatch(it -> it.isRunning() && it.id().equals(id));
  }

  Executor taskThreads() {
    return taskThreads;
  }

  // Time

  @Override
  public long nanos() {
    return timeline.nanos();
  }

  @Override
  public long wallMillis() {
    return BEGIN_MILLIS + wallShiftMillis + nanos() / MILLIS;
  }

  /** Sets all wall clocks forward or back. */
  public void shiftWallClocks(Duration by) {
    wallShiftMillis += by.toMillis();
  }

  /** Runs a task after those that are due now. */
  @Override
  public void execute(Runnable task) {
    after(0, task);
  }

  /** Runs a task when so much virtual time has passed. */
  public void after(Duration delay, Runnable task) {
    after(delay.toNanos(), task);
  }

  void after(long nanos, Runnable task) {
    if (isOnItsThread()) {
      timeline.after(nanos, task);
    } else {
      fromOtherThreads.add(() -> timeline.after(nanos, task));
    }
  }

  boolean isOnItsThread() {
    return Thread.currentThread().equals(owner);
  }

  // Waiting

  /** Does all the work that is due now. No time passes. */
  public void settle() {
    advance(Duration.ZERO);
  }

  /** Lets time pass, and settles. */
  public void advance(Duration duration) {
    runUntil(() -> false, duration);
  }

  /** Runs until a future is done, settles, and returns what {@code join} does. */
  public <T> T await(CompletableFuture<T> future) {
    await("a future", future::isDone);
    settle();
    return future.join();
  }

  /** Runs until a condition holds; see {@link #await(String, BooleanSupplier)}. */
  public void await(BooleanSupplier isOver) {
    await("a condition", isOver);
  }

  /**
   * Runs until a condition holds, and does not settle.
   *
   * @throws AssertionError if it does not hold within ten virtual minutes
   */
  public void await(String what, BooleanSupplier isOver) {
    boolean hasHeld = runUntil(isOver, PATIENCE);
    // A leader task may sleep, or wait for something else that takes real time.
    for (int i = 0; !hasHeld && taskThreads.isAnyAlive() && i < ROUNDS_FOR_THREADS; i++) {
      LockSupport.parkNanos(MILLIS);
      hasHeld = runUntil(isOver, Duration.ofMillis(1));
    }
    if (!hasHeld) {
      throw new AssertionError("waited in vain for " + what + "; the nodes are " + nodes);
    }
  }

  /**
   * Runs until a condition holds, which is checked after each piece of work, and returns false if
   * the limit comes first.
   */
  public boolean runUntil(BooleanSupplier isOver, Duration limit) {
    owner = Thread.currentThread();
    long end = nanos() + limit.toNanos();
    long workAtThisTime = 0;
    for (taskThreads.awaitRest(); !isOver.getAsBoolean(); taskThreads.awaitRest()) {
      if (doDueWork()) {
        if (++workAtThisTime > MAX_WORK_AT_ONE_TIME) {
          throw new AssertionError("the work never ends, so no time passes; pace the clients");
        }
      } else if (timeline.runNext(end)) {
        workAtThisTime = 0;
      } else {
        return isOver.getAsBoolean();
      }
    }
    return true;
  }

  private boolean doDueWork() {
    while (!fromOtherThreads.isEmpty()) {
      fromOtherThreads.remove().run();
    }
    if (timeline.runNext(nanos())) {
      return true;
    }
    if (syncLogs() || network.deliverAll() > 0) {
      // Neither a failure nor a sync for which the applier waits wakes a node.
      nodes.forEach(DrivenNode::wakeIfBehind);
      return true;
    }
    return false;
  }

  private boolean syncLogs() {
    boolean hasSynced = false;
    for (int i = 0; i < syncers.size(); i++) {
      while (syncers.get(i).next.getAsBoolean()) {
        hasSynced = true;
      }
    }
    return hasSynced;
  }

  /**
   * Makes a running node lead, and settles. Time passes only if that node knows no running leader
   * that can hand over to it.
   */
  public void elect(int id) {
    DrivenNode target =
        nodes.stream()
            .filter(it -> it.isRunning() && it.id().value() == id)
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("node " + id + " is not running"));
    long end = nanos() + PATIENCE.toNanos();
    for (settle(); target.leaderToken() == 0; settle()) {
      if (nanos() > end) {
        throw new AssertionError("node " + id + " is not elected; the nodes are " + nodes);
      }
      await("a leader of node " + id, () -> leaderOf(target).isPresent());
      DrivenNode leader = leaderOf(target).orElseThrow();
      if (!leader.equals(target)) {
        CompletableFuture<Void> transfer = leader.stepped().transferLeadership(NodeId.of(id));
        await("a transfer to node " + id, transfer::isDone);
        if (transfer.isCompletedExceptionally()) {
          advance(Duration.ofNanos(leader.stepped().nanosUntilNextTick()));
        }
      }
    }
  }

  private Optional<DrivenNode> leaderOf(DrivenNode follower) {
    return nodes.stream().filter(it -> it.leaderToken() != 0 && follower.follows(it)).findFirst();
  }
}
