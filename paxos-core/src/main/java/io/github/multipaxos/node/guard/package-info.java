/**
 * The replicated state of the guards, which protect a state from faults that Paxos does not cover.
 * Read {@code Guards} first.
 */
@NullMarked
package io.github.multipaxos.node.guard;

import org.jspecify.annotations.NullMarked;
