/**
 * The replica processes. Each process runs one replica, or all of them, and executes commands that
 * it reads from stdin.
 *
 * <p>Start with {@link io.github.multipaxos.benchmarks.child.ReplicaHost}. {@code ClosedLoop}
 * generates the load.
 */
@NullMarked
package io.github.multipaxos.benchmarks.child;

import org.jspecify.annotations.NullMarked;
