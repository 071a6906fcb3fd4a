/**
 * The public API for applications.
 *
 * <p>Implement {@link io.github.multipaxos.StateMachine}, configure a node with {@link
 * io.github.multipaxos.PaxosNode#builder}, start one node on each machine, and call {@code propose}
 * and {@code read} on any of them. Operations fail in two ways, and your code should handle them
 * differently: see {@link io.github.multipaxos.PaxosException}.
 */
@NullMarked
package io.github.multipaxos;

import org.jspecify.annotations.NullMarked;
