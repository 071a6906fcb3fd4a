package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.node.base.Attachments;
import java.util.List;

/**
 * Gives the nodes the application's wake-ups, and checks that they meet its deadlines.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class WakeUpCheck<C, R> {

  /** The number of the client that stands for all wake-ups. */
  private static final int CLIENT = -1;

  /** How far ahead, by the replicated clock, deadlines are awaited. */
  private static final long AWAITED_MILLIS = 20_000;

  private static final long MILLIS = 1_000_000;
  private static final long POLL_NANOS = 20 * MILLIS;

  /** Bounds the wait for a state machine whose deadlines do not advance with the clock. */
  private static final int MOST_DEADLINES = 100;

  private final World<C, R> world;
  private boolean isOver;

  WakeUpCheck(World<C, R> world) {
    this.world = world;
  }

  /** Returns the wake-ups for the state machine of a process. */
  List<Attachments.WakeUp<NumberedCommand<C>>> of(StateMachine<C, R> machine) {
    return world.plan().application().wakeUps().stream()
        .map(
            it ->
                new Attachments.WakeUp<>(
                    () -> isOver ? Timers.NONE : it.deadlineMillis().applyAsLong(machine),
                    () -> numbered(it.command())))
        .toList();
  }

  /** Only the node learns the outcome of this operation. */
  private NumberedCommand<C> numbered(C command) {
    OperationTracker.TrackedOperation operation = world.operations().begin();
    world.reference().onProposed(operation.number(), command);
    world.operations().onUnknown(operation);
    world.observer().onRequest(operation.number(), CLIENT, command, world.timeline().nanos());
    world.observer().onUnknown(operation.number(), world.timeline().nanos());
    world.coverage().mark("wake-up");
    return new NumberedCommand<>(operation.number(), command);
  }

  /**
   * Checks invariant I29 while no client proposes. Then ends the wake-ups, because replicas can be
   * compared only when the log stops growing.
   *
   * @param lateNanos how long a healthy cluster may take for a command
   */
  void finish(LivenessPhase.Runner runner, long lateNanos) {
    long lastMillis = world.reference().timeMillis() + AWAITED_MILLIS;
    for (Plan.WakeUp<C, R> wakeUp : world.plan().application().wakeUps()) {
      for (int met = 0; met < MOST_DEADLINES && deadline(wakeUp) <= lastMillis; met++) {
        await(wakeUp, runner, lateNanos);
      }
    }
    isOver = true;
  }

  private void await(Plan.WakeUp<C, R> wakeUp, LivenessPhase.Runner runner, long lateNanos) {
    long due = deadline(wakeUp);
    long nowMillis = world.reference().timeMillis();
    long leftMillis = Math.max(due, nowMillis) - nowMillis;
    double slowest = 0.98 * (1 - LeaseTimes.drift(world.faults()));
    long end = world.timeline().nanos() + (long) (leftMillis * MILLIS / slowest) + lateNanos;
    while (deadline(wakeUp) == due) {
      require(
          world.timeline().nanos() < end,
          "I29",
          "the deadline %s stays overdue in a healthy cluster whose replicated clock shows %s; when"
              + " it is due, applying %s must move or remove it",
          due,
          world.reference().timeMillis(),
          wakeUp.command());
      runner.run(POLL_NANOS);
    }
    world.coverage().mark("deadline met on an idle cluster");
  }

  private long deadline(Plan.WakeUp<C, R> wakeUp) {
    return wakeUp.deadlineMillis().applyAsLong(world.reference().machine());
  }
}
