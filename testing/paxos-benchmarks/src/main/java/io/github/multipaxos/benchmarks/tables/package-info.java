/** The command {@code tables}: the speed and the size of a {@code TableMachine}. */
@NullMarked
package io.github.multipaxos.benchmarks.tables;

import org.jspecify.annotations.NullMarked;
