package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.host.SteppedNode;
import io.github.multipaxos.node.host.Tenancy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One process of a node on a {@link Driver}, from its start to its end. Does what the node's
 * threads would, and injects the faults of a process.
 */
public final class DrivenNode {

  private final Driver driver;
  private Levels levels = Levels.OWN;
  private final TaskQueue background = new TaskQueue(this::work);
  private TaskQueue snapshots = background;
  private final TaskQueue listeners = new TaskQueue(Runnable::run); // they may wait for the node
  private final AtomicBoolean isAwake = new AtomicBoolean();
  private final List<Runnable> postponed = new ArrayList<>();
  private @Nullable SteppedNode<?, ?> node;
  private @Nullable NodeSettings<?, ?> settings;
  private StepObserver observer = (core, events, effects) -> {};
  private Consumer<String> onFailure = why -> {};
  private LongSupplier stepNanos = () -> 0;
  private BooleanSupplier isHalted = () -> false;
  private Runnable onHalt = () -> {};
  private Predicate<Throwable> isThrown = any -> true;
  private boolean holdsStateMachine;
  private boolean defersRestore;
  private boolean isPaused;
  private boolean isThrottled;
  private int throttles; // counts the changes, so that the timers of an earlier throttle do nothing
  private boolean isWorking;
  private boolean appliesApart;
  private long spentNanos; // by the state machine in the current call
  private long busyUntilNanos = Long.MIN_VALUE;

  DrivenNode(Driver driver) {
    this.driver = driver;
  }

  <C, R> SteppedNode<C, R> launch(NodeSettings<C, R> given, @Nullable Tenancy<?> tenancy)
      throws IOException {
    Threads threads = new Threads();
    SteppedNode<C, R> started =
        SteppedNode.start(
            given.on(threads).at(levels),
            tenancy,
            threads,
            (core, events, effects) -> observer.onStep(core, events, effects));
    settings = given;
    node = started;
    driver.onStarted(this);
    catchUp();
    wake();
    planTick();
    return started;
  }

  /** Lets the node stand in for an earlier release. Called before it starts. */
  public void serveAt(Levels others) {
    levels = others;
  }

  // What there is to see

  /** Returns the node, for what {@code PaxosNode} does not show. */
  public SteppedNode<?, ?> stepped() {
    return Objects.requireNonNull(node, "the node has not started");
  }

  /** Returns whether the node has started, and has neither shut down nor crashed. */
  public boolean isRunning() {
    return node != null && !node.hasEnded();
  }

  /** Returns the token that a leader task would have now; 0 if none would run. */
  public long leaderToken() {
    return isRunning() && !isPaused ? stepped().leaderToken() : 0;
  }

  NodeId id() {
    return stepped().identity().node();
  }

  boolean follows(DrivenNode other) {
    return stepped().identity().cluster().equals(other.stepped().identity().cluster())
        && stepped().groupName().equals(other.stepped().groupName())
        && stepped().status().leader().equals(Optional.of(other.id()));
  }

  /** Adds an observer of the steps of the protocol. */
  public void observe(StepObserver next) {
    observer = observer.andThen(next);
  }

  /** Sets who learns why the node has failed, before it shuts down. It may {@link #crash} it. */
  public void onFailure(Consumer<String> listener) {
    onFailure = listener;
  }

  /** Lets an unexpected exception only stop the node, as in production, and not fail the test. */
  public void stopOnErrors() {
    stopOn(Throwable.class);
  }

  /** Does the same for one type of exception. */
  public void stopOn(Class<? extends Throwable> type) {
    isThrown = thrown -> !type.isInstance(thrown);
  }

  /** Sets how long it takes until the node reacts, and how long each background task takes. */
  public void costs(LongSupplier stepNanos, LongSupplier backgroundNanos) {
    this.stepNanos = stepNanos;
    background.nanos = backgroundNanos;
  }

