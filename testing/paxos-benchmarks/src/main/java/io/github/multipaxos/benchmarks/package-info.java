/** Measures the throughput and latency of this library and of comparable systems. */
@NullMarked
package io.github.multipaxos.benchmarks;

import org.jspecify.annotations.NullMarked;
