package io.github.multipaxos.coordination;

/** How wrong the clocks of a run are. */
enum SimulatedClocks {
  /** Those of the members are exact, and those of the clients drift by up to 1 %. */
  CLIENTS_DRIFT(0, 0.01),

  /** All drift, and differ by up to 1 %. */
  ALL_DRIFT(0.0025, 0.0074),

  /**
   * As {@link #CLIENTS_DRIFT}, and the members' wall clocks step forward, once in a ttl at most.
   */
  STEPS(0, 0.01),

  /**
   * The members' clocks have the simulator's faults, and may step every second. That is beyond what
   * sessions assume, so a permit may be valid for too long; tokens must protect all the same.
   */
  FAULTY(Double.NaN, 0.01);

  final double memberDrift;
  final double clientDrift;

  SimulatedClocks(double memberDrift, double clientDrift) {
    this.memberDrift = memberDrift;
    this.clientDrift = clientDrift;
  }

  static SimulatedClocks of(long seed) {
    return values()[Math.floorMod(seed, values().length)];
  }
}
