package io.github.multipaxos.coordination;

import io.github.multipaxos.coordination.machine.CoordinationMachine;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.testkit.simulation.Fault;
import io.github.multipaxos.testkit.simulation.Faults;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.testkit.simulation.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Runs real members and the real client logic in the simulator. A seed determines everything. The
 * invariants are listed in docs/contribute/simulation.md.
 */
public final class CoordinationSimulation implements LongFunction<Optional<String>> {

  /** Separates the numbers that are drawn here from those of the simulator. */
  private static final long SALT = 0x6C6F636B73L;

  /** Used by the search for mutants, which finds this class by its name. */
  public CoordinationSimulation() {}

  /** Runs a seed, and returns the sentence of its failure. */
  @Override
  public Optional<String> apply(long seed) {
    return of(seed).attempt().finding().map(it -> it.failure().getMessage());
  }

  static Simulation<OwningSessions<Request, Reply>, SessionRequest<Request>, SessionResponse<Reply>>
      of(long seed) {
    RandomSource random = new RandomSource(seed ^ SALT);
    SimulatedClocks clocks = SimulatedClocks.of(seed);
    var simulation =
        Simulation.of(random.pick(List.of(3, 3, 3, 5, 0)), CoordinationSimulation::newMachine)
            .commands(
                SessionRequest.codec(CoordinationService.SERVICE.requests()),
                any -> SessionRequest.tick())
            .clients(0, Duration.ofSeconds(1))
            .wakeUp(OwningSessions::nextDeadlineMillis, SessionRequest.tick())
            .feed(
                it -> SimulatedWorld.machineOf(it).feed(),
                CoordinationService.entryEvents("count/"))
            .digest(OwningSessions::digest)
            .faults(faults(random.fork(), clocks))
            .duration(Duration.ofSeconds(40))
            .seed(seed);
    long clientSeed = random.nextLong();
    return Workloads.add(
        simulation,
        servers ->
            new SimulatedClients(
                new SimulatedWorld(servers, clocks),
                new RandomSource(clientSeed),
                SimulatedClients.Fate.of(seed)));
  }

  static OwningSessions<Request, Reply> newMachine() {
    return new OwningSessions<>(
        new CoordinationMachine(),
        CoordinationService.SERVICE.replies(),
        CoordinationService.SESSION_LIMITS);
  }

  private static Faults faults(RandomSource random, SimulatedClocks clocks) {
    Faults faults = Faults.swarm(random);
    // Under the usual degrees, few sessions live long enough to hand a lock over.
    double share = random.pick(List.of(0.1, 0.3, 1.0));
    for (Fault fault : Fault.values()) {
      faults = faults.with(fault, share * faults.degree(fault));
    }
    if (clocks == SimulatedClocks.FAULTY) {
      return faults
          .with(Fault.WALL_JUMP, random.fraction())
          .with(Fault.CLOCK_RATE, random.chance(0.5) ? random.fraction() : 0);
    }
    // At degree 1, rates are wrong by a half.
    return faults.without(Fault.WALL_JUMP).with(Fault.CLOCK_RATE, 2 * clocks.memberDrift);
  }
}
