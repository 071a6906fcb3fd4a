/**
 * The command {@code replicate}: starts replica processes of several systems in turn, applies load,
 * and reports throughput and latency.
 *
 * <p>Start with {@link io.github.multipaxos.benchmarks.replicate.ReplicateCommand}. {@code
 * BenchmarkRunner} orders the measurements, {@code WarmProcesses} keeps the processes of a system,
 * and {@code Measurement} runs one measurement. {@code ColdRunner} measures new processes.
 */
@NullMarked
package io.github.multipaxos.benchmarks.replicate;

import org.jspecify.annotations.NullMarked;
