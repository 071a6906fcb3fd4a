/** The command {@code state}: what it costs that replicas compare a large state. */
@NullMarked
package io.github.multipaxos.benchmarks.state;

import org.jspecify.annotations.NullMarked;
