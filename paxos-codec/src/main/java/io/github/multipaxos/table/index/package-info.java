/**
 * Indexes, which find the rows of a table by something else than their key.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.table.index;

import org.jspecify.annotations.NullMarked;
