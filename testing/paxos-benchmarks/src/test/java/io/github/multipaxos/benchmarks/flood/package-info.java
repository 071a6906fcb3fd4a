/**
 * A replica process for overload tests. The test itself is in {@code replicate}, because it starts
 * processes.
 */
@NullMarked
package io.github.multipaxos.benchmarks.flood;

import org.jspecify.annotations.NullMarked;
