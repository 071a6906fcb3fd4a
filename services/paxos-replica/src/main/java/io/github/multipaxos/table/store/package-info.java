/**
 * Keeps the state of a {@code TableMachine} in trees, with its undo log, hashes, timers and views.
 * Internal. Start with {@code Store} and {@code Slot}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}, {@code
 * docs/internals/bounds.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.table.store;

import org.jspecify.annotations.NullMarked;
