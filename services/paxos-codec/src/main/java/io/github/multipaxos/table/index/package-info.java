/** Indexes, which find the rows of a table by something else than their key. */
@NullMarked
package io.github.multipaxos.table.index;

import org.jspecify.annotations.NullMarked;
