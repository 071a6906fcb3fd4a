package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.Codec;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.engine.Servers;
import io.github.multipaxos.testkit.simulation.engine.Workload;
import io.github.multipaxos.watch.Feed;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Everything that determines a run.
 *
 * @param <C> the command type
 * @param <R> the result type
 * @param application the replicated application
 * @param line the seed, the duration, and the numbers of nodes and clients
 * @param faults the faults, or null to draw them from the seed
 * @param observer observes the run
 * @param workload creates further clients, or is null
 */
record Plan<C, R>(
    Application<C, R> application,
    SeedLine line,
    @Nullable Faults faults,
    RunObserver<C, R> observer,
    @Nullable Function<Servers<StateMachine<C, R>, C, R>, Workload> workload) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * The replicated application, and what its clients do.
   *
   * @param machine creates a state machine, for each process of each node
   * @param codec encodes its commands
   * @param command draws a command that a client proposes
   * @param digest returns a value that is equal for equal states
   * @param reads what clients read
   * @param wakeUps its sources of deadlines
   * @param watched its feeds, once for each prefix that is watched
   * @param checkResult checks that the codec preserves a result
   * @param checkEvent does the same for an event
   */
  record Application<C, R>(
      Supplier<? extends StateMachine<C, R>> machine,
      Codec<C> codec,
      Function<RandomSource, C> command,
      Function<? super StateMachine<C, R>, Object> digest,
      ReadPlan<C, R> reads,
      List<WakeUp<C, R>> wakeUps,
      List<Watched<C, R>> watched,
      RoundTrip checkResult,
      RoundTrip checkEvent) {}

  /** A source of deadlines, and the command that the leader proposes when one is due. */
  record WakeUp<C, R>(ToLongFunction<StateMachine<C, R>> deadlineMillis, C command) {}

  /** A feed, and a prefix of its keys. */
  record Watched<C, R>(Function<StateMachine<C, R>, Feed<?>> feed, String prefix) {}

  /**
   * The reads of clients, which do not go through the log.
   *
   * @param command draws a command that changes nothing, and names what is read
   * @param peek answers such a command from a state machine
   */
  record ReadPlan<C, R>(
      Function<RandomSource, @Nullable C> command,
      BiFunction<? super StateMachine<C, R>, @Nullable C, @Nullable R> peek) {}

  long durationNanos() {
    return line.millis() * NANOS_PER_MILLI;
  }

  long thinkNanos() {
    return line.think() * NANOS_PER_MILLI;
  }

  Plan<C, R> with(SeedLine other) {
    return new Plan<>(application, other, faults, observer, workload);
  }
}
