/**
 * Explores every interleaving of steps in a small cluster of real replicas.
 *
 * <p>A replica is a function of the events that it was given. The events that led to a state
 * therefore identify it, and the effect of a further event is computed only once. The states of a
 * cluster are then small tuples of numbers, and millions of them fit into memory. Messages are
 * never removed: each may be delivered at any time, any number of times, or never, which covers
 * loss, repetition, delay and reordering.
 */
@NullMarked
package io.github.multipaxos.testkit.exhaustive;

import org.jspecify.annotations.NullMarked;
