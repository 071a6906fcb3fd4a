/**
 * The records that a node writes to its durable log.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.record;

import org.jspecify.annotations.NullMarked;
