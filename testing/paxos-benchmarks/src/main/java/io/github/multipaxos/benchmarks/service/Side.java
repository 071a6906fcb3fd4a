package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The running processes of one implementation of the bank. Their {@code Site} ends them. */
interface Side {

  String name();

  /** Returns a line for the report that says what runs. */
  String settings();

  /** Returns the JVMs, each of which has {@link Loads}. */
  List<ReplicaProcess> processes();

  /** Returns the processes whose CPU time counts, which include those of the callers. */
  default List<Long> pids() throws FailedRunException {
    return processes().stream().map(ReplicaProcess::pid).toList();
  }

  /** Returns what this side measures. */
  List<Cell> cells();

  /** Returns the loads of its warm-up. */
  List<Cell> warmupCells();

  /** Returns the process in which the load of a cell runs. */
  ReplicaProcess caller(Cell cell) throws InterruptedException, FailedRunException;

  /** Measures a cell with another program than its {@link #caller}, if the side has chosen one. */
  default Optional<Turns.Result> runOutside(Cell cell, double settleSeconds, double seconds)
      throws InterruptedException, FailedRunException {
    return Optional.empty();
  }

  /** Returns how many transfers that program has committed. */
  default long transfersOutside() {
    return 0;
  }

  /** Returns how long a load must run before it also causes the work that this side defers. */
  Duration delay(Operation operation);

  /** Waits until the work that a load has left is done, so that it disturbs no other side. */
  void awaitRest(Operation operation) throws InterruptedException, FailedRunException;

  /** Returns the sums of each of the three copies. */
  List<Sums> sums() throws InterruptedException, FailedRunException;
}
