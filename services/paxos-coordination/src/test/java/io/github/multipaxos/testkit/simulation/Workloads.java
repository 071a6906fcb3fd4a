package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.engine.Servers;
import io.github.multipaxos.testkit.simulation.engine.Workload;
import java.util.function.Function;

/** Reaches the one method of the simulator that the testkit does not offer to applications. */
public final class Workloads {

  private Workloads() {}

  /** Returns the simulation with further clients, which are created anew for each run. */
  public static <M extends StateMachine<C, R>, C, R> Simulation<M, C, R> add(
      Simulation<M, C, R> simulation, Function<Servers<M, C, R>, Workload> workload) {
    return simulation.workload(workload);
  }
}
