/**
 * Keeps the state of a {@code TableMachine} in persistent trees, so that a version of it costs no
 * copy. Internal: only the codec and the replica use it.
 */
@NullMarked
package io.github.multipaxos.table.store;

import org.jspecify.annotations.NullMarked;
