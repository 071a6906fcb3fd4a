/** The adapter for Apache Ratis. */
@NullMarked
package io.github.multipaxos.benchmarks.ratis;

import org.jspecify.annotations.NullMarked;
