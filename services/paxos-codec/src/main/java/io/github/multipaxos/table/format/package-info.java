/**
 * The formats of keys and rows, which the codec shares with the store in paxos-replica. Internal.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md} and {@code
 * docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.table.format;

import org.jspecify.annotations.NullMarked;
