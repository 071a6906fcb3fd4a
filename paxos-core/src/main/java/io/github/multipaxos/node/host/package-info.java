/**
 * Owns the log, the transport and every thread, and runs a group. {@code ThreadedNode} executes a
 * {@code Replica} in production, and {@code SteppedNode} in the simulator.
 */
@NullMarked
package io.github.multipaxos.node.host;

import org.jspecify.annotations.NullMarked;
