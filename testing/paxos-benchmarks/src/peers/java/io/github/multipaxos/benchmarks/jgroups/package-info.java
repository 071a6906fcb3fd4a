/** The adapter for jgroups-raft. */
@NullMarked
package io.github.multipaxos.benchmarks.jgroups;

import org.jspecify.annotations.NullMarked;
