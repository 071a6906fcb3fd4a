/**
 * The command {@code lag}: measures how long after its acknowledgement followers apply a command.
 */
@NullMarked
package io.github.multipaxos.benchmarks.lag;

import org.jspecify.annotations.NullMarked;
