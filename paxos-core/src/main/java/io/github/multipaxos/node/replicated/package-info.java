/**
 * Applies decrees to the state machine and its guards, and restores both. Read {@code
 * ReplicatedState} first.
 */
@NullMarked
package io.github.multipaxos.node.replicated;

import org.jspecify.annotations.NullMarked;