  /** Gives each task on the snapshots a time of its own, which holds up no other. Call it first. */
  public void snapshotsCost(LongSupplier nanos) {
    snapshots = new TaskQueue(this::work);
    snapshots.nanos = nanos;
  }

  /**
   * Gives work a cost: called by a command or a query that takes this long. The node's apply thread
   * is busy for that time, while its protocol goes on.
   */
  public void spend(long nanos) {
    appliesApart = true;
    spentNanos += nanos;
  }

  // Faults

  /** Ends the process abruptly. Its futures fail, and neither log nor transport is closed. */
  public void crash() {
    if (isRunning()) {
      stepped().beginClose(); // so that later operations fail too
      stepped().crash("the process is gone");
    }
  }

  /** Crashes the process and closes its transport, as the operating system would. */
  public void kill() {
    crash();
    if (settings != null) {
      settings.transport().close();
    }
  }

  /** Does no more work once a condition holds, and then calls {@code onHalt} instead. */
  public void haltIf(BooleanSupplier isHalted, Runnable onHalt) {
    this.isHalted = isHalted;
    this.onHalt = onHalt;
  }

  /** Fails the node because another group of its host has (rule N13). */
  public void failWithHost(Stop why) {
    if (isRunning()) {
      stepped().failWithHost(why);
      wake();
    }
  }

  /** Stops all work of the node until {@link #resume}. Its clocks go on, and messages queue up. */
  public void pause() {
    isPaused = true;
  }

  public void resume() {
    isPaused = false;
    catchUp();
  }

  /**
   * Stops all work of the node for the first part of each period, from now on, as a CPU quota does.
   * A part of zero ends that.
   */
  public void throttle(Duration stopped, Duration period) {
    if (stopped.isNegative() || stopped.compareTo(period) >= 0) {
      throw new IllegalArgumentException("cannot stop for " + stopped + " of each " + period);
    }
    throttles++;
    if (stopped.isZero()) {
      isThrottled = false;
      catchUp();
    } else {
      alternate(throttles, true, stopped, period.minus(stopped));
    }
  }

  private void alternate(int throttle, boolean stops, Duration time, Duration nextTime) {
    if (throttle == throttles && isRunning()) {
      isThrottled = stops;
      catchUp();
      driver.after(time, () -> alternate(throttle, !stops, nextTime, time));
    }
  }

  /** Stops or resumes the state machine, which neither applies nor restores meanwhile. */
  public void holdStateMachine(boolean isHeld) {
    holdsStateMachine = isHeld;
    wake();
  }

  /** Lets the start return before the snapshot is restored. Called before the start. */
  void deferRestore() {
    defersRestore = true;
  }

  // Its work

  private void after(long nanos, Runnable task) {
    driver.after(nanos, () -> take(task));
  }

  private void take(Runnable task) {
    if (node == null || isPaused || isThrottled || isWorking) {
      postponed.add(task);
      return;
    }
    if (mayWork()) {
      task.run();
    }
    if (mayWork() && stepped().mustShutDown()) {
      stepped().failure().ifPresent(onFailure);
      if (isRunning()) {
        guarded(stepped()::shutDown);
      }
    }
    if (isRunning() && isHalted.getAsBoolean()) {
      onHalt.run();
    }
  }

  private boolean mayWork() {
    return isRunning() && !isHalted.getAsBoolean();
  }

  private void catchUp() {
    postponed.forEach(task -> after(0, task));
    postponed.clear();
  }

  private void work(Runnable task) {
    isWorking = true;
    try {
      guarded(() -> stepped().run(task));
    } finally {
      isWorking = false;
      catchUp();
    }
  }

