/** What the command lines of the benchmarks and of their child processes share. */
@NullMarked
package io.github.multipaxos.benchmarks.line;

import org.jspecify.annotations.NullMarked;
