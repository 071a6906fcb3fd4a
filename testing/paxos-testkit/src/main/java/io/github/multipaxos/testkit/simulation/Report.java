package io.github.multipaxos.testkit.simulation;

import java.time.Duration;

/**
 * Statistics of a run.
 *
 * @param seed the seed
 * @param nodes the number of nodes
 * @param faults the faults, with their degrees
 * @param faulty how long faults were injected, in virtual time
 * @param simulated the virtual time of the whole run
 * @param events the number of simulated events
 * @param chosenSlots the number of chosen slots
 * @param requested the number of operations that clients started
 * @param answered the number of operations that were answered
 * @param rejected the number of operations that certainly had no effect
 * @param unknown the number of operations with an unknown outcome
 * @param traceHash equal for two runs with the same events
 * @param coverage how often each event of interest occurred
 */
public record Report(
    long seed,
    int nodes,
    String faults,
    Duration faulty,
    Duration simulated,
    long events,
    long chosenSlots,
    long requested,
    long answered,
    long rejected,
    long unknown,
    long traceHash,
    Coverage coverage) {}
