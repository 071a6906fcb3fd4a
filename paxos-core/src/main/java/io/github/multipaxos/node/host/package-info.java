/**
 * Owns the log, the transport and every thread, and runs a group. {@code ThreadedNode} executes a
 * {@code Replica} in production, and {@code SteppedNode} in virtual time. Both are a {@code
 * RunningNode}, on which {@code PaxosNode} stands.
 */
@NullMarked
package io.github.multipaxos.node.host;

import org.jspecify.annotations.NullMarked;
