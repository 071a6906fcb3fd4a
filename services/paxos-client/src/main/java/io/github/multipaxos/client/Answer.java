package io.github.multipaxos.client;

/**
 * A result with its place in the log.
 *
 * @param <R> the result type
 * @param value the result
 * @param slot of a query, the last slot that it saw: watch after it to follow the state. Of a
 *     command, a slot that is not before the one in which it took effect
 */
public record Answer<R>(R value, long slot) {}
