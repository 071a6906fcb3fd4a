/**
 * Delivers the rows of outboxes. On the leader, an {@code Outbox} gives rows that a majority has
 * confirmed to the consumer, in batches of the size that {@code BatchSize} gives, and then has them
 * removed. {@code OutboxTables} finds these tables in the state.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.replica.outbox;

import org.jspecify.annotations.NullMarked;
