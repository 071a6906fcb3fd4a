package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The cluster of a run, as a {@link Workload} sees it.
 *
 * @param <M> the state machine
 * @param <C> the command type
 * @param <R> the result type
 */
public interface Servers<M, C, R> {

  /**
   * One process of a node with a state machine; equal only to the same process. As an executor it
   * runs tasks in that process: not while it is paused, and not after its end.
   *
   * @param <M> the state machine
   * @param <C> the command type
   * @param <R> the result type
   */
  interface Server<M, C, R> extends Executor {

    /** Returns the state machine, for its feeds and for queries. */
    M machine();

    /** Proposes a command, which the simulator checks like those of its own clients. */
    CompletableFuture<R> propose(C command, Duration timeout);

    /** Runs a query, as {@code PaxosNode} does. */
    <T> CompletableFuture<T> read(Consistency level, Function<Moment, T> query, Duration timeout);
  }

  /** Returns the true time and its tasks. */
  Timeline timeline();

  /** Returns the processes that run; after {@link Workload#finish}, only the healthy ones. */
  List<Server<M, C, R>> running();

  /** Returns the replica that has applied everything that is chosen. It must not be changed. */
  M reference();

  /** Returns the last slot of {@link #reference}, which need not hold a command. */
  long referenceSlot();

  /** Moves the wall clocks of all machines, also of those that are added later. */
  void stepWallClocks(long millis);

  /** Counts an event in the coverage of the run. */
  void mark(String what);

  /** Fails the run after the present task. Unlike an exception, this cannot be swallowed. */
  void fail(String invariant, String sentence);
}
