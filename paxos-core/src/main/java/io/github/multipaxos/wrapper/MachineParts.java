package io.github.multipaxos.wrapper;

import io.github.multipaxos.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * All that a state machine of the library offers to its node, beyond {@link StateMachine}.
 *
 * @param answers the names of its results and events
 * @param results the result types that its requests declare
 * @param sampler gives its digest and its statistics
 * @param timer times its requests
 * @param tables null unless it has tables
 */
public record MachineParts(
    @Nullable AnswerSchema answers,
    @Nullable ResultTypes results,
    @Nullable Sampler sampler,
    CommandTimer timer,
    @Nullable Tables tables) {

  /** The parts of an application's own state machine. */
  public static final MachineParts NONE =
      new MachineParts(null, null, null, CommandTimer.NONE, null);

  /** The parts of a state machine of tables. */
  public record Tables(
      Calls.Maker calls,
      TimerTurn.Taker timers,
      Capacity.Gauge gauge,
      MigrationState migrations,
      DiskTables.Place place) {}

  /** A state machine that has parts. */
  public interface Owner {
    /** Returns the same parts at each call. Called by any thread. */
    MachineParts parts();
  }

  /** Returns the parts of a state machine. */
  public static MachineParts of(StateMachine<?, ?> machine) {
    return machine instanceof Owner owner ? owner.parts() : NONE;
  }

  /** Returns the parts of the state machine inside a wrapper. */
  public static MachineParts inside(StateMachine<?, ?> machine) {
    return Wrapper.of(machine).map(it -> of(it.wrapped())).orElse(NONE);
  }
}
