/**
 * The interface between the store of tables and whatever keeps its rows. Internal.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.table.tree;

import org.jspecify.annotations.NullMarked;
