/**
 * Runs one call of the application. {@code ServedMachine} is the state machine that the node sees.
 * It passes a command to {@code TableRunner}, which makes it a transaction, or to {@code
 * RecordRunner}. {@code TableQueries} runs the queries, and {@code TableParts} lists the parts of a
 * {@code TableMachine}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}, {@code
 * docs/internals/releases.md} and {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.replica.run;

import org.jspecify.annotations.NullMarked;
