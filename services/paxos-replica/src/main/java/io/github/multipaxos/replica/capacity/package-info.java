/**
 * Measures the tables, so that the node knows when they are full. {@code HeapRoom} derives their
 * limit from the heap that {@code HeapGauge} measures, and {@code TableGauge} reports it to the
 * node. {@code TableWarnings} has the warnings of tables: about their size, and about calls that
 * fail or timers that are late.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}.
 */
@NullMarked
package io.github.multipaxos.replica.capacity;

import org.jspecify.annotations.NullMarked;
