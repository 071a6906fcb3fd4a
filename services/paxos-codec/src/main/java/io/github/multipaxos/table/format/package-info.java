/**
 * The formats of keys and rows, which the codec shares with the store in paxos-replica. Internal.
 *
 * <p>The rules that this package cites are in {@code docs/internals/names.md}, {@code
 * docs/internals/tables.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.table.format;

import org.jspecify.annotations.NullMarked;
