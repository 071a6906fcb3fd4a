package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.text.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of a run. They are drawn from its seed, unless its plan contains them.
 *
 * @param faults the faults that may occur
 * @param size the number of first members, which are the nodes 1 to {@code size}
 * @param lastId the highest id that a node may have; above {@code size} if members change
 * @param config the configuration of all nodes
 */
record RunSettings(Faults faults, int size, int lastId, PaxosConfig config) {

  /** The share of runs with leases, if the clocks are accurate enough. */
  private static final double LEASES = 0.5;

  /** The highest node id that {@link EpochHistory} can handle. */
  private static final int LAST_ID = 63;

  /**
   * Draws the settings.
   *
   * @param membersRandom the source for membership changes
   */
  static RunSettings draw(Plan<?, ?> plan, RandomSource random, RandomSource membersRandom) {
    Faults drawn = Faults.swarm(random.fork());
    int drawnSize = drawSize(random.fork());
    int size = plan.line().nodes() > 0 ? plan.line().nodes() : drawnSize;
    Faults faults = reduce(plan.faults() != null ? plan.faults() : drawn, plan);
    int lastId =
        faults.has(Fault.MEMBERSHIP_CHANGE)
            ? Math.min(LAST_ID, size + (int) membersRandom.between(1, 4L * size + 4))
            : size;
    return new RunSettings(faults, size, lastId, drawConfig(random.fork(), faults));
  }

  /**
   * Draws the number of nodes. Three and five are the most frequent, but each size has its own ways
   * to fail.
   */
  private static int drawSize(RandomSource random) {
    return random.pick(List.of(1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7, 9));
  }

  private static Faults reduce(Faults faults, Plan<?, ?> plan) {
    Faults reduced = faults;
    for (Fault fault : plan.line().without()) {
      reduced = reduced.without(fault);
    }
    return reduced;
  }

  /**
   * A machine that has given up version 1 needs the upgrade soon if a fault spoils the founding.
   */
  RunSettings forMachine(StateMachine<?, ?> machine) {
    return machine.innermost().oldestCommandVersion() == 1
        ? this
        : new RunSettings(
            faults, size, lastId, config.with(Settings.of(Map.of("upgrade-delay", "1s"))));
  }

  /** Returns how much larger commands and snapshots are than those of the application. */
  Padding padding() {
    return Padding.of(faults, config);
  }

  private static PaxosConfig drawConfig(RandomSource random, Faults faults) {
    long heartbeatMillis = random.between(60, 150);
    PaxosConfig.Builder builder =
        PaxosConfig.builder()
            .tick(Duration.ofMillis(20))
            .heartbeat(Duration.ofMillis(heartbeatMillis))
            .electionTimeout(Duration.ofMillis(heartbeatMillis * random.between(5, 15)))
            .retransmit(Duration.ofMillis(random.between(100, 500)))
            .operationTimeout(Duration.ofSeconds(5))
            .upgradeDelay(Duration.ofSeconds(faults.has(Fault.UPGRADE) ? 1 : 300));
    if (random.chance(0.5)) { // small limits are reached more often than large ones
      builder
          .maxCommandBytes(1 << 10)
          .batchBytes((int) random.between(64, 2048))
          .windowSlots((int) random.between(1, 32))
          .windowBytes(random.between(2048, 1 << 16))
          .maxPendingOperations((int) random.between(8, 256))
          .maxPendingBytes(random.between(1 << 10, 1 << 16))
          .inboxBytes(1 << 16)
          .applyQueueBytes(random.between(1, 4096));
    }
    if (random.chance(0.6)) { // with short logs, more nodes need a snapshot to catch up
      builder
          .snapshotBytes(500L << random.below(7))
          .transferBytesPerSecond(1000L << random.below(11)); // a few kilobytes take up to seconds
    }
    PaxosConfig config = builder.build();
    return LeaseTimes.areBounded(faults) && random.chance(LEASES)
        ? builder
            .leaseDuration(drawLease(random, config))
            .clockDrift(LeaseTimes.drift(faults))
            .build()
        : config;
  }

  /**
   * Draws the duration of leases, mostly the longest possible: short leases end before another node
   * could lead.
   */
  private static Duration drawLease(RandomSource random, PaxosConfig config) {
    long most = config.electionTimeout().toMillis();
    return Duration.ofMillis(
        random.chance(0.7) ? most : random.between(3 * config.heartbeat().toMillis(), most));
  }
}
