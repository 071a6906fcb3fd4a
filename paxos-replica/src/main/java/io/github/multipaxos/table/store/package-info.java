/**
 * Keeps the state of a {@code TableMachine} in trees, with its undo log, hashes, timers and views.
 * Internal. Start with {@code Store} and {@code Slot}.
 */
@NullMarked
package io.github.multipaxos.table.store;

import org.jspecify.annotations.NullMarked;
