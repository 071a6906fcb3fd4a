package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.testkit.simulation.engine.Timeline;
import io.github.multipaxos.testkit.simulation.engine.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes one run: a phase with faults, a phase in which the cluster must recover, an audit of the
 * disks, and a check of the snapshots.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class Run<C, R> implements LivenessPhase.Runner {

  private final Plan<C, R> plan;
  private final World<C, R> world;
  private final RunLog log = new RunLog();
  private Phase phase = Phase.FAULTS;
  private @Nullable OtherCluster<C, R> otherCluster;

  /** The phases of a run. */
  enum Phase {
    FAULTS,
    LIVENESS,
    AUDIT,
    OTHER_CLUSTER,
    SNAPSHOTS
  }

  Run(Plan<C, R> plan) {
    this.plan = plan;
    this.world = new World<>(plan, new Timeline());
  }

  /**
   * Executes the run.
   *
   * @throws SimulationFailure if an invariant is violated
   */
  Report run() {
    try {
      return log.during(this::runPhases);
    } catch (SimulationFailure e) {
      requireNoFailure(); // the first failure, which may have caused this one
      throw e;
    } catch (RuntimeException | AssertionError e) {
      requireNoFailure();
      throw new SimulationFailure("U1", "the application's code throws " + e, e);
    }
  }

  private Report runPhases() {
    RandomSource random = world.random();
    MembershipChanger<C, R> members =
        new MembershipChanger<>(world, world.machines().membersRandom().fork());
    FaultInjector<C, R> faultInjector = new FaultInjector<>(world, random.fork(), members);
    Clients<C, R> clients = new Clients<>(world, random.fork());
    LivenessPhase<C, R> livenessPhase = new LivenessPhase<>(world, clients, members, random.fork());
    Optional<OtherCluster<C, R>> other = OtherCluster.of(world, random.fork());
    otherCluster = other.orElse(null);
    world.nodes().forEach(SimulatedNode::start);
    faultInjector.start();
    clients.start();
    WorkloadRun<C, R> servers = new WorkloadRun<>(world, clients);
    Optional<Workload> workload = Optional.ofNullable(plan.workload()).map(it -> it.apply(servers));
    workload.ifPresent(it -> world.reference().afterEachCommand(it::onApplied));
    workload.ifPresent(Workload::start);
    other.ifPresent(OtherCluster::start);
    new RecoveryCheck(world).runWithChecks(this, plan.durationNanos());
    faultInjector.stop();
    clients.stop();
    other.ifPresent(OtherCluster::stop);
    phase = Phase.LIVENESS;
    livenessPhase.run(this, healthy -> workload.ifPresent(it -> servers.finish(it, healthy, this)));
    phase = Phase.AUDIT;
    new Audit(world).run();
    phase = Phase.OTHER_CLUSTER;
    other.ifPresent(cluster -> cluster.requireUnharmed(this));
    phase = Phase.SNAPSHOTS;
    new SnapshotCheck<>(plan.application(), world.reference()).run();
    return report();
  }

  private void requireNoFailure() {
    world.requireNoFailure();
    if (otherCluster != null) {
      otherCluster.requireNoFailure();
    }
  }

  @Override
  public void run(long nanos) {
    long end = world.timeline().nanos() + nanos;
    while (world.timeline().runNext(end)) {
      requireNoFailure();
    }
  }

  @Override
  public void until(long nanos, BooleanSupplier holds, Supplier<String> otherwise) {
    long end = world.timeline().nanos() + nanos;
    long nextCheckNanos = 0;
    while (world.timeline().runNext(end)) {
      requireNoFailure();
      if (world.timeline().nanos() >= nextCheckNanos) {
        if (holds.getAsBoolean()) {
          return;
        }
        nextCheckNanos = world.timeline().nanos() + 1_000_000;
      }
    }
    if (!holds.getAsBoolean()) {
      throw new SimulationFailure("I17", otherwise.get());
    }
  }

  /** Returns the statistics up to now. */
  Report report() {
    OperationTracker operations = world.operations();
    return new Report(
        plan.line().seed(),
        world.size(),
        world.faults().toString(),
        Duration.ofMillis(plan.line().millis()),
        Duration.ofNanos(world.timeline().nanos()),
        world.timeline().done(),
        world.global().chosenThrough(),
        operations.requested(),
        operations.answered(),
        operations.rejected(),
        operations.unknown(),
        world.trace().hash(),
        world.coverage());
  }

  /** Returns the last applied commands, at most {@code most}, as text. */
  List<String> commands(int most) {
    return world.reference().tail(most);
  }

  Phase phase() {
    return phase;
  }

  /** Returns the last warnings and errors of the nodes. */
  String logged() {
    return log.text();
  }

  RunTrace trace() {
    return world.trace();
  }

  Duration now() {
    return Duration.ofNanos(world.timeline().nanos());
  }
}
