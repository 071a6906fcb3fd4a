/** The interface between the store of tables and whatever keeps its rows. Internal. */
@NullMarked
package io.github.multipaxos.table.tree;

import org.jspecify.annotations.NullMarked;
