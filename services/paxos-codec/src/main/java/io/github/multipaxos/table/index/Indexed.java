package io.github.multipaxos.table.index;

/**
 * The key of a row in an {@link Index}. Rows are sorted by their indexed value, and then by their
 * key in the table.
 *
 * @param value what the function of the index has returned for the row
 * @param key the key of the row in its table
 * @param <I> the type of the indexed values
 * @param <K> the type of the table's keys
 */
public record Indexed<I, K>(I value, K key) {}
