/** Measures how well a node that catches up uses a line with a given bandwidth and round trip. */
@NullMarked
package io.github.multipaxos.benchmarks.transfer;

import org.jspecify.annotations.NullMarked;
