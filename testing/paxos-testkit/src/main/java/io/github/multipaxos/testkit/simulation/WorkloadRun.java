package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.engine.Servers;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import io.github.multipaxos.testkit.simulation.engine.Workload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Connects a {@link Workload} to the nodes of a run.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class WorkloadRun<C, R> implements Servers<StateMachine<C, R>, C, R> {

  /** The number of the client that makes all proposals of a workload. */
  private static final int CLIENT = -2;

  private static final long FINISH_NANOS = 120_000_000_000L;
  private static final long POLL_NANOS = 100_000_000;

  private final World<C, R> world;
  private final Clients<C, R> clients;
  private List<SimulatedNode<C, R>> reachable;

  WorkloadRun(World<C, R> world, Clients<C, R> clients) {
    this.world = world;
    this.clients = clients;
    this.reachable = world.nodes();
  }

  /** Checks invariant I32: the workload finishes on the healthy nodes. */
  void finish(Workload workload, List<SimulatedNode<C, R>> healthy, LivenessPhase.Runner runner) {
    reachable = healthy;
    workload.finish();
    long end = world.timeline().nanos() + FINISH_NANOS;
    for (var left = workload.unfinished(); left.isPresent(); left = workload.unfinished()) {
      require(world.timeline().nanos() < end, "I32", "in a healthy cluster, %s", left.get());
      runner.run(POLL_NANOS);
    }
    workload.stop();
  }

  @Override
  public Timeline timeline() {
    return world.timeline();
  }

  @Override
  public List<Server<StateMachine<C, R>, C, R>> running() {
    return reachable.stream()
        .filter(node -> !node.isWitness())
        .flatMap(node -> node.process().stream())
        .filter(process -> !process.node().awaitsRestore()) // its start has not returned
        .<Server<StateMachine<C, R>, C, R>>map(process -> new Running<>(process, clients))
        .toList();
  }

  @Override
  public StateMachine<C, R> reference() {
    return world.reference().machine();
  }

  @Override
  public long referenceSlot() {
    return world.reference().throughSlot();
  }

  @Override
  public void stepWallClocks(long millis) {
    world.machines().stepWallClocks(millis);
  }

  @Override
  public void mark(String what) {
    world.coverage().mark(what);
  }

  @Override
  public void fail(String invariant, String sentence) {
    world.fail(new SimulationFailure(invariant, sentence));
  }

  private record Running<C, R>(SimulatedProcess<C, R> process, Clients<C, R> clients)
      implements Server<StateMachine<C, R>, C, R> {

    @Override
    public StateMachine<C, R> machine() {
      return process.stateMachine().machine();
    }

    @Override
    public CompletableFuture<R> propose(C command, Duration timeout) {
      return clients
          .submit(CLIENT, process, command, timeout, isOk -> {})
          .thenApply(PlacedResult::result);
    }

    @Override
    public <T> CompletableFuture<T> read(
        Consistency level, Function<Moment, T> query, Duration timeout) {
      CompletableFuture<T> answer = process.node().read(level, query, timeout, false);
      process.planApply();
      process.wake();
      return answer;
    }

    @Override
    public void execute(Runnable task) {
      process.after(0, task);
    }
  }
}
