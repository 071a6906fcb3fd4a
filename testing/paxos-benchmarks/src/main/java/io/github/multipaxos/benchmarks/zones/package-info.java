/** The command {@code zones}: measures in virtual time what the distance between members costs. */
@NullMarked
package io.github.multipaxos.benchmarks.zones;

import org.jspecify.annotations.NullMarked;