  private void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      if (isThrown.test(e)) {
        wake(); // to shut down
        throw e;
      }
    }
  }

  private void planTick() {
    after(
        stepped().nanosUntilNextTick(),
        () -> {
          planTick();
          work(
              () -> {
                iterate(true);
                stepped().failOverdue();
                stepped().verifyFiles();
              });
        });
  }

  private void wake() {
    if (isAwake.compareAndSet(false, true)) {
      after(
          stepNanos.getAsLong(),
          () -> {
            isAwake.set(false);
            work(() -> iterate(false));
          });
    }
  }

  void wakeIfBehind() {
    if (isRunning() && (stepped().mustShutDown() || !stepped().isUpToDate())) {
      wake();
    }
  }

  private void iterate(boolean isTick) {
    SteppedNode<?, ?> running = stepped();
    paySpent(); // The cost of a restore must not advance the clock of the protocol.
    if (!running.mustShutDown() && (isTick || running.hasEvents())) {
      running.runOnce();
    }
    paySpent();
    while (!holdsStateMachine && driver.nanos() >= busyUntilNanos && mayWork() && running.apply()) {
      paySpent(); // each call applies a part
    }
    if (running.mustShutDown() || !mayWork()) {
      return;
    }
    running.answerIfReady();
    if (running.hasEvents()) {
      wake();
    } else if (running.isAnnouncementHeld()) {
      running.announce();
    }
  }

  private void paySpent() {
    if (spentNanos > 0) {
      busyUntilNanos = driver.nanos() + spentNanos;
      driver.after(spentNanos, this::wake);
      spentNanos = 0;
    }
  }

  @Override
  public String toString() {
    return node == null ? "not started" : node.status().toString();
  }

  /** Runs tasks in the order of submission. */
  private final class TaskQueue implements Executor {
    private final Executor runner;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isPlanned = new AtomicBoolean();
    private LongSupplier nanos = () -> 0;

    TaskQueue(Executor runner) {
      this.runner = runner;
    }

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
      plan();
    }

    private void plan() {
      if (!tasks.isEmpty() && isPlanned.compareAndSet(false, true)) {
        after(
            nanos.getAsLong(),
            () -> {
              isPlanned.set(false);
              runNext();
            });
      }
    }

    boolean runNext() {
      Runnable next = tasks.poll();
      if (next != null) {
        plan();
        runner.execute(next);
      }
      return next != null;
    }
  }

  /** What the node has instead of its threads and clocks. */
  private final class Threads implements SteppedNode.Driver, TimeSource {

    @Override
    public long nanos() {
      return driver.nanos() + spentNanos;
    }

    @Override
    public long wallMillis() {
      return driver.wallMillis();
    }

    @Override
    public void stepReady() {
      wake();
    }

    @Override
    public void applyReady() {
      wake();
    }

    @Override
    public Executor background(Lane lane) {
      return lane == Lane.SNAPSHOTS ? snapshots : background;
    }

    @Override
    public boolean defersRestore() {
      return defersRestore;
    }

    @Override
    public boolean appliesInline() {
      return !holdsStateMachine && !appliesApart;
    }

    @Override
    public void onUnexpected(Throwable thrown) {
      if (isThrown.test(thrown)) {
        throw new IllegalStateException("node " + id() + " has failed unexpectedly", thrown);
      }
    }

    @Override
    public Executor listeners() {
      return listeners;
    }

    @Override
    public Executor taskThreads() {
      // A result comes before its cost is paid, so a step that follows it has to wait for that.
      return new DrivenTasks(
          driver.taskThreads(), (nanos, step) -> after(spentNanos + nanos, step));
    }

    @Override
    public void drain() {
      while (background.runNext() || snapshots.runNext() || listeners.runNext()) {
        // A task may queue another.
      }
    }

    @Override
    public void runUntil(BooleanSupplier isOver, Duration limit) {
      if (driver.isOnItsThread()) {
        driver.runUntil(isOver, limit);
        return;
      }
      long began = System.nanoTime();
      while (!isOver.getAsBoolean() && System.nanoTime() - began < limit.toNanos()) {
        LockSupport.parkNanos(1_000_000);
      }
    }

    @Override
    public void await(BooleanSupplier isOver) {
      if (driver.isOnItsThread()) {
        driver.await("node " + id(), isOver);
        driver.settle();
      }
    }
  }
}
