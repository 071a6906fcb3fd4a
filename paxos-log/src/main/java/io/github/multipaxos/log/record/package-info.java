/**
 * Summarizes the records of a log.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#durability}.
 */
@NullMarked
package io.github.multipaxos.log.record;

import org.jspecify.annotations.NullMarked;
