/**
 * The interfaces that an adapter for a measured system implements. The entry point is {@link
 * io.github.multipaxos.benchmarks.system.ReplicatedSystem}.
 *
 * <p>An adapter should do only what the API of its system requires. The benchmark measures the time
 * between calls of {@link io.github.multipaxos.benchmarks.system.Driver} and {@link
 * io.github.multipaxos.benchmarks.system.Completions}, so any additional work of the adapter counts
 * as time of the system.
 */
@NullMarked
package io.github.multipaxos.benchmarks.system;

import org.jspecify.annotations.NullMarked;
