package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.SimulatedWorld.SECONDS;

import io.github.multipaxos.Moment;
import io.github.multipaxos.coordination.proto.LockState;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Starts the applications of a run, injects their faults, and knows how they must end (invariant
 * I32).
 */
final class SimulatedClients implements Workload {

  private static final long STEP_MILLIS = 3_600_000;

  /** Longer than any ttl. */
  private static final long BETWEEN_STEPS_NANOS = 7 * SECONDS;

  private final SimulatedWorld world;
  private final RandomSource random;
  private final List<SimulatedApplication> living = new ArrayList<>();
  private final Fate fate;
  private int started;

  /** What happens to the cluster late in a run. */
  enum Fate {
    STAYS,
    REBUILT,
    RESTORED;

    static Fate of(long seed) {
      return List.of(REBUILT, STAYS, STAYS, RESTORED, STAYS).get(Math.floorMod(seed, 5));
    }
  }

  SimulatedClients(SimulatedWorld world, RandomSource random, Fate fate) {
    this.fate = fate;
    this.world = world;
    this.random = random;
  }

  @Override
  public void start() {
    for (long left = random.between(2, 5); left > 0; left--) {
      startOne();
    }
    planFault(random.pick(List.of(1, 2, 8)) * SECONDS);
    if (world.clocks == SimulatedClocks.STEPS) {
      planStep();
    } else if (world.clocks == SimulatedClocks.FAULTY && random.chance(0.5)) {
      stepOften();
    }
    if (fate != Fate.STAYS) {
      world.after(random.between(10 * SECONDS, 25 * SECONDS), this::planReplacement);
    }
  }

  private void planReplacement() {
    boolean isRebuilt = fate == Fate.REBUILT;
    Successor.Backup backup =
        isRebuilt
            ? new Successor.Backup(CoordinationSimulation.newMachine(), new Moment(0, 0))
            : new Successor.Backup(world.servers.reference(), world.applied());
    // A cluster at a low level never draws an id.
    long withoutIdNanos = random.pick(List.of(0L, 1L, 1L, 3L, 1_000_000L)) * SECONDS;
    world.after(
        random.between(0, 10 * SECONDS),
        () -> {
          world.mark(isRebuilt ? "cluster rebuilt" : "cluster restored");
          world.replace(isRebuilt ? SimulatedWorld.FIRST_NAME : "restored", backup, withoutIdNanos);
        });
  }

  private void stepOften() {
    if (!world.isCalm()) {
      world.servers.stepWallClocks(random.between(1, 1000));
      world.after(random.tailed(0, SECONDS), this::stepOften);
    }
  }

  private void startOne() {
    SimulatedApplication application = new SimulatedApplication(world, ++started, random.fork());
    living.add(application);
    application.start();
  }

  private void planFault(long meanNanos) {
    world.after(
        random.tailed(0, meanNanos),
        () -> {
          if (!world.isCalm()) {
            random.pick(living).suffer();
            if (living.removeIf(it -> it.process().isDead())) {
              startOne();
            }
            planFault(meanNanos);
          }
        });
  }

  private void planStep() {
    world.after(
        random.tailed(BETWEEN_STEPS_NANOS, 2 * SECONDS),
        () -> {
          if (!world.isCalm()) {
            world.servers.stepWallClocks(STEP_MILLIS);
          }
        });
  }

  @Override
  public void onApplied(Moment at) {
    if (world.isReplaced()) {
      return;
    }
    // Counted from when the replicated clock takes the step, which an outage puts off.
    if (world.clocks == SimulatedClocks.STEPS
        && world.applied().slot() > 0
        && at.timeMillis() - world.applied().timeMillis() > STEP_MILLIS / 2) {
      world.mark("replicated clock stepped");
      planStep();
    }
    world.onApplied(at);
  }

  @Override
  public void finish() {
    world.calmDown();
    living.forEach(SimulatedApplication::finish);
  }

  @Override
  public Optional<String> unfinished() {
    List<LockState> locks = world.locks();
    Optional<LockState> election =
        locks.stream().filter(it -> it.getName().equals(SimulatedApplication.ELECTION)).findAny();
    Optional<Leader> leader =
        election
            .map(it -> it.getHolders(0))
            .map(it -> new Leader(it.getRequest().getValue(), it.getToken()));
    return living.stream()
        .flatMap(it -> it.unfinished(leader).stream())
        .findFirst()
        .or(() -> orphans(locks))
        .or(this::wrongRegistrations);
  }

  private Optional<String> orphans(List<LockState> locks) {
    long candidates = living.stream().filter(SimulatedApplication::isCandidate).count();
    long claims = locks.stream().mapToLong(it -> it.getHoldersCount() + it.getWaiting()).sum();
    return claims == candidates
            && locks.stream().allMatch(it -> it.getName().equals(SimulatedApplication.ELECTION))
        ? Optional.empty()
        : Optional.of("only " + candidates + " candidates want anything, but there are " + locks);
  }

  private Optional<String> wrongRegistrations() {
    Set<String> wanted = new TreeSet<>();
    living.forEach(it -> wanted.addAll(it.registeredKeys()));
    Set<String> found = world.entries(SimulatedApplication.WORKERS).keySet();
    return wanted.equals(found)
        ? Optional.empty()
        : Optional.of("the registrations are " + wanted + ", but the entries " + found);
  }

  @Override
  public void stop() {
    living.forEach(it -> it.process().die());
  }
}
