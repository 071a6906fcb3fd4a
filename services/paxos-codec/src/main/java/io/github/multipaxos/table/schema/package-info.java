/**
 * The parts of the state of a {@code TableMachine}, as the codec finds them for the store in
 * paxos-replica. Internal.
 *
 * <p>The rules that this package cites are in {@code docs/internals/names.md}, {@code
 * docs/internals/tables.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.table.schema;

import org.jspecify.annotations.NullMarked;
