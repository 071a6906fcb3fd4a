/** The adapter for this library. It uses the public API, as an application would. */
@NullMarked
package io.github.multipaxos.benchmarks.paxos;

import org.jspecify.annotations.NullMarked;
