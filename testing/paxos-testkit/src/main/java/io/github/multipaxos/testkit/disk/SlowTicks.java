package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.PaxosConfig;
import java.time.Duration;

/** The settings of nodes whose ticks last a second, so that waiting costs few steps. */
final class SlowTicks {

  static final Duration TICK = Duration.ofSeconds(1);

  /** Longer than a node keeps an old snapshot, and the log after it, for a peer. */
  static final int PIN_TICKS = 12;

  private SlowTicks() {}

  static PaxosConfig config(long snapshotBytes) {
    return PaxosConfig.builder()
        .tick(TICK)
        .heartbeat(TICK)
        .retransmit(TICK.multipliedBy(2))
        .electionTimeout(TICK.multipliedBy(30))
        .operationTimeout(Duration.ofHours(1))
        .batchBytes(PaxosConfig.COMMAND_BYTES_LIMIT)
        .maxCommandBytes(PaxosConfig.COMMAND_BYTES_LIMIT)
        .snapshotBytes(snapshotBytes)
        .build();
  }
}
