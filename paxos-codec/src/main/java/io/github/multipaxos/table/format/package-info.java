/**
 * The formats of keys and rows, which the codec shares with the store in paxos-replica. Internal.
 */
@NullMarked
package io.github.multipaxos.table.format;

import org.jspecify.annotations.NullMarked;
