package io.github.multipaxos.testkit.simulation;

import org.jspecify.annotations.Nullable;

/**
 * A result, with its place in the log.
 *
 * @param <R> the result type
 * @param place how many commands precede it in the chosen log
 * @param result what the state machine returned; may be null
 */
record PlacedResult<R>(int place, @Nullable R result) {}
