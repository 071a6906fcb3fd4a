package io.github.multipaxos.coordination;

/**
 * The value of an entry.
 *
 * @param <T> the value type
 * @param value the value
 * @param version positive, and higher than every earlier version of any key, deleted or not
 */
public record Versioned<T>(T value, long version) {}
